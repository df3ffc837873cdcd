#pragma once

#include <optional>

#include "engine/base/time.h"
#include "engine/diagnosis/rules/match.h"

namespace swimscope::diagnosis {

/// Selects the stage that describes a fault once the fault is over.
///
/// A *stage* is an uninterrupted period with one cause, title and severity. Of the stages that
/// lasted kMinStageTime, the most severe one is selected, then one with a confirmed cause, then the
/// longest. If no stage lasted that long, the longest is selected. The onset and the recovery of a
/// fault briefly resemble other faults, which must not become its record.
class PeakStage {
public:
    /// Continues the current stage with `description`, or begins the next stage.
    /// Unless the fault `isPresent`, a stage keeps its evidence, because new symptoms have another
    /// cause.
    void update(base::Instant now, Match description, bool isPresent = true);
    /// Records that the current stage still applies.
    void extend(base::Instant now);
    /// Ends the current stage at the time of the last call.
    void endStage();
    /// Returns the description of the selected stage, as of the time when it had the most culprits.
    /// Requires that isEmpty() is false.
    const Match& description() const;

    /// Stores the stages of a finding that began at `start`.
    void save(base::Instant start, base::Instant now, FindingProgress& progress) const;
    /// Continues from untrusted stages that were saved when the finding had the given `age`. The
    /// time until the next call counts for no stage.
    void restore(const FindingProgress& progress, base::Duration age);
    bool isEmpty() const { return !m_current && !m_best; }

private:
    struct Stage {
        Match description;
        /// Not set until a restored stage continues.
        std::optional<base::Instant> since;
        base::Duration duration{};
    };

    bool isCurrentStageBest() const;

    std::optional<Stage> m_current;
    std::optional<Stage> m_best;
};

}  // namespace swimscope::diagnosis
