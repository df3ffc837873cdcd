#pragma once

#include <compare>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "engine/session/live/join/known_nodes.h"
#include "engine/session/live/join/trusted_members.h"
#include "engine/session/session.h"
#include "engine/swim/event.h"
#include "engine/swim/peer_filter.h"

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
///   the first polled list count as former members.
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
/// 4. The exception is a request of a single *new* node. A node that lists the local node, or whose
///    Serf clock has advanced, is the remainder of another cluster or of a partition.
/// 5. While the filter is closed, no list matches and no member is trusted. It is closed until the
///    join plan is settled, and from a suspend or discardMembers() until the node is replaced.
/// 6. Any host may poll, and may send a user message that the local node would not relay.
///
/// A node that was started without seeds or with LiveSettings::allowMerge behaves like memberlist
/// once its plan is settled. For the engine thread only.
class ClusterFilter final : public swim::PeerFilter {
public:
    /// An address through which to join.
    struct SeedChoice {
        std::string seed;
        /// False if a poll that is still due could return a better list.
        bool isFinal = false;
    };

    /// `settings` must outlive the filter. `formerMembers` belongs to the session, so that it
    /// survives a switch of the mode.
    ClusterFilter(const LiveSettings& settings, std::shared_ptr<KnownNodes> formerMembers);

    /// Call this when the join plan is settled.
    void activate() { m_isActive = true; }
    /// Call this when the member list is outdated, or the node is about to be replaced.
    void discardMembers();
    /// Call this when a node with an empty member list has started.
    void handleNodeStart(base::Instant now);
    /// Call this every second, after the check for a suspend. The node's sockets and timers can run
    /// before that check, so the filter is closed while this call is overdue by kSuspendGap.
    void renew(base::Instant now);
    void handleNodeEvent(const swim::Event& event);
    /// Records whether the polled list matches. A poll never makes a node a member.
    void handleView(const poller::MemberView& view);

    bool isForeign(const poller::MemberView& view) const;
    /// Returns true if a join or a leave may be sent to this node.
    bool isInCluster(std::string_view name, const base::Endpoint& address) const;
    /// Returns the address with the best matching list among those polled after `since`. Of equal
    /// lists, one of `seeds` is preferred. Returns nullopt if no such list matches.
    std::optional<SeedChoice> selectSeed(const std::vector<std::string>& seeds,
                                         base::Instant since) const;
    /// Returns true if the search has found only foreign lists for kClusterReplacedTime.
    bool isClusterReplaced() const;

    void setTime(base::Instant now) override { m_now = now; }
    bool withholdsMemberList() const override { return !m_acceptsAnyPeer; }
    bool isAnsweringProbes() const override { return m_isActive; }
    bool canGossipWith(const base::Endpoint& peer) const override;
    bool canAddNode(const base::Endpoint& source, const base::Endpoint& address) const override;
    bool canDeliver(const base::Endpoint& source, base::BytesView message) const override;
    std::optional<base::Phrase> checkRequest(std::span<const wire::PushNodeState> rows,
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
    /// How well a list matches. A greater value is better.
    struct Rank {
        bool hasApplicationNode = false;
        bool namesLocalNode = false;
        std::size_t formerMemberCount = 0;

        auto operator<=>(const Rank&) const = default;
    };
    struct Poll {
        base::Instant at;
        /// Empty if the list was foreign.
        std::optional<Rank> rank;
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
    std::optional<Rank> rankView(const poller::MemberView& view);
    bool isSearching() const { return m_isSearching || m_acceptsAnyPeer; }
    bool isOpen() const;
    void addMember(const swim::Member& member);
    void removeMember(const swim::Member& member);

    const LiveSettings& m_settings;
    const bool m_acceptsAnyPeer;
    const std::shared_ptr<KnownNodes> m_formerMembers;
    TrustedMembers m_members;
    bool m_isActive = false;
    /// True between discardMembers() and handleNodeStart().
    bool m_isOutdated = false;
    bool m_isSearching = true;
    base::Instant m_now{};
    base::Instant m_renewedAt{};
    /// The local node's advertise address.
    base::Endpoint m_address;
    /// The last list from each address. Cleared when it reaches kMaxKnownNodes entries.
    std::map<base::Endpoint, Poll> m_polls;
    /// Times of the first and the last foreign list of this search since the last matching one.
    std::optional<std::pair<base::Instant, base::Instant>> m_foreignOnly;
    /// The last matching rows and their rank, until the members change. The lists of a stable
    /// cluster are all equal.
    std::optional<std::pair<poller::ViewRows, Rank>> m_lastMatch;
};

}  // namespace swimscope::session
