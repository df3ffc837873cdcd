#include "engine/cli/commands/time_limit.h"

namespace swimscope::cli {

base::Duration oneShotTimeLimit(const diagnosis::ClusterStatus& status) {
    if (status.hasUndecidedCause() || status.undecidedUntil) {
        return kDiagnosisTimeLimit;
    }
    // Failed polls, suspicions and probe requests precede the finding that reports them.
    const diagnosis::VerdictCounts& counts = status.counts;
    const bool isFindingDue =
        status.findings.empty() && (status.failedPollCount + counts.suspect + counts.disputed > 0 ||
                                    !status.probeRequests.empty());
    return status.hasPendingCheck() || isFindingDue ? kCheckTimeLimit : base::Duration{};
}

}  // namespace swimscope::cli
