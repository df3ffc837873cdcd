#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/sim/studies/incident.h"
#include "engine/sim/studies/study.h"

namespace swimscope::sim {

struct DiagnosisStudyOptions {
    /// In all, of every cause in turn.
    std::size_t incidents = 400;
    /// So many of every cause, whatever `incidents` says; 0 for that.
    std::size_t incidentsPerCause = 0;
    /// Of the first incident of each cause; the next has the next number.
    std::uint64_t seed = 1;
    /// Only this one. Quiet clusters are no incidents, but can be asked for as well.
    std::optional<diagnosis::CauseCode> cause;
    bool quietOnly = false;
    AccessMode mode = AccessMode::ObserveTcp;
};

/// Figures of many incidents. Shares are between 0 and 1.
struct DiagnosisScore {
    std::size_t incidents = 0;
    std::size_t rankedFirst = 0;
    std::size_t identified = 0;
    /// Incidents in which something above info was said that was not so.
    std::size_t noisy = 0;
    std::size_t harmfulAdvice = 0;
    std::size_t silentlyHealthy = 0;
    double seconds = 0;
    double correctSeconds = 0;
    double affectedSeconds = 0;
    double affectedCorrectSeconds = 0;

    void add(const IncidentResult& result);
    /// Of incidents; 0 without any.
    double fraction(std::size_t count) const;
    double verdictAccuracy() const { return seconds > 0 ? correctSeconds / seconds : 1; }
    double affectedAccuracy() const {
        return affectedSeconds > 0 ? affectedCorrectSeconds / affectedSeconds : 1;
    }
};

struct DiagnosisStudy {
    struct Cause {
        diagnosis::CauseCode cause = diagnosis::CauseCode::Dead;
        DiagnosisScore score;
        /// What stood first most often where the cause did not.
        std::string rankedFirstInstead;
        /// The first incident that deserves a look.
        std::optional<Incident> failure;
    };
    DiagnosisStudyOptions options;
    DiagnosisScore all;
    /// The worst first.
    std::vector<Cause> byCause;
    /// Causes that cannot be seen at this contact level, or that the simulator cannot make.
    std::vector<diagnosis::CauseCode> notMeasured;
    /// Quiet clusters: untrue findings above info in so many hours of members.
    std::size_t falseFindings = 0;
    double memberHours = 0;
    std::optional<Incident> quietFailure;
    /// In which something was said that must never be.
    std::vector<Incident> criticalFailures;

    double falsePerThousandHours() const {
        return memberHours > 0 ? 1000 * static_cast<double>(falseFindings) / memberHours : 0;
    }
};

/// Injects causes whose truth is known and counts how often the diagnosis is right about them.
DiagnosisStudy runDiagnosisStudy(const DiagnosisStudyOptions& options,
                                 const StudyProgress& progress);

/// In how many incidents of a cause each symptom showed.
struct SymptomCounts {
    diagnosis::CauseCode cause = diagnosis::CauseCode::Dead;
    std::array<std::uint32_t, diagnosis::kSymptomKindCount> occurrences{};
};
/// Plays the lessons of a cause that the simulator can make, at the level that shows most without a
/// node of ours: diagnosis::kTrainingRuns of them.
SymptomCounts countSymptoms(diagnosis::CauseCode cause);

}  // namespace swimscope::sim
