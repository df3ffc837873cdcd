#pragma once

#include "engine/base/time.h"
#include "engine/diagnosis/cause_code.h"
#include "engine/diagnosis/finding.h"
#include "engine/diagnosis/thresholds.h"

/// The changes of a finding's cause that do not follow the general rules of FindingTracker.
namespace swimscope::diagnosis {

/// An active or recovering finding changes its cause `from` one `to` the other only after the first
/// has not matched for `delay`.
struct Transition {
    CauseCode from;
    CauseCode to;
    base::Duration delay;
    /// True if the entry applies only to a finding with one culprit.
    bool needsSingleCulprit = false;
};

inline constexpr Transition kTransitions[] = {
    // A flapping node is isolated for seconds at a time, so only a lasting state replaces the
    // other.
    {CauseCode::Flapping, CauseCode::Isolated, kRevisionTime, /*needsSingleCulprit=*/true},
    {CauseCode::Isolated, CauseCode::Flapping, kPollRoundTime},
};

/// Returns the entry of kTransitions for a change from `current` to `next`, or null.
inline const Transition* findTransition(const Finding& current, const Finding& next) {
    for (const Transition& transition : kTransitions) {
        const bool matchesCauses = current.cause == transition.from && next.cause == transition.to;
        if (matchesCauses && (!transition.needsSingleCulprit || current.nodes.size() == 1)) {
            return &transition;
        }
    }
    return nullptr;
}

/// The cause into which every OverloadSign changes at once while trouble is widespread.
inline constexpr CauseCode kWidespreadCause = CauseCode::Unresponsive;

}  // namespace swimscope::diagnosis
