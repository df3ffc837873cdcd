#include "engine/monitor/poller/fetch/cluster_boundary.h"

#include <algorithm>

#include "engine/monitor/poller/limits.h"

namespace swimscope::poller {

namespace {

/// A peer that has missed a leave lists the node as live until its probes have failed.
constexpr base::Duration kMissedLeaveTime = std::chrono::seconds(30);
/// Replaces kFormerRetention while the tables are half full.
constexpr base::Duration kCrowdedRetention = std::chrono::minutes(10);

base::Endpoint unmapAddress(const base::Endpoint& address) {
    return {address.ip.unmapped(), address.port};
}

bool isSenderRow(const MemberView& view, const ViewRow& row) {
    if (view.observer.empty()) {
        return row.identity->address().isSameAddress(view.address);
    }
    return row.name() == view.observer;
}

}  // namespace

bool ClusterBoundary::isLocal(const base::Endpoint& address) const {
    return !m_localAddress.ip.empty() && address.isSameAddress(m_localAddress);
}

bool ClusterBoundary::isVisitor(const ViewRow& row) const {
    return isLocal(row.identity->address()) || (m_hasOtherProgram && m_facts->isSwimscopeNode(row));
}

const ClusterBoundary::Node* ClusterBoundary::find(const ViewRow& row) const {
    const auto node =
        m_nodes.find({unmapAddress(row.identity->address()), std::string(row.name())});
    return node == m_nodes.end() ? nullptr : &node->second;
}

ClusterBoundary::Node* ClusterBoundary::findOrAdd(NodeKey key) {
    if (m_nodes.size() >= kMaxBoundaryEntries && !m_nodes.contains(key)) {
        return nullptr;
    }
    return &m_nodes[std::move(key)];
}

bool ClusterBoundary::sharesNode(const MemberView& view) const {
    return std::ranges::any_of(view.rows, [&](const ViewRow& row) {
        const base::Endpoint address = unmapAddress(row.identity->address());
        if (isSenderRow(view, row) || isVisitor(row) || row.state == wire::NodeState::Left) {
            return false;
        }
        const Node* node = find(row);
        return node != nullptr && !node->leftAt && !m_foreign.contains(address);
    });
}

bool ClusterBoundary::isLastRemainingNode(const MemberView& view) const {
    const ViewRow* ownRow = view.find(view.observer);
    const Node* sender = ownRow != nullptr ? find(*ownRow) : nullptr;
    if (sender == nullptr || sender->leftAt || m_foreign.contains(unmapAddress(view.address))) {
        return false;
    }
    return std::ranges::all_of(m_nodes, [&](const auto& entry) {
        const auto& [address, name] = entry.first;
        const ViewRow* row = view.find(name);
        const bool isListed = row != nullptr && row->identity->address().isSameAddress(address);
        return isListed || entry.second.leftAt || isLocal(address);
    });
}

bool ClusterBoundary::belongsToCluster(const MemberView& view) const {
    if (m_responders.empty() || isLocal(view.address) || sharesNode(view)) {
        return true;
    }
    const auto isKnown = [this](const ViewRow& row) {
        return find(row) != nullptr || isLocal(row.identity->address());
    };
    if (std::ranges::all_of(view.rows, isKnown) || isLastRemainingNode(view)) {
        return true;
    }
    const bool isFirstList = !m_responders.contains(unmapAddress(view.address));
    return (isFirstList && m_facts->isEntered(view.address)) || m_facts->isInApplicationState(view);
}

ClusterBoundary::Decision ClusterBoundary::classify(const MemberView& view, bool isInRound) const {
    if (!m_facts || belongsToCluster(view)) {
        return Decision::Adopt;
    }
    const bool isEntered = m_facts->isEntered(view.address);
    if (!isEntered && !findOwner(view.address)) {
        return Decision::Reject;
    }
    if (m_foreign.contains(unmapAddress(view.address))) {
        // Only an entered address can lead to the successor of a cluster that stops later.
        return isEntered && isInRound ? Decision::Hold : Decision::Reject;
    }
    // Some programs choose a new name at each start, so this may be a node that has failed to join.
    const bool isLoneSeed = isEntered && view.rows.size() == 1;
    return isLoneSeed ? Decision::Follow : Decision::Hold;
}

ClusterBoundary::Decision ClusterBoundary::reconsider(const MemberView& view,
                                                      base::Instant roundStart,
                                                      bool hasAskedPeers) const {
    if (belongsToCluster(view)) {
        return Decision::Adopt;
    }
    const bool isEntered = m_facts->isEntered(view.address);
    bool hasPeerAnswered = false;
    for (const auto& [address, responder] : m_responders) {
        const bool isPeer = !responder.isVisitor && !address.isSameAddress(view.address);
        if (!isPeer || responder.answeredAt < roundStart) {
            continue;
        }
        hasPeerAnswered = true;
        if (isEntered && m_facts->isEntered(address)) {
            return Decision::Follow;
        }
    }
    if (!hasPeerAnswered) {
        return hasAskedPeers ? Decision::Follow : Decision::Hold;
    }
    // An entered address that no node advertises is a load balancer, which stands for several.
    return findOwner(view.address) ? Decision::Reject : Decision::Follow;
}

void ClusterBoundary::adopt(const MemberView& view) {
    if (!m_facts) {
        return;
    }
    const base::Endpoint sender = unmapAddress(view.address);
    const bool hasPeer = sharesNode(view);
    const ViewRow* own = view.find(view.observer);
    // Nodes that have left can list each other on their way into another cluster.
    const Node* knownSender = own != nullptr ? find(*own) : nullptr;
    const bool isFromMember = hasPeer || (knownSender != nullptr && !knownSender->leftAt);
    m_held.erase(sender);
    m_foreign.erase(sender);
    const auto runsOtherProgram = [this](const ViewRow& row) {
        return !isLocal(row.identity->address()) && !m_facts->isSwimscopeNode(row);
    };
    m_hasOtherProgram = m_hasOtherProgram || std::ranges::any_of(view.rows, runsOtherProgram);
    if (m_responders.size() < kMaxBoundaryEntries || m_responders.contains(sender)) {
        m_responders[sender] = {view.receivedAt,
                                isLocal(sender) || (own != nullptr && isVisitor(*own))};
    }
    for (const ViewRow& row : view.rows) {
        Node* node = findOrAdd({unmapAddress(row.identity->address()), std::string(row.name())});
        if (node == nullptr) {
            continue;
        }
        node->listedAt = view.receivedAt;
        if (row.state == wire::NodeState::Left) {
            node->leftAt = view.receivedAt;
        }
        if (!wire::isLiveState(row.state)) {
            continue;
        }
        node->liveAt = view.receivedAt;
        // A node that restarts lists itself before it joins any cluster.
        const bool hasReturned = isSenderRow(view, row)
                                     ? hasPeer && view.requestedAt > node->leftAt
                                     : view.requestedAt - kMissedLeaveTime > node->leftAt;
        if (hasReturned && isFromMember) {
            node->leftAt.reset();
        }
    }
}

void ClusterBoundary::hold(const MemberViewRef& view) {
    const base::Endpoint address = unmapAddress(view->address);
    if (m_held.size() < kMaxBoundaryEntries || m_held.contains(address)) {
        m_held.try_emplace(address, HeldList{view, view->receivedAt}).first->second.view = view;
    }
}

void ClusterBoundary::release(const base::Endpoint& address) {
    m_held.erase(unmapAddress(address));
}

bool ClusterBoundary::markForeign(const base::Endpoint& address) {
    return m_foreign.size() < kMaxBoundaryEntries && m_foreign.insert(unmapAddress(address)).second;
}

void ClusterBoundary::addNode(base::Instant now, const std::string& name,
                              const base::Endpoint& address) {
    if (Node* node = m_facts ? findOrAdd({unmapAddress(address), name}) : nullptr) {
        node->listedAt = now;
    }
}

void ClusterBoundary::prune(base::Instant now) {
    const bool isCrowded = 2 * std::max(m_nodes.size(), m_responders.size()) > kMaxBoundaryEntries;
    const base::Instant cutoff = now - (isCrowded ? kCrowdedRetention : kFormerRetention);
    std::erase_if(m_nodes, [&](const auto& entry) {
        // Polls of a foreign seed continue, and need the name of its former node.
        const bool isForeignSeed =
            m_foreign.contains(entry.first.first) && m_facts->isEntered(entry.first.first);
        return entry.second.listedAt < cutoff && !isForeignSeed;
    });
    std::erase_if(m_responders, [&](const auto& entry) {
        return entry.second.answeredAt < cutoff && !m_facts->isEntered(entry.first);
    });
    std::erase_if(m_foreign, [this](const base::Endpoint& address) { return !findOwner(address); });
}

bool ClusterBoundary::isOutside(const base::Endpoint& address) const {
    const base::Endpoint key = unmapAddress(address);
    return m_held.contains(key) || m_foreign.contains(key);
}

std::optional<ClusterBoundary::Owner> ClusterBoundary::findOwner(
    const base::Endpoint& address) const {
    const base::Endpoint key = unmapAddress(address);
    std::optional<Owner> owner;
    base::Instant liveAt = base::Instant::min();
    for (auto node = m_nodes.lower_bound({key, {}});
         node != m_nodes.end() && node->first.first == key; ++node) {
        if (node->second.liveAt >= liveAt) {
            liveAt = node->second.liveAt;
            owner = Owner{node->first.second, node->second.leftAt.has_value()};
        }
    }
    return owner;
}

}  // namespace swimscope::poller
