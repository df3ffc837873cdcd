#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "engine/monitor/diagnosis/status/cause_code.h"
#include "tests/studies/incident.h"
#include "tests/studies/papers/study.h"

namespace swimscope::sim {

struct DiagnosisStudyOptions {
    /// Total number of incidents (simulated runs with one injected fault each). The runs cycle
    /// through the kinds of fault.
    std::size_t incidents = 400;
    /// If nonzero, the number of incidents per cause. Overrides `incidents`.
    std::size_t incidentsPerCause = 0;
    /// The settings of all incidents. Each scenario starts at this seed and uses consecutive ones.
    /// An empty scenario name selects all scenarios.
    Incident first{.scenario = {}};
};

/// Aggregate diagnosis metrics over many incidents. Fractions range from 0 to 1.
struct DiagnosisScore {
    std::size_t incidents = 0;
    std::size_t rankedFirst = 0;
    std::size_t withWrongCause = 0;
    /// Number of incidents with a false finding above info severity.
    std::size_t withFalseFindings = 0;
    std::size_t harmfulAdvice = 0;
    std::size_t missed = 0;
    std::size_t contradictsVerdicts = 0;
    /// See IncidentResult::hasCorrectAccount.
    std::size_t singleFaults = 0;
    std::size_t correctAccounts = 0;
    double seconds = 0;
    double correctSeconds = 0;
    double affectedSeconds = 0;
    double affectedCorrectSeconds = 0;
    /// Times in seconds, for the incidents that had such a finding; see IncidentResult.
    std::vector<double> timesToFinding;
    std::vector<double> timesToCause;

    void add(const IncidentResult& result);
    /// Returns `count` as a fraction of all incidents, or 0 if there are none.
    double fractionOfIncidents(std::size_t count) const;
    double accountAccuracy() const {
        return singleFaults > 0 ? double(correctAccounts) / double(singleFaults) : 1;
    }
    double verdictAccuracy() const { return seconds > 0 ? correctSeconds / seconds : 1; }
    double affectedNodeAccuracy() const {
        return affectedSeconds > 0 ? affectedCorrectSeconds / affectedSeconds : 1;
    }
};

struct DiagnosisStudy {
    struct Cause {
        /// Name of the scenario.
        std::string name;
        DiagnosisScore score;
        /// The finding that was most often ranked first instead of the true cause.
        std::string rankedFirstInstead;
        /// The wrong cause that was stated most often.
        std::string wrongCause;
        /// The first failed incident, for investigation.
        std::optional<Incident> failure;
    };
    DiagnosisStudyOptions options;
    DiagnosisScore all;
    /// Sorted with the worst score first.
    std::vector<Cause> byCause;
    /// Causes that were not tested, either because the simulator cannot inject them or because the
    /// study's access mode (TCP polling, polling with pings, or joining) cannot detect them.
    std::vector<diagnosis::CauseCode> notMeasured;
    /// Number of incidents by scenario that left no evidence and were repeated with another seed.
    std::map<std::string, std::size_t> unobservableCounts;
    /// Totals for the fault-free clusters. `falseFindings` counts false findings above info
    /// severity. `nodeHours` is the observation time in hours, summed over all nodes.
    std::size_t falseFindings = 0;
    double nodeHours = 0;
    std::optional<Incident> healthyRunFailure;
    /// Incidents in which the diagnosis gave harmful advice or wrongly reported a healthy cluster.
    std::vector<Incident> criticalFailures;

    /// Returns false after harmful advice or a false health report. An ablation must also meet its
    /// goals for wrong causes and symptom findings.
    bool hasPassed() const;
    double falseFindingRate() const {
        return nodeHours > 0 ? 1000 * static_cast<double>(falseFindings) / nodeHours : 0;
    }
};

/// Injects known faults and measures how often the diagnosis identifies them.
DiagnosisStudy runDiagnosisStudy(const DiagnosisStudyOptions& options,
                                 const StudyProgress& progress);

}  // namespace swimscope::sim
