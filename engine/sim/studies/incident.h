#pragma once

#include <bitset>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/base/time.h"
#include "engine/diagnosis/cause_code.h"
#include "engine/diagnosis/rules/symptom.h"
#include "engine/events/connection_state.h"

namespace swimscope::sim {

using events::AccessMode;

/// Everything about an incident follows from this.
struct Incident {
    /// Nothing: a quiet cluster with ordinary life.
    std::optional<diagnosis::CauseCode> cause;
    std::uint64_t seed = 1;
    AccessMode mode = AccessMode::Observe;
    /// Played to learn from it: nothing but the cause goes on, and chance, size and timing are
    /// others than those of any incident that is scored.
    bool training = false;

    /// "dead", or "quiet".
    std::string name() const;
    /// The one command that shows it again.
    std::string reproCommand() const;
};

/// What came of looking at one incident.
struct IncidentResult {
    Incident incident;
    std::size_t members = 0;
    /// The true cause was the first finding in most of the time that counts.
    bool rankedFirst = false;
    bool identified = false;
    /// No byte told of it: we came when the cluster had forgotten whom it touched.
    bool unobservable = false;
    /// There was a moment without any finding although the incident lasted.
    bool silent = false;
    /// Violations above info that were not so, each counted once.
    std::size_t falseFindings = 0;
    /// Of all findings: their advice was to remove a member that lives.
    std::size_t harmful = 0;
    /// Seconds of members that were compared, and those of them with a right verdict.
    double seconds = 0;
    double correctSeconds = 0;
    double affectedSeconds = 0;
    double affectedCorrectSeconds = 0;
    /// Members times the time during which they were looked at.
    double memberHours = 0;
    /// What contradicted a healthy cluster from the strike on, of whatever member.
    std::bitset<diagnosis::kSymptomKindCount> symptoms;
    /// What was first instead, by how long: what to look at when the cause was not.
    std::string rankedFirstInstead;

    /// What must never be: advice to remove a member that lives, or health while something is
    /// wrong.
    bool isCriticalFailure() const { return harmful > 0 || (incident.cause && silent); }
    /// Something in it deserves a look.
    bool failed() const {
        return falseFindings > 0 || isCriticalFailure() || (incident.cause && !rankedFirst);
    }
};

/// Plays an incident in virtual time and scores what is said about it. `story`, if given, gets a
/// line for everything that happens, is found, or is wrong.
IncidentResult playIncident(const Incident& incident, std::vector<std::string>* log = nullptr);

}  // namespace swimscope::sim
