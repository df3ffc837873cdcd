#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "engine/monitor/diagnosis/input/input.h"
#include "engine/monitor/diagnosis/state/cluster_snapshot.h"
#include "engine/monitor/diagnosis/state/reachability_tracker.h"

namespace swimscope::diagnosis {

/// Returns true if the member list or the application state may name another node. The state of
/// Serf and dskit names a peer for much longer than the member list does.
bool showsPeer(const poller::MemberView& view);

/// Relates the pods of a Kubernetes object to the nodes.
///
/// A node belongs to the pod whose name it has, or else to the pod at whose address it is alive.
/// Kubernetes reuses addresses, so the address of a dead node shows nothing, and such a node keeps
/// its last pod. A node is *lone* if it responds at the address of one of several pods, and neither
/// its member list nor its application state has ever shown a peer there.
struct PodTracker {
    /// Updates `loneNodes`.
    void handleView(const poller::MemberView& view);
    /// Updates `podNames` and `podsWithoutNode`.
    void update(const ClusterSnapshot& snapshot);
    /// Returns the pods other than the engine's if none of their hosts responds, or else no pod. A
    /// single pod that has stopped responding has more likely failed itself.
    std::vector<std::string> listPodsBehindIsolation(const ReachabilityTracker& reachability) const;
    /// Returns true if there are other pods than the engine's, and no other host has responded.
    bool hasReachedOnlyEnginePod(const ReachabilityTracker& reachability) const;
    /// Returns the name of the pod at `address` ("IP:PORT"), or `address` if there is none.
    std::string nameAddress(const std::string& address) const;

    PodsListed list;
    /// The name of each node's pod, by node name.
    std::map<std::string, std::string, std::less<>> podNames;
    std::set<std::string> loneNodes;
    /// The address at which each node has had a peer. A rescheduled pod has another address.
    std::map<std::string, base::Endpoint> nodesWithPeers;
    /// The pods without a node. A node that left more than kRejoinTime ago does not count.
    std::set<std::string> podsWithoutNode;
};

}  // namespace swimscope::diagnosis
