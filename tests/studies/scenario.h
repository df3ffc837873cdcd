#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/common/base/random.h"
#include "engine/common/base/time.h"
#include "engine/monitor/diagnosis/status/cause_code.h"
#include "tests/studies/incident.h"
#include "tests/studies/incident_environment.h"

namespace swimscope::sim {

/// The host that gets the faulty settings in scenarios that misconfigure a node before the cluster
/// starts (see Scenario::configure). Scenarios that need two such hosts also use the next ID.
inline constexpr HostId kPreparedHost = 2;

/// Describes how to inject a fault into a simulated cluster.
struct Scenario {
    /// The code of the injected cause, or another name if no single code describes the fault.
    std::string name = kHealthy;
    /// Least capable access mode in which the diagnosis can detect the cause. From least to most
    /// capable, the modes are TCP polling, polling with UDP pings, and joining.
    AccessMode minMode = AccessMode::ObserveTcp;
    void (*inject)(IncidentEnvironment& env) = nullptr;
    /// Minimum cluster size.
    std::size_t minNodes = 3;
    /// Maximum cluster size. It is lower for causes that are detected by probing every pair of
    /// nodes, which is slow in large clusters.
    std::size_t maxNodes = kMaxIncidentNodes;
    /// Adjusts the cluster options before the nodes start. May be null.
    void (*configure)(ClusterOptions& options, base::Random& random) = nullptr;
    /// Runs after the nodes have started and before polling starts. May be null.
    void (*setUp)(IncidentEnvironment& env) = nullptr;
    /// True if the cause exists from the start. Otherwise it is injected at a random time.
    bool presentFromStart = false;
    /// If set, the reason why a session that starts after the fault has no evidence of it.
    const char* whyOnlyEarly = nullptr;
    /// True if the affected node returns no member list, so a session needs another seed too.
    bool blocksPolls = false;
    /// Extra time that the cause needs to become visible, beyond normal failure detection. It
    /// assumes a 1 s probe interval and is scaled for longer ones.
    base::Duration extraDelay{};
    /// True if only a poll of the affected node reveals the fault. A healthy cluster is sampled, so
    /// scoring starts one rotation over all nodes later.
    bool needsPoll = false;
    /// True if the cause produces one of the four symptoms, which includes it in the ablation.
    bool producesSymptom = false;
};

const std::vector<Scenario>& scenarios();
/// Returns the network and process faults, which IncidentEnvironment::repair() ends.
const std::vector<Scenario>& repeatableScenarios();
/// Restarts the available hosts one at a time. This is routine activity, like replaceNodes().
void startRollingRestart(IncidentEnvironment& env);
/// Kills one node after another, as an autoscaler does. A node with a new name takes each address.
void replaceNodes(IncidentEnvironment& env);
/// Returns the scenario with this name, or null.
const Scenario* findScenario(const std::string& name);

/// Returns the new key used in key rotation scenarios. The poller has both keys.
base::Bytes rotatedKey();

}  // namespace swimscope::sim
