#include "engine/wire/node_states.h"

#include <algorithm>

#include "engine/wire/fast_decode.h"

namespace swimscope::wire {

namespace {

/// A node of a real cluster takes more, so there is room for all without believing the count.
constexpr std::size_t kFewestNodeBytes = 48;
/// A cluster has few kinds of nodes, but a peer may make up any number.
constexpr std::size_t kSamplesCompared = 16;

}  // namespace

base::Result<NodeStates> NodeStates::take(std::size_t count, base::BytesView& bytes,
                                          Scratch& scratch) {
    NodeStates nodes;
    nodes.m_bytes = bytes;
    nodes.m_places.reserve(std::min(count, bytes.size() / kFewestNodeBytes));
    PushNodeState node;
    while (nodes.size() < count && !bytes.empty()) {
        auto place = static_cast<std::uint32_t>(nodes.m_bytes.size() - bytes.size());
        if (!takeUsualNodeState(bytes, node)) {
            const auto unusual = takePushNodeState(bytes, scratch);
            if (!unusual) {
                return base::Error{unusual.error()};
            }
            place = kUnusual | static_cast<std::uint32_t>(nodes.m_unusual.size());
            node = nodes.m_unusual.emplace_back(*unusual);
        }
        nodes.m_places.push_back(place);
        nodes.sample(node);
    }
    return nodes;
}

void NodeStates::sample(const PushNodeState& node) {
    const auto compared = samples().first(std::min(m_samples.size(), kSamplesCompared));
    if (std::none_of(compared.begin(), compared.end(), [&node](const PushNodeState& other) {
            return other.state == node.state && base::equal(other.vsn, node.vsn);
        })) {
        m_samples.push_back(node);
    }
}

PushNodeState NodeStates::operator[](std::size_t index) const {
    const std::uint32_t place = m_places[index];
    PushNodeState node;
    if ((place & kUnusual) != 0) {
        node = m_unusual[place & ~kUnusual];
    } else {
        base::BytesView bytes = m_bytes.subspan(place);
        takeUsualNodeState(bytes, node);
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
