#include "engine/session/live/join/cluster_filter.h"

#include <algorithm>

#include "engine/apps/envelope/envelope.h"
#include "engine/apps/member_role.h"
#include "engine/apps/message_kind.h"
#include "engine/apps/serf/serf_state_codec.h"
#include "engine/session/limits.h"
#include "engine/session/live/join/seed_cluster_check.h"

namespace swimscope::session {

namespace {

base::Endpoint toUnmapped(const base::Endpoint& address) {
    return {address.ip.unmapped(), address.port};
}

bool isNamedInSerfState(base::BytesView userState, const std::string& name) {
    const auto serf = apps::decodeSerfPushPull(userState);
    return serf && serf->statusLTimes.contains(name);
}

}  // namespace

ClusterFilter::ClusterFilter(const LiveSettings& settings)
    : m_settings(settings),
      m_acceptsAnyPeer(settings.seeds.empty() || settings.allowMerge),
      m_seeds(seedAddresses(settings.seeds)) {}

void ClusterFilter::handleView(const poller::MemberView& view) {
    if (m_polls.size() >= kMaxKnownNodes) {
        m_polls.clear();
    }
    const poller::ViewRow* own = view.find(m_settings.name);
    const bool isLocalNode = view.observer == m_settings.name && own &&
                             own->identity->address().isSameAddress(m_address);
    const bool isNew = !isLocalNode && view.rows != m_lastRows;
    const Poll poll{view.receivedAt, isNew && isForeign(view), isLocalNode};
    m_polls[toUnmapped(view.address)] = poll;
    if (poll.isForeign) {
        m_foreignOnly = {m_foreignOnly ? m_foreignOnly->first : poll.at, poll.at};
    } else if (!isLocalNode) {
        m_foreignOnly.reset();
    }
    if (isNew && !poll.isForeign) {
        m_known.add(listPeers(view, m_settings.name));
        m_lastRows = view.rows;
    }
}

void ClusterFilter::handleNodeEvent(const swim::Event& event) {
    std::span<const swim::Member> members;
    if (const auto* joined = std::get_if<swim::NodeJoined>(&event)) {
        members = {&joined->member, 1};
    } else if (const auto* batch = std::get_if<swim::NodeJoinBatch>(&event)) {
        members = batch->members;
    }
    for (const swim::Member& member : members) {
        const base::Endpoint address = member.identity->address();
        if (member.name() == m_settings.name) {
            m_address = address;
            continue;
        }
        m_known.add(member.name(), address);
        if (isForeignAddress(address)) {
            m_polls.erase(toUnmapped(address));
        }
    }
}

bool ClusterFilter::isForeign(const poller::MemberView& view) const {
    if (!m_known.hasNodes() || m_known.sharesNodeWith(listPeers(view, m_settings.name))) {
        return false;
    }
    // A known Swimscope node may list the cluster's first other node before the gossip arrives.
    const poller::ViewRow* own = view.find(m_settings.name);
    const bool listsLocalNode = own && wire::isLiveState(own->state);
    return !(listsLocalNode && m_known.contains(view.observer, view.address));
}

bool ClusterFilter::isForeignAddress(const base::Endpoint& address) const {
    const auto poll = m_polls.find(toUnmapped(address));
    return poll != m_polls.end() && poll->second.isForeign;
}

bool ClusterFilter::isTrustedSeed(const base::Endpoint& address) const {
    return m_seeds.contains(toUnmapped(address)) && !isForeignAddress(address);
}

bool ClusterFilter::isKnown(std::string_view name, const base::Endpoint& address) const {
    return m_known.contains(name, address) && !isForeignAddress(address);
}

std::vector<std::string> ClusterFilter::selectSeeds(const std::vector<std::string>& seeds,
                                                    base::Instant since) const {
    const auto isChecked = [since](const Poll& poll) {
        return !poll.isForeign && poll.at >= since;
    };
    std::vector<std::string> selected;
    std::size_t substitutes = 0;
    for (const std::string& seed : seeds) {
        const std::set<base::Endpoint> address = seedAddresses({seed});
        if (address.empty()) {
            substitutes = kMaxSeedsChecked;
        } else if (const auto poll = m_polls.find(*address.begin());
                   poll != m_polls.end() && isChecked(poll->second)) {
            selected.push_back(seed);
        }
    }
    for (auto poll = m_polls.begin(); poll != m_polls.end() && selected.size() < substitutes;
         ++poll) {
        if (isChecked(poll->second) && !poll->second.isLocalNode &&
            !containsAddress(selected, poll->first)) {
            selected.push_back(poll->first.toString());
        }
    }
    return selected;
}

bool ClusterFilter::isClusterReplaced() const {
    return m_foreignOnly && m_foreignOnly->second - m_foreignOnly->first >= kClusterReplacedTime;
}

bool ClusterFilter::canGossipWith(const base::Endpoint& peer) const {
    return m_isActive &&
           (m_acceptsAnyPeer || (m_known.containsAddress(peer) && !isForeignAddress(peer)));
}

bool ClusterFilter::canAddNode(const base::Endpoint& source, std::string_view name,
                               const base::Endpoint& address) const {
    return m_acceptsAnyPeer || !source.isSameAddress(address) || isKnown(name, address);
}

bool ClusterFilter::canDeliver(const base::Endpoint& source, base::BytesView message) const {
    if (canGossipWith(source)) {
        return true;
    }
    if (const auto envelope = apps::decodeEnvelope(message)) {
        return !envelope->rebroadcast;
    }
    // A response is matched to a pending query and is not relayed.
    return !apps::looksLikeSerfMessage(message) ||
           message[0] == static_cast<std::uint8_t>(apps::SerfType::QueryResponse);
}

std::optional<base::Phrase> ClusterFilter::checkPushPull(std::span<const wire::PushNodeState> rows,
                                                         base::BytesView userState) const {
    if (rows.empty() && userState.empty()) {
        return std::nullopt;
    }
    if (!m_isActive) {
        return base::phrase("this Swimscope node has not joined a cluster yet");
    }
    if (m_acceptsAnyPeer) {
        return std::nullopt;
    }
    std::vector<ListedNode> peers;
    for (const wire::PushNodeState& row : rows) {
        if (row.name != m_settings.name) {
            const auto ip = base::IpAddress::fromBytes(row.addr).value_or(base::IpAddress());
            peers.push_back({row.name,
                             {ip, row.port},
                             wire::isLiveState(wire::parseNodeState(row.state)),
                             apps::isSwimscope(row.meta)});
        }
    }
    const auto isLiveSeed = [this](const ListedNode& node) {
        return node.isLive && isTrustedSeed(node.address);
    };
    // A list with only the local node's name arrives if the node is among its own seeds.
    if (peers.empty() || m_known.sharesNodeWith(peers) || std::ranges::any_of(peers, isLiveSeed)) {
        return std::nullopt;
    }
    const bool listsLocalNode = peers.size() < rows.size();
    if (std::ranges::count(peers, true, &ListedNode::isLive) == 1 && !listsLocalNode &&
        !isNamedInSerfState(userState, m_settings.name)) {
        return std::nullopt;
    }
    return base::phrase("this Swimscope node is a member of another cluster");
}

void ClusterFilter::handlePing(const base::Endpoint& source, std::string_view name,
                               const base::Endpoint& advertised) {
    if (isKnown(name, advertised) || isTrustedSeed(advertised)) {
        m_known.addSource(source);
    }
}

}  // namespace swimscope::session
