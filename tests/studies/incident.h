#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/common/base/random.h"
#include "engine/common/base/time.h"
#include "engine/monitor/events/connection_state.h"
#include "engine/monitor/recording/entry_sink.h"
#include "engine/simulator/sim/cluster/cluster.h"

namespace swimscope::sim {

using events::AccessMode;

/// The scenario name of a fault-free cluster with routine activity.
inline constexpr char kHealthy[] = "healthy";
inline constexpr std::size_t kMaxIncidentNodes = 60;

/// The parameters that fully determine an incident: one simulated run in which a known fault is
/// injected to test the diagnosis.
struct Incident {
    /// Name of a Scenario, or kHealthy.
    std::string scenario = kHealthy;
    std::uint64_t seed = 1;
    AccessMode mode = AccessMode::Observe;
    /// Upper limit of the cluster size. The scenario's minimum size takes precedence.
    std::size_t maxNodes = kMaxIncidentNodes;
    /// If true, the rule for the injected cause is disabled. The correct diagnosis is then a
    /// symptom finding that names an affected node.
    bool isAblation = false;
    /// If true, the session starts 20, 60 or 300 seconds after the fault, and its first seed is a
    /// healthy or an affected node. The random seed decides both.
    bool isLate = false;
    /// If set, receives the recording of the session. It does not affect the incident.
    recording::EntrySink* recorder = nullptr;

    /// Returns the command line that reproduces the incident.
    std::string reproCommand() const;
};

/// The diagnosis score for one incident.
struct IncidentResult {
    Incident incident;
    std::size_t members = 0;
    /// True if the diagnosis was correct for most of the scored time: the top findings were those
    /// of the injected faults or, in an ablation, a symptom finding named an affected node.
    bool rankedFirst = false;
    /// Time to the first accurate finding about the incident, and until every injected fault had a
    /// correct finding. Both start at the fault or at the start of the session, whichever is later.
    std::optional<base::Duration> timeToFinding;
    std::optional<base::Duration> timeToCause;
    /// Code of the first finding that stated a cause that did not exist. Empty if there was none.
    std::string wrongCause;
    /// True if the incident left no evidence, because the affected members were reaped before
    /// polling started.
    bool unobservable = false;
    /// For a single fault, true if exactly one finding reported it, across a restart
    /// or an outage of the observer, with a start within one poll interval of the first symptom.
    /// A late session must also mark the start as unobserved.
    std::optional<bool> hasCorrectAccount;
    /// True if a late session stated an exact start for the injected fault.
    bool statesUnobservedStart = false;
    /// True if the status was healthy during the incident.
    bool missed = false;
    /// True if the status was healthy at any time while a node was suspect, dead or disputed, or
    /// a required check had not passed.
    bool contradictsVerdicts = false;
    /// Number of distinct false findings above info severity.
    std::size_t falseFindings = 0;
    /// Number of findings with harmful advice; see IncidentOracle::isAdviceHarmful().
    std::size_t harmfulAdvice = 0;
    /// `seconds` is the duration of the scoring period, summed over all members. `correctSeconds`
    /// is the part of that time in which the diagnosis reported the member's state correctly.
    double seconds = 0;
    double correctSeconds = 0;
    double affectedSeconds = 0;
    double affectedCorrectSeconds = 0;
    /// Number of members multiplied by the observation time in hours.
    double nodeHours = 0;
    /// The wrong finding that was ranked first for the longest time.
    std::string rankedFirstInstead;

    bool isCriticalFailure() const { return harmfulAdvice > 0 || missed || contradictsVerdicts; }
    /// Returns true if the diagnosis made any error that needs investigation.
    bool failed() const {
        return falseFindings > 0 || !wrongCause.empty() || isCriticalFailure() ||
               hasCorrectAccount == false || (incident.scenario != kHealthy && !rankedFirst);
    }
};

struct Scenario;

/// Returns the random seed of the simulation, which differs between scenarios.
std::uint64_t deriveSeed(const Incident& incident);
/// Draws the size, timing profile and network of a cluster. `scenario` is null for a healthy one.
ClusterOptions drawCluster(const Incident& incident, const Scenario* scenario,
                           base::Random& random);
/// Returns the time after a fault from which a running session must report its cause.
base::Duration findDiagnosisTime(const Scenario& scenario, const ClusterOptions& options);

/// Runs an incident in virtual time and scores a live session with default settings. If `log` is
/// given, it receives a line for every action, finding and error.
IncidentResult runIncident(const Incident& incident, std::vector<std::string>* log = nullptr);

}  // namespace swimscope::sim
