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
    void update(base::Instant now, Match description);
    /// Records that the current stage still applies.
    void extend(base::Instant now);
    /// Ends the current stage at the time of the last call.
    void endStage();
    /// Returns the description of the selected stage, as of the time when it had the most culprits.
    /// Requires an earlier call of update().
    const Match& description() const;

private:
    struct Stage {
        Match description;
        base::Instant since{};
        base::Duration duration{};
    };

    bool isCurrentStageBest() const;

    std::optional<Stage> m_current;
    std::optional<Stage> m_best;
};

}  // namespace swimscope::diagnosis
