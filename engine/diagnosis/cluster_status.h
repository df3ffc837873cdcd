#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/address.h"
#include "engine/base/phrase.h"
#include "engine/base/time.h"
#include "engine/diagnosis/check.h"
#include "engine/diagnosis/finding.h"
#include "engine/diagnosis/member_status.h"
#include "engine/diagnosis/probe_request.h"
#include "engine/diagnosis/state/verdict.h"
#include "engine/diagnosis/state/view_matrix.h"

/// The result types of a cluster evaluation, shared by the GUI and the CLI.
namespace swimscope::diagnosis {

/// Number of members per displayed state. The counts add up to the number of members.
struct VerdictCounts {
    std::size_t alive = 0;
    std::size_t suspect = 0;
    std::size_t dead = 0;
    std::size_t left = 0;
    /// Number of members whose state differs persistently between member lists. Such a member is
    /// counted here instead of under its verdict.
    std::size_t disputed = 0;
    std::size_t unknown = 0;

    void add(const NodeVerdict& nodeVerdict);
    std::size_t of(MemberState state) const;
    std::size_t total() const { return alive + suspect + dead + left + disputed + unknown; }
    bool operator==(const VerdictCounts&) const = default;
};

/// The status of the cluster. The first value whose condition is true applies.
enum class Health : std::uint8_t {
    Critical,  ///< A critical finding is active.
    Warning,   ///< A warning is active.
    /// A finding is pending or recovering, a node is suspect, dead or disputed, or member lists
    /// disagree about a live node. Nodes that left or were replaced do not count.
    Converging,
    Incomplete,  ///< A required check has not passed, nodes were skipped, or the data is stale.
    Alone,       ///< The only node lists no peer.
    Healthy,
};
/// Returns the stable name for use in scripts, for example "converging".
const char* healthName(Health health);

/// The status of the cluster, its summary in one sentence, and the page that shows the details.
struct Headline {
    enum class Page : std::uint8_t { Nodes, MemberViews, Connectivity, Findings, Checks };
    Health health = Health::Incomplete;
    /// True if there are alarms and all of them are acknowledged.
    bool isAcknowledged = false;
    /// The title of the first alarm, or else a sentence that starts with the status.
    base::Phrase text;
    Page page = Page::Nodes;
    /// Members to highlight on that page.
    std::vector<std::string> nodes;
    /// When the condition began; see Finding::since.
    std::optional<base::Instant> since;
    base::Duration startMargin{};

    bool isHealthy() const { return health == Health::Healthy || health == Health::Alone; }
    /// Returns true if the status requires attention. The CLI then exits with status 1.
    bool isAlarm() const { return health == Health::Critical || health == Health::Warning; }
    bool operator==(const Headline&) const = default;
};

/// A timestamped change in the cluster.
struct Change {
    enum class Kind : std::uint8_t {
        Joined,
        Suspected,
        Died,
        Returned,  ///< The node is alive after being suspect or dead.
        Left,
        Disputed,
        Replaced,     ///< The node is gone and a node with another name replaced it.
        TagsChanged,  ///< The text lists the old and new values.
        Moved,        ///< The node's address changed.
        Restarted,
        ConnectionLost,  ///< No node responds any longer.
        ConnectionRestored,
    };
    Kind kind = Kind::Joined;
    base::Instant at{};
    /// The affected node. Empty for changes of the connection.
    std::string node;
    Severity severity = Severity::Info;
    base::Phrase text;
    /// The joined nodes, if many nodes joined at once. Such a mass join is reported as one change
    /// whose `node` and `text` are empty. makeJoinChange() creates the change for one of these
    /// nodes.
    std::vector<wire::IdentityRef> newcomers{};

    bool operator==(const Change&) const = default;
};
/// Creates the change for a single joined node.
Change makeJoinChange(const wire::Identity& newcomer, base::Instant at);
/// Returns the stable name of a change kind for use in scripts, for example "died".
const char* changeName(Change::Kind kind);

/// One gossip pool and the application that runs on it.
struct PoolSummary {
    /// Product name, such as "Consul", "Nomad", "Serf" or "Loki". Empty for plain memberlist.
    std::string application;
    /// "LAN" or "WAN" for Consul, otherwise empty.
    std::string pool;
    /// Consul datacenters or Nomad regions, sorted. Empty for other applications.
    std::vector<std::string> datacenters;
    std::size_t nodeCount = 0;
    /// Numbers of Consul or Nomad servers that are alive and that are expected.
    std::size_t aliveServers = 0;
    std::size_t expectedServers = 0;
    /// The leader that Consul announced last, or empty. Gossip does not show whether that server
    /// still leads.
    std::string announcedLeader;
    /// Number of leader announcements seen.
    std::size_t elections = 0;
    /// True if the product's servers form a Raft quorum.
    bool hasServers = false;
    /// True if the product calls the `datacenters` regions.
    bool hasRegions = false;

    bool operator==(const PoolSummary&) const = default;
};

/// Identifies the content of one node's state, for an application that Swimscope cannot decode.
struct StateVersion {
    std::size_t size = 0;
    /// See apps::digestByValue().
    std::uint32_t digest = 0;
    /// When a poll first returned this content.
    base::Instant since{};
    /// False if the node's first poll already returned this content.
    bool hasChanged = false;

    bool operator==(const StateVersion&) const = default;
};
/// By observer. A node whose state has always been empty has no entry.
using StateVersions = std::map<std::string, StateVersion>;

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
    /// The responding observers of each partition group, largest group first. Empty if there is no
    /// partition.
    std::vector<std::vector<std::string>> partitions;
    /// The active and recovering findings: alarms first, then by severity, then outages of the
    /// service, then by the number of affected nodes, then newest first.
    std::vector<Finding> findings;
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
    bool hasPendingCheck() const;
    /// Returns true if a finding reports a symptom and lists candidates for its cause.
    bool hasUndecidedCause() const;
};
using ClusterStatusRef = std::shared_ptr<const ClusterStatus>;

/// Returns a copy of `status` for a time at which no current data is available. The copy is paused,
/// its connection is lost, and its headline is a warning with the text `reason`.
ClusterStatusRef markOutdated(const ClusterStatus& status, base::Phrase reason);

}  // namespace swimscope::diagnosis
