#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "engine/monitor/diagnosis/input/input.h"
#include "engine/monitor/diagnosis/status/cluster_status_ref.h"
#include "engine/monitor/poller/member_view.h"

/// Decides whether a member list belongs to a cluster. Gossip has no cluster ID, so the nodes are
/// the only evidence. A history that holds two clusters stays wrong, so a doubtful list is foreign.
///
/// Terms, for a list and the known nodes of a cluster:
/// - A node is *shared* if both have it, with the same name and address.
///   A node that had left in an earlier session counts only if the whole cluster was down.
/// - A node is *added* if only the list has it.
/// - A known node is *missing* if it was running and the list lacks it. If no node was running,
///   all known nodes count, because the whole cluster was down.
///
/// Rules:
/// 1. A list passes the *identity check* if more nodes are shared than added. It also passes if it
///    shares several nodes and none is missing, because the cluster has then only grown.
/// 2. While the cluster is observed, a list also *continues* it if more nodes have stayed than were
///    replaced, which is the smaller of the added and the missing nodes. A shared node has not
///    stayed if it returns after a stop, because it may have moved to another cluster.
/// 3. Swimscope's nodes count only in a cluster without other nodes, because one name and address
///    can serve the clusters of many programs. They are the nodes with Swimscope's tag or default
///    name, since most programs require metadata without that tag. The local node never counts.
namespace swimscope::recording {

/// The rows by which a member list identifies its cluster, sorted by name.
using IdentifyingNodes = std::vector<poller::ViewRow>;

/// Returns an empty list if `view` identifies no cluster. `localName` is the name of the session's
/// local node, or empty.
IdentifyingNodes listIdentifyingNodes(const poller::MemberView& view, std::string_view localName);
/// Returns true if `list` has a node other than Swimscope's.
bool hasProgramNodes(const IdentifyingNodes& list);

struct RunningNode {
    std::string name;
    base::Endpoint address;

    bool operator==(const RunningNode&) const = default;
};
/// Returns the identifying nodes of `status` that have not stopped. The others may belong to a
/// cluster that an address led to earlier.
std::vector<RunningNode> listRunningNodes(const diagnosis::ClusterStatus& status,
                                          std::string_view localName);
/// Returns true if `current` passes the identity check for the cluster of `known`, with addresses.
bool isSameCluster(std::span<const RunningNode> known, std::span<const RunningNode> current);

/// The nodes of the one cluster that a history holds. A session can observe several clusters,
/// because the user has entered addresses of each, or because an address has changed its cluster.
/// Performs no I/O. Not thread-safe.
class ClusterNodes {
public:
    /// For each node that must not be saved as the status shows it: nullopt if the node is foreign,
    /// or else its address in this cluster. Two clusters often use the same names.
    using Exceptions = std::map<std::string, std::optional<base::Endpoint>, std::less<>>;

    ClusterNodes() = default;
    explicit ClusterNodes(std::span<const diagnosis::SavedMember> saved);

    /// Returns the number of shared nodes, or 0 if `list` fails the identity check. Without
    /// `comparesAddresses`, a node is shared if its name is known.
    std::size_t checkIdentity(const IdentifyingNodes& list, bool comparesAddresses) const;

    /// Adds the nodes of a list that is known to belong to the cluster.
    void add(const IdentifyingNodes& list);
    /// Adds the nodes of `list` and returns true if it continues the cluster. Otherwise its live
    /// nodes become foreign. Once the cluster is silent, the identity check by name also suffices,
    /// because all nodes may have restarted at new addresses.
    bool handleList(base::Instant now, const IdentifyingNodes& list);
    /// Returns true if only foreign lists have arrived for a minute.
    bool isSilent(base::Instant now) const;
    /// Makes `list` the cluster, and all other nodes foreign.
    void replaceWith(const IdentifyingNodes& list);
    /// Notes the nodes that have stopped, and discards those that the status no longer has.
    void handleStatus(const diagnosis::ClusterStatus& status);
    /// Returns nothing while no foreign node is known. A node that no list has, such as a failed
    /// Serf agent, is then saved too.
    Exceptions listExceptions(const diagnosis::ClusterStatus& status) const;

private:
    struct Node {
        base::Endpoint address;
        /// Set by a list of the cluster, and cleared by the verdict.
        bool isRunning = false;
        /// True if the node had left in an earlier session, until a list of the cluster has it.
        bool hadLeft = false;
    };
    struct Overlap {
        std::size_t shared = 0;
        /// The shared nodes that had stopped, and are live in the list.
        std::size_t returned = 0;
        std::size_t added = 0;
        std::size_t missing = 0;

        bool passesIdentityCheck() const;
        bool isContinuation() const;
    };

    Overlap compare(const IdentifyingNodes& list, bool comparesAddresses) const;
    /// Returns the known node with the name of `row`, or null.
    const Node* find(const poller::ViewRow& row, bool comparesAddresses) const;

    std::map<std::string, Node, std::less<>> m_nodes;
    /// The live nodes of foreign lists, until a list of the cluster has them at that address.
    std::map<std::string, base::Endpoint, std::less<>> m_foreign;
    /// The first foreign list since the last list of the cluster.
    std::optional<base::Instant> m_silentSince;
};

}  // namespace swimscope::recording
