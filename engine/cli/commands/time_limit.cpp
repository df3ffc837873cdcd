#include "engine/cli/commands/time_limit.h"

namespace swimscope::cli {

base::Duration oneShotTimeLimit(const diagnosis::ClusterStatus& status) {
    if (status.headline.health == diagnosis::Health::Converging || !status.pendingNodes.empty() ||
        status.hasUndecidedCause() || status.undecidedUntil) {
        return kDiagnosisTimeLimit;
    }
    // Failed polls and probe requests precede the finding that reports them.
    const bool isFindingDue =
        !status.headline.isAlarm() && (status.failedPollCount > 0 || !status.probeRequests.empty());
    return status.hasPendingCheck() || isFindingDue ? kCheckTimeLimit : base::Duration{};
}

}  // namespace swimscope::cli
