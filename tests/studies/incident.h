#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/base/time.h"
#include "engine/diagnosis/cause_code.h"
#include "engine/events/connection_state.h"

namespace swimscope::sim {

using events::AccessMode;

/// The parameters that fully determine an incident: one simulated run in which a known fault is
/// injected to test the diagnosis.
struct Incident {
    /// The injected cause, or nullopt for a fault-free cluster with routine activity.
    std::optional<diagnosis::CauseCode> cause;
    std::uint64_t seed = 1;
    AccessMode mode = AccessMode::Observe;

    /// Returns the cause code, such as "dead", or "healthy" if there is no cause.
    std::string name() const;
    /// Returns the command line that reproduces the incident.
    std::string reproCommand() const;
};

/// The diagnosis score for one incident.
struct IncidentResult {
    Incident incident;
    std::size_t members = 0;
    /// True if the true cause was the top finding for most of the scored time.
    bool rankedFirst = false;
    bool identified = false;
    /// True if the incident left no evidence, because the affected members were reaped before
    /// polling started.
    bool unobservable = false;
    /// True if at some point there was no finding although the incident was still active.
    bool missed = false;
    /// Number of distinct false findings above info severity.
    std::size_t falseFindings = 0;
    /// Number of findings that advised removing a live member.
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

    /// Returns true if the diagnosis advised removing a live member or reported a healthy cluster
    /// during the incident.
    bool isCriticalFailure() const { return harmfulAdvice > 0 || (incident.cause && missed); }
    /// Returns true if the diagnosis made any error that needs investigation.
    bool failed() const {
        return falseFindings > 0 || isCriticalFailure() || (incident.cause && !rankedFirst);
    }
};

/// Runs an incident in virtual time and scores the diagnosis. If `log` is given, it receives a line
/// for every action, finding and error.
IncidentResult runIncident(const Incident& incident, std::vector<std::string>* log = nullptr);

}  // namespace swimscope::sim
