#include "engine/monitor/session/live/join/cluster_filter.h"

#include <algorithm>
#include <unordered_set>
#include <utility>

#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/monitor/session/limits.h"
#include "engine/node/app_protocols/envelope/envelope.h"
#include "engine/node/app_protocols/member_role.h"
#include "engine/node/app_protocols/message_kind.h"
#include "engine/node/app_protocols/serf/serf_state_codec.h"

namespace swimscope::session {

namespace {

/// The member clock of a Serf agent before its first join (Create in serf.go). An agent that
/// restarts from a snapshot continues its previous clock.
constexpr std::uint64_t kInitialSerfClock = 1;

bool hasLiveApplicationNode(std::span<const ListedNode> list) {
    return std::ranges::any_of(list, &ListedNode::isLiveApplicationNode);
}

/// Returns true if the local node may pass the user message on to its peers.
bool isRelayedMessage(base::BytesView message) {
    if (const auto envelope = app_protocols::decodeEnvelope(message)) {
        return envelope->rebroadcast;
    }
    // A response is matched to a pending query and is not relayed.
    return app_protocols::looksLikeSerfMessage(message) &&
           message[0] != static_cast<std::uint8_t>(app_protocols::SerfType::QueryResponse);
}

}  // namespace

ClusterFilter::ClusterFilter(std::string name, Admission admission,
                             std::shared_ptr<KnownNodes> formerMembers, HostPredicate isThisHost)
    : m_name(std::move(name)),
      m_admission(admission),
      m_formerMembers(std::move(formerMembers)),
      m_isThisHost(std::move(isThisHost)) {}

void ClusterFilter::renew(base::Instant now) {
    m_now = now;
    m_renewedAt = now;
    m_isSearching = !m_members.hasApplicationNode();
}

bool ClusterFilter::isOpen() const {
    return acceptsAnyPeer() || m_now - m_renewedAt <= kSuspendGap;
}

void ClusterFilter::handleNodeEvent(const swim::Event& event) {
    if (const auto* joined = std::get_if<swim::NodeJoined>(&event)) {
        addMember(joined->member);
    } else if (const auto* batch = std::get_if<swim::NodeJoinBatch>(&event)) {
        for (const swim::Member& member : batch->members) {
            addMember(member);
        }
    } else if (const auto* died = std::get_if<swim::NodeDied>(&event)) {
        removeMember(died->member);
    } else if (const auto* left = std::get_if<swim::NodeLeft>(&event)) {
        removeMember(left->member);
    }
}

void ClusterFilter::addMember(const swim::Member& member) {
    if (member.name() == m_name) {
        return;
    }
    const ListedNode node{member.name(), member.identity->address(), /*isLive=*/true,
                          app_protocols::isSwimscope(*member.identity)};
    m_members.add(node);
    m_formerMembers->add(node);
    m_lastMatch.reset();
}

void ClusterFilter::removeMember(const swim::Member& member) {
    m_members.remove(member.name(), member.identity->address());
    m_lastMatch.reset();
}

ClusterFilter::PeerList ClusterFilter::readList(const poller::MemberView& view) const {
    PeerList list;
    list.peers = listPeers(view, m_name);
    if (const poller::ViewRow* own = view.find(m_name)) {
        list.namesLocalNode = true;
        list.listsLocalNodeAsLive = wire::isLiveState(own->state);
    }
    if (!isSearching()) {
        return list;
    }
    if (const poller::DecodedStateRef state = diagnosis::knownProducts().detectState(view)) {
        addSerfNames(list, diagnosis::knownProducts().findProduct(state).listMemberNames(*state));
    }
    return list;
}

ClusterFilter::PeerList ClusterFilter::readList(std::span<const wire::PushNodeState> rows,
                                                base::BytesView userState) const {
    PeerList list;
    list.peers = listPeers(rows, m_name);
    for (const wire::PushNodeState& row : rows) {
        if (row.name == m_name) {
            list.namesLocalNode = true;
            list.listsLocalNodeAsLive = wire::isLiveState(wire::parseNodeState(row.state));
        }
    }
    // The Serf state of a large cluster is expensive to decode, and rarely decides.
    if (hasTrustedMember(list)) {
        return list;
    }
    if (const auto serf = app_protocols::decodeSerfPushPull(userState)) {
        std::vector<std::string_view> names;
        for (const auto& [name, ltime] : serf->statusLTimes) {
            names.push_back(name);
        }
        addSerfNames(list, names);
        list.memberClock = serf->ltime;
    }
    return list;
}

void ClusterFilter::addSerfNames(PeerList& list, std::span<const std::string_view> names) const {
    // The state has no addresses, so it must not count for a node whose address the list shows.
    std::unordered_set<std::string_view> listed;
    for (const ListedNode& peer : list.peers) {
        listed.insert(peer.name);
    }
    for (const std::string_view name : names) {
        if (name == m_name) {
            list.namesLocalNode = true;
        } else if (!listed.contains(name)) {
            list.reapedNames.emplace_back(name);
        }
    }
}

bool ClusterFilter::hasTrustedMember(const PeerList& list) const {
    const auto isTrusted = [this](const ListedNode& node) {
        return m_members.isTrusted(node.name, node.address);
    };
    // A Swimscope member may list the first application node before the gossip about it arrives.
    if (!m_members.hasApplicationNode() && list.listsLocalNodeAsLive) {
        return std::ranges::any_of(list.peers, isTrusted);
    }
    return std::ranges::any_of(selectIdentifyingNodes(list.peers), isTrusted);
}

bool ClusterFilter::namesFormerMember(const PeerList& list) const {
    const auto isFormerName = [this](const std::string& name) {
        return m_formerMembers->containsName(name);
    };
    return m_formerMembers->isNamedIn(list.peers) || m_formerMembers->countShared(list.peers) > 0 ||
           std::ranges::any_of(list.reapedNames, isFormerName);
}

bool ClusterFilter::isSingleNewNode(const PeerList& list) {
    if (std::ranges::count(list.peers, true, &ListedNode::isLive) != 1 || list.namesLocalNode) {
        return false;
    }
    // A Swimscope node keeps its clock, but its own filter rejects its previous cluster.
    return list.memberClock <= kInitialSerfClock || !hasLiveApplicationNode(list.peers);
}

bool ClusterFilter::matches(const PeerList& list) const {
    return hasTrustedMember(list) || (isSearching() && namesFormerMember(list));
}

bool ClusterFilter::admit(const PeerList& list) {
    // A list with only the local node's name arrives if the node is among its own seeds.
    if (list.peers.empty()) {
        return true;
    }
    if (!matches(list)) {
        return false;
    }
    // The next push/pull may arrive before the events of this one.
    if (hasLiveApplicationNode(list.peers)) {
        m_isSearching = false;
    }
    return true;
}

std::optional<ClusterFilter::Rank> ClusterFilter::rank(const poller::MemberView& view) const {
    const PeerList list = readList(view);
    if (!matches(list)) {
        return std::nullopt;
    }
    return Rank{hasLiveApplicationNode(list.peers), list.namesLocalNode,
                m_formerMembers->countShared(list.peers)};
}

bool ClusterFilter::handleView(const poller::MemberView& view) {
    const bool isMatch = (m_lastMatch && *m_lastMatch == view.rows) || matches(readList(view));
    if (isMatch) {
        m_lastMatch = view.rows;
    }
    m_members.setWithdrawn(view.address, !isMatch);
    return isMatch;
}

bool ClusterFilter::isForeign(const poller::MemberView& view) const {
    return !m_formerMembers->isEmpty() && !matches(readList(view));
}

bool ClusterFilter::hasLostApplication() const {
    return m_formerMembers->isApplicationCluster() && !m_members.hasApplicationNode();
}

bool ClusterFilter::isApplicationElsewhere(const poller::MemberView& view) const {
    if (!hasLostApplication()) {
        return false;
    }
    const PeerList list = readList(view);
    const bool isOwnCluster = list.listsLocalNodeAsLive && matches(list);
    return hasLiveApplicationNode(list.peers) && !isOwnCluster;
}

bool ClusterFilter::isInCluster(std::string_view name, const base::Endpoint& address) const {
    return isTrusted(name, address) || (isSearching() && m_formerMembers->contains(name, address));
}

bool ClusterFilter::acceptsGossipFrom(const base::Endpoint& peer) const {
    return isOpen() && (acceptsAnyPeer() || m_members.isTrustedAddress(peer));
}

bool ClusterFilter::canGossipTo(const base::Endpoint& peer) const {
    return !m_withholdsGossip && acceptsGossipFrom(peer);
}

bool ClusterFilter::canAddNode(const base::Endpoint& source, const base::Endpoint& address) const {
    // An unknown node that announces itself from a member's address has replaced that member.
    return acceptsAnyPeer() || !source.isSameAddress(address);
}

bool ClusterFilter::canDeliver(const base::Endpoint& source, base::BytesView message) const {
    return acceptsGossipFrom(source) || !isRelayedMessage(message);
}

bool ClusterFilter::canDeliverReliable(const base::IpAddress& source,
                                       base::BytesView message) const {
    return servesHost(source) || !isRelayedMessage(message);
}

bool ClusterFilter::servesHost(const base::IpAddress& ip) const {
    return m_admission != Admission::MembersOnly || m_members.hasHost(ip) || m_isThisHost(ip);
}

std::optional<base::Phrase> ClusterFilter::checkRequest(const base::IpAddress& source,
                                                        std::span<const wire::PushNodeState> rows,
                                                        base::BytesView userState) {
    // A member may connect from any address of its host, so only a request that cannot name a
    // member is decided by its source.
    const bool listsNoPeer = std::ranges::all_of(
        rows, [this](const wire::PushNodeState& row) { return row.name == m_name; });
    if (listsNoPeer && !servesHost(source)) {
        return base::phrase("this Swimscope node answers polls only from members of its cluster");
    }
    const bool isPoll = rows.empty() && userState.empty();
    if (isPoll) {
        return std::nullopt;
    }
    if (!isOpen()) {
        return base::phrase("this Swimscope node has not joined a cluster yet");
    }
    if (acceptsAnyPeer()) {
        return std::nullopt;
    }
    const PeerList list = readList(rows, userState);
    if (admit(list)) {
        return std::nullopt;
    }
    if (!isSingleNewNode(list)) {
        return base::phrase("this Swimscope node is a member of another cluster");
    }
    if (m_admission == Admission::MembersOnly) {
        return base::phrase("this Swimscope node admits no new node; join through another node");
    }
    return std::nullopt;
}

std::optional<base::Phrase> ClusterFilter::checkReply(const base::Endpoint& peer,
                                                      std::span<const wire::PushNodeState> rows,
                                                      base::BytesView userState) {
    if (isOpen() && admit(readList(rows, userState))) {
        return std::nullopt;
    }
    m_members.setWithdrawn(peer, true);
    return base::phrase("its member list has no live member of the local node's cluster");
}

void ClusterFilter::handlePing(const base::Endpoint& source, std::string_view name,
                               const base::Endpoint& advertised) {
    if (m_members.isTrusted(name, advertised)) {
        m_members.addSource(source, advertised);
    }
}

void ClusterFilter::handleAck(const base::Endpoint& source, const base::Endpoint& target) {
    m_members.addSource(source, target);
}

}  // namespace swimscope::session
