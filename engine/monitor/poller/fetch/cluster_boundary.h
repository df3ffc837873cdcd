#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "engine/monitor/poller/boundary_event.h"

namespace swimscope::poller {

/// Decides whether a fetched member list belongs to the observed cluster, before the poller adopts
/// it. Gossip has no cluster ID, so the nodes are the only evidence. Performs no I/O.
///
/// Terms:
/// - A node is *known* if an adopted list has had its name at its address. It stays known for
///   kFormerRetention after it was reaped, so the groups of a partition remain one cluster.
/// - A list *shares* a known node other than its sender, unless that node has left or its address
///   is foreign. Such a node may have moved together with the sender.
/// - A *visitor* is the local node, or any Swimscope node in the cluster of another program. It can
///   outlast a cluster or change to another one, so it is neither shared nor an answer.
///
/// Rules:
/// 1. A list is adopted if it shares a node or has only known nodes. So is the first list from an
///    entered address, and that of a known node whose peers have all left.
/// 2. Any other list is *held* until a poll round shows whether the cluster still answers.
/// 3. If the cluster answers, the address is *foreign* until it returns a list that rule 1 adopts.
///    Entered addresses that disagree are compared instead, so their lists are followed.
/// 4. Otherwise the cluster may have been replaced, and the list is *followed*.
class ClusterBoundary {
public:
    enum class Decision : std::uint8_t { Adopt, Follow, Hold, Reject };
    struct HeldList {
        MemberViewRef view;
        /// When the address returned its first list that was held.
        base::Instant since{};
    };
    struct Owner {
        std::string name;
        bool hasLeft = false;
    };

    /// `localAddress` is that of the local node, if any. It must outlive the boundary.
    explicit ClusterBoundary(const base::Endpoint& localAddress) : m_localAddress(localAddress) {}

    /// Until this is called, every list is adopted.
    void enable(ClusterFacts facts) { m_facts = std::move(facts); }

    /// Decides about a list that has just arrived. `isInRound` is true if a round waits for it.
    Decision classify(const MemberView& view, bool isInRound) const;
    /// Decides about a held list after the polls of a round that began at `roundStart`.
    /// `hasAskedPeers` is true if the lack of a response shows that the cluster does not answer.
    Decision reconsider(const MemberView& view, base::Instant roundStart, bool hasAskedPeers) const;

    void adopt(const MemberView& view);
    void hold(const MemberViewRef& view);
    /// Discards the held list of an address, if there is one.
    void release(const base::Endpoint& address);
    /// Returns true unless the address was foreign already.
    bool markForeign(const base::Endpoint& address);
    /// Adds a node whose last address is known from another source than a member list.
    void addNode(base::Instant now, const std::string& name, const base::Endpoint& address);
    /// Discards the nodes that have been reaped for too long. Call it after a round with responses.
    void prune(base::Instant now);

    const std::map<base::Endpoint, HeldList>& heldLists() const { return m_held; }
    /// Returns true if the latest list from the address is held or foreign.
    bool isOutside(const base::Endpoint& address) const;
    /// Returns the known node that was last live at the address.
    std::optional<Owner> findOwner(const base::Endpoint& address) const;

private:
    using NodeKey = std::pair<base::Endpoint, std::string>;
    struct Node {
        base::Instant listedAt{};
        base::Instant liveAt = base::Instant::min();
        /// When a list last had the node as left, unless the node has returned since.
        std::optional<base::Instant> leftAt = {};
    };

    struct Responder {
        base::Instant answeredAt{};
        bool isVisitor = false;
    };

    bool belongsToCluster(const MemberView& view) const;
    bool sharesNode(const MemberView& view) const;
    bool isLastRemainingNode(const MemberView& view) const;
    bool isLocal(const base::Endpoint& address) const;
    bool isVisitor(const ViewRow& row) const;
    const Node* find(const ViewRow& row) const;
    /// Returns null if the node is new and there is no room for it.
    Node* findOrAdd(NodeKey key);

    const base::Endpoint& m_localAddress;
    std::optional<ClusterFacts> m_facts;
    /// All addresses are unmapped. Each container has at most kMaxBoundaryEntries entries.
    std::map<NodeKey, Node> m_nodes;
    /// The sender of the last adopted list at each address.
    std::map<base::Endpoint, Responder> m_responders;
    std::map<base::Endpoint, HeldList> m_held;
    std::set<base::Endpoint> m_foreign;
    /// True once an adopted list has had a node that Swimscope does not run.
    bool m_hasOtherProgram = false;
};

}  // namespace swimscope::poller
