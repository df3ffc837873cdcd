#include "engine/monitor/session/live/join/peer_tracker.h"

#include <algorithm>
#include <utility>

#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/session/limits.h"
#include "engine/node/swim/membership/member_table.h"

namespace swimscope::session {

namespace {

/// Limits a poll round to about one announcement, which its recipient then gossips.
constexpr base::Duration kMinAnnouncementInterval = std::chrono::seconds(1);

bool isLivePeer(const swim::Node& node, swim::Slot row) {
    return node.table().state(row) == swim::State::Alive &&
           node.table().name(row) != node.options().name;
}

}  // namespace

bool isRespondingPeer(const diagnosis::MemberStatus& member, std::string_view self) {
    return member.verdict() == diagnosis::Verdict::Alive && member.lastResponseTime() &&
           member.name() != self;
}

std::size_t PeerTracker::countLive(const swim::Node& node) const {
    const std::size_t alive = node.countByState()[static_cast<std::size_t>(swim::State::Alive)];
    const std::size_t peers = alive - std::min<std::size_t>(alive, 1);
    if (!m_hadRemotePeers || peers > kMaxColocatedNodes) {
        return peers;
    }
    return static_cast<std::size_t>(
        std::ranges::count_if(node.table().probeOrder(), [&](swim::Slot row) {
            return isLivePeer(node, row) && !isColocated(node.table().identity(row).address().ip);
        }));
}

bool PeerTracker::isSeparatedFrom(const swim::Node& node, const poller::MemberView& view) const {
    const auto isRemotePeer = [&](swim::Slot row) {
        return wire::isLiveState(node.table().state(row)) &&
               node.table().name(row) != node.options().name &&
               !isColocated(node.table().identity(row).address().ip);
    };
    return !isColocated(view.address.ip) &&
           std::ranges::none_of(node.table().probeOrder(), isRemotePeer);
}

bool PeerTracker::areRemoteNodesDown() const {
    const diagnosis::ClusterStatus& status = m_monitor.status();
    // In an outage of this host, running nodes appear to be dead.
    if (status.connectionLostSince) {
        return false;
    }
    return std::all_of(status.members.begin(), status.members.end(), [this](const auto& member) {
        const bool isDown = member.verdict() == diagnosis::Verdict::Dead ||
                            member.verdict() == diagnosis::Verdict::Left;
        return isDown || m_address.isOnThisHost(member.address().ip);
    });
}

bool PeerTracker::listsLocalNode(std::string_view peer) const {
    const diagnosis::ViewMatrix& views = m_monitor.status().matrix;
    const auto own = views.findMember(m_settings.name);
    const auto column = views.findObserver(std::string(peer));
    const poller::ViewRow* row = own && column ? views.row(*own, *column) : nullptr;
    return row && row->identity->address().isSameAddress(m_address.advertised());
}

std::vector<base::Endpoint> PeerTracker::selectLeaveRecipients(const ClusterFilter& filter) const {
    std::vector<base::Endpoint> recipients;
    for (const diagnosis::MemberStatus& member : m_monitor.status().members) {
        if (recipients.size() == kMaxLastKnownPeers) {
            break;
        }
        if (!isRespondingPeer(member, m_settings.name) ||
            !filter.isInCluster(member.name(), member.address())) {
            continue;
        }
        if (filter.isTrusted(member.name(), member.address()) || listsLocalNode(member.name())) {
            recipients.push_back(member.address());
        }
    }
    // Notify remote peers first. A peer on this host acknowledges the leave even when the network
    // is down, so its acknowledgment does not show that the leave reached the cluster.
    std::stable_partition(recipients.begin(), recipients.end(), [this](const base::Endpoint& peer) {
        return !m_address.isOnThisHost(peer.ip);
    });
    return recipients;
}

bool PeerTracker::isLeaveAck(const swim::Node& node, const swim::PushPullDone& exchange) const {
    if (!exchange.initiated || !node.hasLeft()) {
        return false;
    }
    return !isColocated(exchange.peer.ip) || areRemoteNodesDown();
}

void PeerTracker::addResponding(const KnownNodes& members) {
    for (const diagnosis::MemberStatus& member : m_monitor.status().members) {
        if (m_lastKnown.size() < kMaxLastKnownPeers && isRespondingPeer(member, m_settings.name) &&
            members.contains(member.name(), member.address())) {
            m_lastKnown.push_back(member.address().toString());
        }
    }
}

bool PeerTracker::hasRespondingPeer(const KnownNodes& members) const {
    for (const diagnosis::MemberStatus& member : m_monitor.status().members) {
        if (isRespondingPeer(member, m_settings.name) &&
            members.contains(member.name(), member.address())) {
            return true;
        }
    }
    return false;
}

void PeerTracker::updateLastKnown(const swim::Node& node) {
    if (countLive(node) == 0) {
        return;
    }
    m_hadPeers = true;
    m_lastKnown.clear();
    for (const swim::Slot row : node.table().probeOrder()) {
        if (m_lastKnown.size() == kMaxLastKnownPeers) {
            break;
        }
        if (isLivePeer(node, row)) {
            const base::Endpoint address = node.table().identity(row).address();
            m_lastKnown.push_back(address.toString());
            if (!m_hadRemotePeers) {
                m_hadRemotePeers = !m_address.isOnThisHost(address.ip);
            }
        }
    }
}

void PeerTracker::handleNodeEvent(const swim::Event& event) {
    if (const auto* refuted = std::get_if<swim::SelfRefuted>(&event)) {
        if (refuted->incarnation == 0) {
            m_ownEntry.isUnrefutable = true;
        }
    } else if (const auto* taken = std::get_if<swim::NameTaken>(&event)) {
        m_ownEntry.owner =
            taken->holder == base::Endpoint{} ? std::nullopt : std::optional(taken->holder);
    }
}

JoinStateInputs PeerTracker::update(const swim::Node* node) {
    JoinStateInputs inputs;
    inputs.name = m_settings.name;
    inputs.address = m_address.advertised().toString();
    inputs.online = m_address.isOnline();
    inputs.conflictAddress = m_ownEntry.owner;
    inputs.unrefutable = m_ownEntry.isUnrefutable;
    countListings(inputs);
    inputs.refusalAdvice =
        diagnosis::knownProducts().find(m_monitor.status().productId).traits().join.refusalAdvice;
    inputs.hasNode = node != nullptr;
    if (!node) {
        // Peers can list only an earlier node.
        inputs.listedBy = 0;
        inputs.suspectedBy = 0;
        return inputs;
    }
    inputs.livePeers = countLive(*node);
    inputs.onlyColocatedPeers =
        inputs.livePeers == 0 &&
        node->countByState()[static_cast<std::size_t>(swim::State::Alive)] > 1;
    updateLastKnown(*node);
    return inputs;
}

void PeerTracker::countListings(JoinStateInputs& inputs) const {
    const diagnosis::ViewMatrix& views = m_monitor.status().matrix;
    const auto own = views.findMember(inputs.name);
    for (std::size_t i = 0; i < views.observers().size(); ++i) {
        if (!views.isResponding(i) || views.observers()[i].text() == inputs.name) {
            continue;
        }
        ++inputs.observers;
        const poller::ViewRow* row = own ? views.row(*own, i) : nullptr;
        if (row == nullptr) {
            continue;
        }
        const bool isHere = row->identity->address().isSameAddress(m_address.advertised());
        if (row->state == wire::NodeState::Dead) {
            ++inputs.markedDeadBy;
        } else if (row->state == wire::NodeState::Suspect && isHere) {
            ++inputs.suspectedBy;
            inputs.suspectedIncarnation = std::max(inputs.suspectedIncarnation, row->incarnation);
        } else if (row->state == wire::NodeState::Alive && isHere) {
            ++inputs.listedBy;
        } else if (wire::isLiveState(row->state)) {
            inputs.conflictAddress = row->identity->address();
        }
    }
}

void PeerTracker::announceIfUnlisted(base::Instant now, LocalNode& node,
                                     const poller::MemberView& view) {
    if (now < m_ownEntry.nextAnnouncement ||
        !node.filter().isTrusted(view.observer, view.address)) {
        return;
    }
    if (const poller::ViewRow* own = view.find(m_settings.name)) {
        const bool isHere = own->identity->address().isSameAddress(m_address.advertised());
        if (wire::isLiveState(own->state) || !isHere) {
            return;
        }
    } else {
        // A program without an entry may have rejected the local node, and would log each attempt.
        const diagnosis::MemberStatus* sender = m_monitor.status().find(view.observer);
        if (!sender || !sender->runsSwimscope()) {
            return;
        }
    }
    m_ownEntry.nextAnnouncement = now + kMinAnnouncementInterval;
    node.submit(now, kInternalIds, swim::Join{{view.address.toString()}});
}

bool PeerTracker::detectRemoval(base::Instant now, const ClusterFilter& filter) {
    const diagnosis::ViewMatrix& views = m_monitor.status().matrix;
    const std::string& name = m_settings.name;
    const auto own = views.findMember(name);
    bool isRemoved = false;
    for (std::size_t i = 0; i < views.observers().size(); ++i) {
        const diagnosis::MemberStatus* peer = m_monitor.status().find(views.observers()[i].text());
        const bool isApplicationPeer = peer && peer->name() != name && !peer->runsSwimscope();
        if (!views.isResponding(i) || !isApplicationPeer ||
            !filter.isInCluster(peer->name(), peer->address())) {
            continue;
        }
        if (own && views.row(*own, i)) {
            m_ownEntry.listedSince = m_ownEntry.listedSince.value_or(now);
            return false;
        }
        // An earlier list may predate the gossip about the join.
        if (m_ownEntry.listedSince &&
            views.view(i)->receivedAt > *m_ownEntry.listedSince + kMinSpreadTime) {
            isRemoved = true;
        }
    }
    if (isRemoved) {
        m_ownEntry.listedSince.reset();
    }
    return isRemoved;
}

void PeerTracker::verifyListing(base::Instant now, bool isAwaitingListing) {
    if (!isAwaitingListing) {
        m_pollDelay = {};
    } else if (m_pollDelay == base::Duration::zero()) {
        m_pollDelay = kListingPollDelay;
        m_nextPoll = now + m_pollDelay;
    } else if (now >= m_nextPoll) {
        m_monitor.pollNow(now);
        m_pollDelay *= 2;
        m_nextPoll = now + m_pollDelay;
    }
}

}  // namespace swimscope::session
