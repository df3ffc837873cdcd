#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "engine/session/live/join/known_nodes.h"
#include "engine/session/session.h"
#include "engine/swim/event.h"
#include "engine/swim/peer_filter.h"

namespace swimscope::session {

/// Keeps the local node from bridging two clusters. Unlike a server, Swimscope joins one cluster
/// after another at the same address, which an earlier cluster may redial for a day.
///
/// A node is *known* if it has been in the local member list, in the first polled list, or in a
/// polled list that shares a node with the known ones. Any other list is *foreign*. The node at a
/// seed's address counts as known, unless its own list is foreign.
///
/// 1. An empty push/pull, which is a poll, is always answered.
/// 2. Until activate(), every other push/pull is refused, and gossip and probes are ignored. The
///    checks have not finished, so even the ack payload may be wrong.
/// 3. Afterward, a push/pull is accepted if it lists a known node, so that a partition can heal.
/// 4. A single unknown node may join, unless its list or its Serf state names the local node. Such
///    a node is the remainder of an earlier cluster.
/// 5. Only known addresses exchange gossip. A node behind NAT or with several interfaces sends from
///    another address, which becomes known with the node's first ping or ack. An unknown node
///    cannot add itself by gossip, because another program may have started at a known address.
/// 6. Any host may send a user message, except for one that the local node would relay.
/// 7. A join or a leave sends the whole member list, and an address may have passed to another
///    cluster. A join therefore needs a recent poll of the address, and a leave a known node.
///
/// Rules 3 to 6 do not apply to a node that was started without seeds or with
/// LiveSettings::allowMerge. That node accepts any peer once it is active.
class ClusterFilter final : public swim::PeerFilter {
public:
    /// `settings` must outlive the filter.
    explicit ClusterFilter(const LiveSettings& settings);

    void activate() { m_isActive = true; }
    /// Classifies the polled address, and makes the nodes of `view` known unless it is foreign.
    void handleView(const poller::MemberView& view);
    void handleNodeEvent(const swim::Event& event);
    /// Returns true if nodes are known and `view` belongs to another cluster.
    bool isForeign(const poller::MemberView& view) const;
    bool isKnown(std::string_view name, const base::Endpoint& address) const;
    /// Returns the seeds whose own list was polled after `since` and is not foreign. The addresses
    /// of a host name are unknown, so other such nodes replace a host name.
    std::vector<std::string> selectSeeds(const std::vector<std::string>& seeds,
                                         base::Instant since) const;
    /// Returns true if only foreign lists have arrived for kClusterReplacedTime.
    bool isClusterReplaced() const;

    bool isAnsweringProbes() const override { return m_isActive; }
    bool canGossipWith(const base::Endpoint& peer) const override;
    bool canAddNode(const base::Endpoint& source, std::string_view name,
                    const base::Endpoint& address) const override;
    bool canDeliver(const base::Endpoint& source, base::BytesView message) const override;
    std::optional<base::Phrase> checkPushPull(std::span<const wire::PushNodeState> rows,
                                              base::BytesView userState) const override;
    void handlePing(const base::Endpoint& source, std::string_view name,
                    const base::Endpoint& advertised) override;
    void handleAck(const base::Endpoint& source) override { m_known.addSource(source); }

private:
    bool isTrustedSeed(const base::Endpoint& address) const;
    bool isForeignAddress(const base::Endpoint& address) const;

    const LiveSettings& m_settings;
    const bool m_acceptsAnyPeer;
    bool m_isActive = false;
    KnownNodes m_known;
    const std::set<base::Endpoint> m_seeds;
    /// The local node's advertise address.
    base::Endpoint m_address;
    struct Poll {
        base::Instant at;
        bool isForeign = false;
        bool isLocalNode = false;
    };
    /// The last list from each address. Cleared when it reaches kMaxKnownNodes entries.
    std::map<base::Endpoint, Poll> m_polls;
    /// Times of the first and the last foreign list since the last list of this cluster.
    std::optional<std::pair<base::Instant, base::Instant>> m_foreignOnly;
    /// The rows that handleView() added last. The lists of a stable cluster are all equal.
    poller::ViewRows m_lastRows;
};

}  // namespace swimscope::session
