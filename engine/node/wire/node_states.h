#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/common/base/result.h"
#include "engine/node/wire/message.h"
#include "engine/node/wire/message_codec.h"

namespace swimscope::wire {

/// The validated node entries of one push/pull message. Entries are decoded again on access, which
/// is faster than allocating thousands of them. All views point into the input bytes and the
/// scratch storage.
class NodeStates {
public:
    /// Consumes up to `count` entries from the front of `bytes`, which must be under 2 GB. Takes
    /// fewer if the input ends at an entry boundary. After an error, `bytes` is unspecified.
    static base::Result<NodeStates> decode(std::size_t count, base::BytesView& bytes,
                                           Scratch& scratch);

    std::size_t size() const { return m_offsets.size(); }
    PushNodeState operator[](std::size_t index) const;
    std::vector<PushNodeState> all() const;
    /// Returns a subset of the entries in their original order. It includes the first entry for
    /// each combination of state and versions, so it is sufficient for checks that depend only on
    /// those two fields.
    std::span<const PushNodeState> samples() const { return m_samples; }

private:
    /// If this bit is set in an element of m_offsets, the remaining bits are an index into
    /// m_nonCanonical instead of an offset.
    static constexpr std::uint32_t kNonCanonicalFlag = 1u << 31;

    void addSample(const PushNodeState& node);

    base::BytesView m_bytes;
    /// Offset of each entry in m_bytes.
    std::vector<std::uint32_t> m_offsets;
    /// Entries that the fast decoder cannot read.
    std::vector<PushNodeState> m_nonCanonical;
    std::vector<PushNodeState> m_samples;
};

}  // namespace swimscope::wire
