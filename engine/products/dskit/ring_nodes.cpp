#include "engine/products/dskit/ring_nodes.h"

#include <utility>

namespace swimscope::products {

RingNodes::RingNodes(const ViewMatrix& matrix, const ReachabilityTracker& reachability) {
    // A process has exited once another name responds at its address.
    std::map<base::Endpoint, const poller::MemberView*> lastViews;
    for (std::size_t i = 0; i < matrix.observers().size(); ++i) {
        const poller::MemberView& view = *matrix.view(i);
        const poller::MemberView*& last = lastViews[view.address];
        if (!view.observer.empty() && (!last || view.receivedAt > last->receivedAt)) {
            last = &view;
        }
    }
    for (std::size_t member = 0; member < matrix.members().size(); ++member) {
        const std::string name(matrix.members()[member]);
        const std::string_view id = stripRandomSuffix(name);
        const poller::ViewRow* entry = matrix.newestEntry(member);
        const Reachability* reach = reachability.find(name);
        const auto column = matrix.findObserver(name);
        const bool isRefused = reach && reach->isConnectionRefused();
        const bool hasExited =
            isRefused && (reach->respondsAsAdvertised() || matrix.tally(member).suspect > 0);
        Node node{name, entry ? entry->identity->address() : base::Endpoint()};
        const poller::MemberView* lastView = lastViews[node.address];
        const bool isDisplaced = lastView && lastView->observer != name &&
                                 matrix.isResponding(*matrix.findObserver(lastView->observer));
        if (!isDisplaced && column && matrix.isResponding(*column)) {
            node.liveness = Liveness::Responding;
        } else if (!isDisplaced && matrix.tally(member).liveCount() > 0 && !hasExited) {
            node.liveness = Liveness::Listed;
        } else if (isDisplaced || entry || id != name) {
            node.liveness = Liveness::Down;
        }
        if (node.isRunning()) {
            m_runningByAddress.emplace(node.address.ip, name);
        }
        m_namesById.emplace(id, name);
        m_nodes.emplace(name, std::move(node));
    }
}

const RingNodes::Node* RingNodes::find(std::string_view name) const {
    const auto found = m_nodes.find(name);
    return found == m_nodes.end() ? nullptr : &found->second;
}

const RingNodes::Node* RingNodes::findInstance(std::string_view id,
                                               std::string_view preferred) const {
    const auto rank = [preferred](const Node* node) {
        return std::pair(node->liveness, node->name == preferred);
    };
    const Node* best = find(id);
    for (auto [named, end] = m_namesById.equal_range(id); named != end; ++named) {
        const Node* node = find(named->second);
        if (!best || rank(node) > rank(best)) {
            best = node;
        }
    }
    return best && best->liveness != Liveness::NeverListed ? best : nullptr;
}

std::vector<const RingNodes::Node*> RingNodes::findRunningAt(const std::string& address) const {
    // Bounds the work if a peer lists thousands of nodes at one address.
    constexpr std::size_t kMaxNodes = 16;
    std::vector<const Node*> nodes;
    if (const auto endpoint = base::Endpoint::parse(address)) {
        for (auto [at, end] = m_runningByAddress.equal_range(endpoint->ip);
             at != end && nodes.size() < kMaxNodes; ++at) {
            nodes.push_back(find(at->second));
        }
    }
    return nodes;
}

}  // namespace swimscope::products
