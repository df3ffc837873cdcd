#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/common/base/random.h"
#include "engine/simulator/sim/cluster/cluster.h"

namespace swimscope::sim {

/// Result of one ChaosRunner run.
struct ChaosResult {
    std::uint64_t seed = 0;
    std::uint64_t hash = 0;
    std::size_t nodes = 0;
    /// The injected faults and their times, as script lines.
    std::vector<std::string> scriptLines;
    /// Invariant violations and convergence failures. Empty if the run passed.
    std::vector<std::string> problems;
    /// Time from healing the cluster until all nodes converged.
    base::Duration convergenceTime{};
    base::Duration virtualTime{};

    bool ok() const { return problems.empty(); }
    /// Returns the command line that reproduces the run.
    std::string reproCommand() const;
};

/// Randomized fault-injection test on a small cluster. The seed determines the node count, options,
/// encryption and links. The runner injects faults for about a minute, during which no invariant
/// may be violated. It then heals the cluster and issues a join to every running host, retrying
/// once if needed. Within convergenceBound(), all nodes must list the same hosts as alive, each
/// with its current incarnation and metadata.
class ChaosRunner {
public:
    explicit ChaosRunner(std::uint64_t seed);

    /// Runs the test. The optional `listener` receives every event of the run.
    ChaosResult run(RunListener* listener = nullptr);
    const ClusterOptions& options() const { return m_options; }

private:
    void injectFaults(Cluster& cluster, base::Instant until);
    void injectRandomFault(Cluster& cluster);
    Fault randomMildFault(Cluster& cluster);
    Fault randomFault(Cluster& cluster);
    Fault randomLinkFault(Cluster& cluster);
    Fault randomKillOrRestart(Cluster& cluster);
    Partition randomPartition(const Cluster& cluster);
    void heal(Cluster& cluster);
    void apply(Cluster& cluster, const Fault& fault);
    HostId randomHost(const Cluster& cluster);
    HostId randomRunningHost(const Cluster& cluster);
    /// Returns kNoHost if all running hosts are paused.
    HostId randomUnpausedHost(const Cluster& cluster);
    Fault randomHarmlessAction(const Cluster& cluster);
    base::Duration randomDuration(base::Duration from, base::Duration to);

    base::Random m_random;
    ClusterOptions m_options;
    /// Restricts the run to kills, restarts, leaves, joins, metadata updates and broadcasts. These
    /// cause no false suspicions, so the run can also check that no healthy node is declared dead
    /// and that every broadcast arrives.
    bool m_mildFaultsOnly = false;
    std::uint32_t m_textCount = 0;
    ChaosResult m_result;
};

/// Returns the maximum time that the nodes of a healed cluster need to converge after a join. The
/// result is the sum of four worst-case delays: failure detection at the worst health score, the
/// timeout of an unconfirmed suspicion, the reaping of an old entry that keeps a node from
/// rejoining at a new address, and enough push/pulls to reach every node.
base::Duration convergenceBound(const swim::Options& node, std::size_t nodes);

/// Returns true if every active host lists exactly the active hosts as alive, with their current
/// incarnations and metadata. A host is active if it is running and not leaving.
bool isFullyConverged(const Cluster& cluster);

}  // namespace swimscope::sim
