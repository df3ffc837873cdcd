#pragma once

#include <array>
#include <cstdint>

#include "engine/common/base/bytes.h"

namespace swimscope::msgpack {

/// Maximum number of nested arrays and maps.
inline constexpr std::size_t kMaxMsgpackDepth = 32;

/// Finds the end of one msgpack value without decoding it. Scanning is incremental, so a value that
/// arrives in pieces is scanned only once.
class Scanner {
public:
    enum class State { NeedMore, Done, Invalid };

    /// Continues scanning. `bytes` must start at the value and be at least as long as in the
    /// previous call.
    State advance(base::BytesView bytes);
    /// Returns the size of the value in bytes. Valid after State::Done.
    std::size_t length() const { return m_position; }

private:
    State step(base::BytesView rest);
    State enterContainer(std::uint64_t items, std::size_t header);
    State skipScalar(std::uint64_t length);

    /// Number of values remaining at each nesting level. Level 0 is the top-level value.
    std::array<std::uint64_t, kMaxMsgpackDepth> m_remaining{1};
    std::size_t m_depth = 1;
    std::size_t m_position = 0;
};

}  // namespace swimscope::msgpack
