#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "engine/base/bytes.h"
#include "engine/base/result.h"
#include "engine/wire/message.h"
#include "engine/wire/message_codec.h"

namespace swimscope::wire {

/// The nodes of one push/pull, all of them readable. They stay in the bytes that they came in and
/// are read again when asked for, which is quicker than finding memory for thousands of them.
/// Everything is borrowed from those bytes and from the scratch.
class NodeStates {
public:
    /// Cuts up to `count` nodes off the front of `bytes` (less than 2 GB); fewer when these end
    /// between two. After an error `bytes` is unspecified.
    static base::Result<NodeStates> take(std::size_t count, base::BytesView& bytes,
                                         Scratch& scratch);

    std::size_t size() const { return m_offsets.size(); }
    PushNodeState operator[](std::size_t index) const;
    std::vector<PushNodeState> all() const;
    /// In their order, at least the first of each state with each set of versions: a few that stand
    /// for all where only these two matter.
    std::span<const PushNodeState> samples() const { return m_samples; }

private:
    /// In a place: the rest of it is an index of m_unusual.
    static constexpr std::uint32_t kNonCanonicalFlag = 1u << 31;

    void addSample(const PushNodeState& node);

    base::BytesView m_bytes;
    /// Where each begins in m_bytes.
    std::vector<std::uint32_t> m_offsets;
    /// Those that only the tolerant decoder reads.
    std::vector<PushNodeState> m_nonCanonical;
    std::vector<PushNodeState> m_samples;
};

}  // namespace swimscope::wire
