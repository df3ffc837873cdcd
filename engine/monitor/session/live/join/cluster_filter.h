#pragma once

#include <compare>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "engine/monitor/session/live/join/known_nodes.h"
#include "engine/monitor/session/live/join/trusted_members.h"
#include "engine/node/swim/event.h"
#include "engine/node/swim/peer_filter.h"

namespace swimscope::session {

/// Keeps the local node from merging two clusters. Unlike a server, Swimscope joins one cluster
/// after another at the same address, and returns from suspends with an outdated member list.
///
/// No rule can identify a cluster for certain. The filter therefore limits the effect of an error:
/// the local node can end up in the wrong cluster, but it never has the members of two clusters.
///
/// Terms:
/// - A *member* is a peer that the local member list has as alive or suspect. It is *trusted*
///   unless its own member list was foreign at the last poll or push/pull.
/// - A *former member* has been a member in this session. Before the first join, the live nodes of
///   the seeds' polled lists count as former members.
/// - The node is *searching* while it has no member other than Swimscope nodes.
/// - A list *matches* if it has a trusted member among its identifying nodes. While the node is
///   searching, a list also matches if it or its Serf state names a former member. Any other list
///   is *foreign*.
///
/// Rules:
/// 1. A push/pull that the node starts carries only its own entry, so it discloses no member.
/// 2. Gossip is exchanged only with trusted members. A dead node returns through their gossip.
/// 3. A push/pull is merged, and a request is answered, only if the list matches. A match ends the
///    search, so the node rejoins through one group and does not heal a partition.
/// 4. The Admission decides about polls and about the request of a single *new* node. A node that
///    lists the local node, or whose Serf clock has advanced, is not new. It is the remainder of
///    another cluster or of a partition.
/// 5. After a suspend, the filter is *closed*: no list matches, and no member is trusted.
/// 6. Any host may send a user message that the local node would not relay.
///
/// Each node has its own filter. For the engine thread only.
class ClusterFilter final : public swim::PeerFilter {
public:
    /// How well a list matches. A greater value is better.
    struct Rank {
        bool hasApplicationNode = false;
        bool namesLocalNode = false;
        std::size_t formerMemberCount = 0;

        auto operator<=>(const Rank&) const = default;
    };

    /// What a host outside the cluster may do.
    enum class Admission : std::uint8_t {
        /// It can neither poll nor join, so the local node is no way around the firewall of the
        /// other nodes. This host may poll.
        MembersOnly,
        /// It may poll, and may join as a single new node.
        NewNodes,
        /// The local node behaves like memberlist.
        AnyPeer,
    };
    using HostPredicate = std::function<bool(const base::IpAddress&)>;

    /// `name` is that of the local node. The filter adds each member to `formerMembers`, which
    /// outlives the node. Admission::MembersOnly needs `isThisHost`.
    ClusterFilter(std::string name, Admission admission, std::shared_ptr<KnownNodes> formerMembers,
                  HostPredicate isThisHost = {});

    Admission admission() const { return m_admission; }

    /// Call this when the node starts, and every second after the check for a suspend. The node's
    /// sockets and timers can run before that check, so the filter is closed while this call is
    /// overdue by kSuspendGap.
    void renew(base::Instant now);
    void handleNodeEvent(const swim::Event& event);
    /// Returns whether the polled list matches, and withdraws or restores the trust in its sender.
    /// A poll never makes a node a member.
    bool handleView(const poller::MemberView& view);
    /// While set, the node sends gossip to no peer. See JoinTrial.
    void setWithholdsGossip(bool withholds) { m_withholdsGossip = withholds; }

    /// Returns nullopt if the list does not match.
    std::optional<Rank> rank(const poller::MemberView& view) const;
    /// Returns true if the cluster is known and the list does not match.
    bool isForeign(const poller::MemberView& view) const;
    /// Returns true if the session has joined an application's cluster, and no member runs the
    /// application any longer.
    bool hasLostApplication() const;
    /// Returns true if hasLostApplication(), and `view` shows application nodes in a foreign
    /// cluster or in one without the local node.
    bool isApplicationElsewhere(const poller::MemberView& view) const;
    /// Returns true for a trusted member, and for a former member while the node is searching.
    bool isInCluster(std::string_view name, const base::Endpoint& address) const;
    bool isTrusted(std::string_view name, const base::Endpoint& address) const {
        return m_members.isTrusted(name, address);
    }

    void setTime(base::Instant now) override { m_now = now; }
    bool withholdsMemberList() const override { return !acceptsAnyPeer(); }
    bool isAnsweringProbes() const override { return isOpen(); }
    bool acceptsGossipFrom(const base::Endpoint& peer) const override;
    bool canGossipTo(const base::Endpoint& peer) const override;
    bool canAddNode(const base::Endpoint& source, const base::Endpoint& address) const override;
    bool canDeliver(const base::Endpoint& source, base::BytesView message) const override;
    bool canDeliverReliable(const base::IpAddress& source, base::BytesView message) const override;
    std::optional<base::Phrase> checkRequest(const base::IpAddress& source,
                                             std::span<const wire::PushNodeState> rows,
                                             base::BytesView userState) override;
    std::optional<base::Phrase> checkReply(const base::Endpoint& peer,
                                           std::span<const wire::PushNodeState> rows,
                                           base::BytesView userState) override;
    void handlePing(const base::Endpoint& source, std::string_view name,
                    const base::Endpoint& advertised) override;
    void handleAck(const base::Endpoint& source, const base::Endpoint& target) override;

private:
    /// A member list from a poll or a push/pull.
    struct PeerList {
        std::vector<ListedNode> peers;
        /// The names that only the Serf state has, which are those of reaped members.
        std::vector<std::string> reapedNames;
        /// True if the list or the Serf state has the local node's name.
        bool namesLocalNode = false;
        bool listsLocalNodeAsLive = false;
        /// Serf's Lamport clock of joins and leaves, or 0 if it was not read.
        std::uint64_t memberClock = 0;
    };

    PeerList readList(const poller::MemberView& view) const;
    PeerList readList(std::span<const wire::PushNodeState> rows, base::BytesView userState) const;
    void addSerfNames(PeerList& list, std::span<const std::string_view> names) const;
    bool hasTrustedMember(const PeerList& list) const;
    bool namesFormerMember(const PeerList& list) const;
    static bool isSingleNewNode(const PeerList& list);
    bool matches(const PeerList& list) const;
    /// Returns whether the list matches, and ends the search if its merge adds application nodes.
    bool admit(const PeerList& list);
    bool acceptsAnyPeer() const { return m_admission == Admission::AnyPeer; }
    /// Returns false for a host that Admission::MembersOnly excludes.
    bool servesHost(const base::IpAddress& ip) const;
    bool isSearching() const { return m_isSearching || acceptsAnyPeer(); }
    bool isOpen() const;
    void addMember(const swim::Member& member);
    void removeMember(const swim::Member& member);

    const std::string m_name;
    const Admission m_admission;
    const std::shared_ptr<KnownNodes> m_formerMembers;
    const HostPredicate m_isThisHost;
    TrustedMembers m_members;
    bool m_isSearching = true;
    bool m_withholdsGossip = false;
    base::Instant m_now{};
    base::Instant m_renewedAt{};
    /// The last matching rows, until the members change. The lists of a stable cluster are all
    /// equal.
    std::optional<poller::ViewRows> m_lastMatch;
};

}  // namespace swimscope::session
