#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "engine/diagnosis/input.h"
#include "engine/diagnosis/state/cluster_snapshot.h"
#include "engine/diagnosis/state/ring_tracker.h"

namespace swimscope::diagnosis {

/// Relates the pods of a Kubernetes object to the nodes.
///
/// A node belongs to the pod whose name it has, or else to the pod at whose address it is alive.
/// Kubernetes reuses addresses, so the address of a dead node shows nothing, and such a node keeps
/// its last pod. A node is *lone* if it belongs to a pod and has never been seen to have a peer.
struct PodTracker {
    /// Replaces the list. Returns the lone nodes whose pod is gone. They were never members, so
    /// their absence is not a failure.
    std::vector<std::string> setList(const PodsListed& next);
    /// Recomputes the other fields.
    void update(const ClusterSnapshot& snapshot, const RingTracker& rings);
    /// Returns the name of the pod at `address` ("IP:PORT"), or `address` if there is none.
    std::string nameAddress(const std::string& address) const;

    PodsListed list;
    /// The name of each node's pod, by node name.
    std::map<std::string, std::string, std::less<>> podNames;
    std::set<std::string> loneNodes;
    std::set<std::string> nodesWithPeers;
    /// The pods without a node. A node that left more than kRejoinTime ago does not count.
    std::set<std::string> podsWithoutNode;
};

}  // namespace swimscope::diagnosis
