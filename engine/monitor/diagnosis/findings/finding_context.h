#pragma once

#include "engine/common/base/time.h"
#include "engine/monitor/diagnosis/findings/node_conditions.h"
#include "engine/monitor/diagnosis/findings/observation_periods.h"

namespace swimscope::diagnosis {

/// The circumstances of one evaluation. The references are valid until its end.
struct FindingContext {
    base::Instant now;
    /// `now` on the wall clock.
    base::WallTime wallTime;
    Visibility visibility;
    const NodeConditions& conditions;
    const ObservationPeriods& periods;

    /// Returns the Finding::startMargin for the start of a match. A start is exact only if the
    /// cluster had been observed for long enough to show the fault (Rule::detection), or if the
    /// culprits were seen to fail.
    base::Duration findStartMargin(const Finding& finding) const;
};

}  // namespace swimscope::diagnosis
