#pragma once

#include <cstdint>
#include <string_view>

#include "engine/common/base/address.h"
#include "engine/common/base/bytes.h"
#include "engine/common/base/time.h"
#include "engine/node/swim/event.h"
#include "engine/simulator/sim/ids.h"

namespace swimscope::sim {

/// Returns a 64-bit hash that is identical across compilers, standard libraries and byte orders.
std::uint64_t stableHash(base::BytesView bytes);
std::uint64_t stableHash(std::string_view text);

/// A hash of all node events of a run, in order, covering the time, observer, kind and fields of
/// each. It does not depend on pointers, build type or compiler. Human-readable text is excluded so
/// that rewording does not change the hash.
class TraceHash {
public:
    void add(base::Instant instant, HostId observer, const swim::Event& event);
    std::uint64_t value() const { return m_state; }
    /// Returns the number of events added so far.
    std::uint64_t eventCount() const { return m_eventCount; }

private:
    std::uint64_t m_state = 0x5377696d73636f70u;
    std::uint64_t m_eventCount = 0;
};

}  // namespace swimscope::sim
