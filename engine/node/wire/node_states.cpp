#include "engine/node/wire/node_states.h"

#include <algorithm>

#include "engine/node/wire/fast_decode.h"

namespace swimscope::wire {

namespace {

/// Lower bound on the size of a realistic entry, used to reserve memory without trusting the
/// declared count.
constexpr std::size_t kMinNodeBytes = 48;
/// Maximum number of entries in samples() that are searched for a duplicate of a new entry. Real
/// clusters have few combinations of state and versions, but a malicious peer could send enough to
/// make the search quadratic.
constexpr std::size_t kSamplesCompared = 16;

}  // namespace

base::Result<NodeStates> NodeStates::decode(std::size_t count, base::BytesView& bytes,
                                            Scratch& scratch) {
    NodeStates nodes;
    nodes.m_bytes = bytes;
    nodes.m_offsets.reserve(std::min(count, bytes.size() / kMinNodeBytes));
    PushNodeState node;
    while (nodes.size() < count && !bytes.empty()) {
        auto offset = static_cast<std::uint32_t>(nodes.m_bytes.size() - bytes.size());
        if (!fastReadNodeState(bytes, node)) {
            const auto decoded = takePushNodeState(bytes, scratch);
            if (!decoded) {
                return decoded.error();
            }
            offset = kNonCanonicalFlag | static_cast<std::uint32_t>(nodes.m_nonCanonical.size());
            node = nodes.m_nonCanonical.emplace_back(*decoded);
        }
        nodes.m_offsets.push_back(offset);
        nodes.addSample(node);
    }
    return nodes;
}

void NodeStates::addSample(const PushNodeState& node) {
    const auto compared = samples().first(std::min(m_samples.size(), kSamplesCompared));
    if (std::none_of(compared.begin(), compared.end(), [&node](const PushNodeState& other) {
            return other.state == node.state && base::equal(other.vsn, node.vsn);
        })) {
        m_samples.push_back(node);
    }
}

PushNodeState NodeStates::operator[](std::size_t index) const {
    const std::uint32_t offset = m_offsets[index];
    PushNodeState node;
    if ((offset & kNonCanonicalFlag) != 0) {
        node = m_nonCanonical[offset & ~kNonCanonicalFlag];
    } else {
        base::BytesView bytes = m_bytes.subspan(offset);
        fastReadNodeState(bytes, node);
    }
    return node;
}

std::vector<PushNodeState> NodeStates::all() const {
    std::vector<PushNodeState> nodes;
    nodes.reserve(size());
    for (std::size_t i = 0; i < size(); ++i) {
        nodes.push_back((*this)[i]);
    }
    return nodes;
}

}  // namespace swimscope::wire
