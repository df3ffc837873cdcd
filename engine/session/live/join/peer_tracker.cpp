#include "engine/session/live/join/peer_tracker.h"

#include <algorithm>
#include <utility>

#include "engine/diagnosis/cluster_status.h"
#include "engine/products/products.h"
#include "engine/session/limits.h"
#include "engine/swim/membership/member_table.h"

namespace swimscope::session {

namespace {

bool isLivePeer(const swim::Node& node, swim::Slot row) {
    return node.table().state(row) == swim::State::Alive &&
           node.table().name(row) != node.options().name;
}

}  // namespace

bool isRespondingPeer(const diagnosis::MemberStatus& member, const JoinContext& context) {
    return member.verdict() == diagnosis::Verdict::Alive && member.lastResponseTime() &&
           member.name() != context.node.options().name;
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

bool PeerTracker::hasOnlyColocatedPeers(const swim::Node& node) const {
    return countLive(node) == 0 && node.liveCount() > 1;
}

bool PeerTracker::areRemoteNodesDown(const diagnosis::ClusterStatus& status) const {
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

bool PeerTracker::isLeaveAck(const JoinContext& context, const swim::Event& event) const {
    const auto* exchange = std::get_if<swim::PushPullDone>(&event);
    const bool hasPushedLeave = exchange && exchange->initiated && context.node.hasLeft();
    if (!hasPushedLeave) {
        return false;
    }
    return !isColocated(exchange->peer.ip) || areRemoteNodesDown(context.status);
}

void PeerTracker::addResponding(const JoinContext& context) {
    for (const diagnosis::MemberStatus& member : context.status.members) {
        if (m_lastKnown.size() < kMaxLastKnownPeers && isRespondingPeer(member, context)) {
            m_lastKnown.push_back(member.address().toString());
        }
    }
}

void PeerTracker::updateLastKnown(const swim::Node& node) {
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
    if (const auto* result = std::get_if<swim::CommandResult>(&event)) {
        if (result->id == kOwnerPingId) {
            m_ownEntry.doesOwnerRespond = m_ownEntry.owner && result->ok;
        }
    } else if (const auto* refuted = std::get_if<swim::SelfRefuted>(&event)) {
        if (refuted->incarnation == 0) {
            m_ownEntry.isUnrefutable = true;
        }
    } else if (const auto* taken = std::get_if<swim::NameTaken>(&event)) {
        m_ownEntry.owner =
            taken->holder == base::Endpoint{} ? std::nullopt : std::optional(taken->holder);
        m_ownEntry.doesOwnerRespond = false;
    }
}

JoinStateInputs PeerTracker::update(const JoinContext& context) {
    JoinStateInputs inputs;
    inputs.name = context.node.options().name;
    inputs.address = m_address.advertised().toString();
    inputs.online = m_address.isOnline();
    inputs.livePeers = countLive(context.node);
    inputs.onlyColocatedPeers = hasOnlyColocatedPeers(context.node);
    inputs.conflictAddress = m_ownEntry.owner;
    inputs.nameTaken = m_ownEntry.doesOwnerRespond;
    inputs.unrefutable = m_ownEntry.isUnrefutable;
    countListings(context, inputs);
    inputs.refusalAdvice =
        products::all().find(context.status.productId).traits().join.refusalAdvice;
    if (inputs.livePeers > 0) {
        updateLastKnown(context.node);
    }
    return inputs;
}

void PeerTracker::countListings(const JoinContext& context, JoinStateInputs& inputs) const {
    const diagnosis::ViewMatrix& views = context.status.matrix;
    const auto own = views.findMember(inputs.name);
    for (std::size_t i = 0; i < views.observers().size(); ++i) {
        if (!views.isResponding(i) || views.observers()[i] == inputs.name) {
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
        } else if (row->state == wire::NodeState::Alive) {
            inputs.conflictAddress = row->identity->address();
        }
    }
}

std::vector<std::string> PeerTracker::detectRemoval(const JoinContext& context,
                                                    const ClusterFilter& filter) {
    const diagnosis::ViewMatrix& views = context.status.matrix;
    const std::string& name = context.node.options().name;
    const auto own = views.findMember(name);
    std::vector<std::string> addresses;
    for (std::size_t i = 0; i < views.observers().size(); ++i) {
        const diagnosis::MemberStatus* peer = context.status.find(views.observers()[i]);
        const bool isApplicationPeer = peer && peer->name() != name && !peer->isSwimscopeNode();
        if (!views.isResponding(i) || !isApplicationPeer ||
            !filter.isInCluster(peer->name(), peer->address())) {
            continue;
        }
        if (own && views.row(*own, i)) {
            m_wasListed = true;
            return {};
        }
        if (m_wasListed && addresses.size() < kMaxLastKnownPeers) {
            addresses.push_back(peer->address().toString());
        }
    }
    if (!addresses.empty()) {
        m_wasListed = false;
    }
    return addresses;
}

void PeerTracker::verifyListing(const JoinContext& context, bool isAwaitingListing) {
    if (m_ownEntry.owner) {
        m_actions.emplace_back(NodeCommand{
            swim::SendPing{context.node.options().name, m_ownEntry.owner}, kOwnerPingId});
    }
    if (!isAwaitingListing) {
        m_pollDelay = {};
    } else if (m_pollDelay == base::Duration::zero()) {
        m_pollDelay = kListingPollDelay;
        m_nextPoll = context.now + m_pollDelay;
    } else if (context.now >= m_nextPoll) {
        m_actions.emplace_back(PollNow{});
        m_pollDelay *= 2;
        m_nextPoll = context.now + m_pollDelay;
    }
}

}  // namespace swimscope::session
