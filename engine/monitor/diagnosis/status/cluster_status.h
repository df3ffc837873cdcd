#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/phrase.h"
#include "engine/common/base/time.h"
#include "engine/monitor/diagnosis/status/check.h"
#include "engine/monitor/diagnosis/status/cluster_status_ref.h"
#include "engine/monitor/diagnosis/status/finding.h"
#include "engine/monitor/diagnosis/status/health.h"
#include "engine/monitor/diagnosis/status/member_status.h"
#include "engine/monitor/diagnosis/status/pool_summary.h"
#include "engine/monitor/diagnosis/status/probe_request.h"
#include "engine/monitor/diagnosis/status/state_version.h"
#include "engine/monitor/diagnosis/status/verdict.h"
#include "engine/monitor/diagnosis/status/verdict_counts.h"
#include "engine/monitor/diagnosis/status/view_matrix.h"

namespace swimscope::diagnosis {

/// An immutable snapshot of the cluster that threads can share. Successive snapshots share their
/// unchanged data, so copying one is cheap even for a large cluster.
struct ClusterStatus {
    base::Instant at{};
    /// Set while no node responds. The data is then as of this time, and the cluster is never
    /// reported as healthy.
    std::optional<base::Instant> connectionLostSince;
    /// Set while polling is paused, and after a pause until the first round has ended. The data is
    /// then as of `at`, and the cluster is never reported as healthy.
    bool isPaused = false;
    /// Sorted bytewise by name. The indexes match the rows of `matrix`.
    MemberStatuses members;
    VerdictCounts counts;
    ViewMatrix matrix;
    /// The polled or probed nodes of each partition group, largest group first. Findings and all
    /// displays number the groups in this order. A bridge is in no group. Empty if there is no
    /// partition.
    std::vector<std::vector<std::string>> partitions;
    /// The active findings: by severity, then outages of the service, then by rule precedence.
    std::vector<Finding> findings;
    /// The resolved findings of the incidents that are active or can still continue, at most
    /// kMaxResolvedFindings. See listIncidents().
    std::vector<base::Shared<Finding>> resolvedFindings;
    /// The nodes with a symptom that may still pass, sorted. They have no finding yet.
    std::vector<std::string> pendingNodes;
    /// The name of the successor of each dead node that another node has replaced.
    std::map<std::string, std::string, std::less<>> successors;
    /// The name of the Kubernetes pod of each node that has or had one, by node name.
    std::map<std::string, std::string, std::less<>> podNames;
    /// The pod in which the engine runs. Empty outside Kubernetes.
    std::string enginePod;
    /// True if `enginePod` reaches no other pod, so the state of the other pods is unknown.
    bool isEnginePodIsolated = false;
    /// The probes that would decide between candidates or keep a finding's evidence current.
    std::vector<ProbeRequest> probeRequests;
    /// The gossip pools that the members belong to, largest first.
    std::vector<PoolSummary> pools;
    /// The ID of the cluster's product; see ProductList::find(). Empty until it is known. It stays
    /// the same while no node responds.
    std::string productId;
    /// What the product has concluded from the states of all nodes, for its tables. May be null.
    poller::DecodedStateRef mergedState;
    StateVersions stateVersions;
    /// True if a port forward leads to one node, and this host reaches no other.
    bool isForwarded = false;
    /// True if the session sends UDP only on request, because the program is not known to relay
    /// the broadcasts that an ack can carry away.
    bool isUdpWithheld = false;
    /// What was and was not examined. Empty while no member is known.
    std::vector<Check> checks;
    /// Number of nodes that are not polled because they are outside the seeds' subnets. See
    /// poller::PollCluster::anySubnet.
    std::size_t skippedNodeCount = 0;
    /// Number of alive members whose last poll failed.
    std::size_t failedPollCount = 0;
    Headline headline;
    /// Set if member lists disagree about a change that gossip may still be spreading. Poll again
    /// after this time to find out whether the disagreement persists.
    std::optional<base::Instant> undecidedUntil;

    const MemberStatus* find(std::string_view name) const;
    /// Returns the views of the responding nodes, except for Swimscope nodes, which replicate no
    /// application state.
    std::vector<poller::MemberViewRef> applicationViews() const;
    /// Returns None if no entry of PoolSummary::raft lists the node.
    RaftRole findRaftRole(std::string_view name) const;
    bool hasPendingCheck() const;
    /// Returns true if a finding reports a symptom and lists candidates for its cause.
    bool hasUndecidedCause() const;
};

/// Returns a copy of `status` for a time at which no current data is available. The copy is paused,
/// its connection is lost, and its headline is a warning with the text `reason`.
ClusterStatusRef markOutdated(const ClusterStatus& status, base::Phrase reason);

}  // namespace swimscope::diagnosis
