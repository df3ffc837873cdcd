#include "engine/programs/cli/commands/time_limit.h"

#include <algorithm>

namespace swimscope::cli {

/// Returns true if the status is Converging, and no active finding reports the reason already.
static bool mayConverge(const diagnosis::ClusterStatus& status) {
    const auto reportsReason = [&status](const diagnosis::Finding& finding) {
        return finding.nodes == status.headline.nodes;
    };
    return status.headline.health == diagnosis::Health::Converging &&
           std::ranges::none_of(status.findings, reportsReason);
}

base::Duration oneShotTimeLimit(const diagnosis::ClusterStatus& status) {
    // A check that fails without a finding may have a cause that shows only at times.
    const bool hasUnexplainedFailure =
        !status.headline.isAlarm() &&
        std::ranges::any_of(status.checks, [](const diagnosis::Check& check) {
            return check.kind == diagnosis::Check::Kind::Udp &&
                   check.state == diagnosis::Check::State::Failed;
        });
    const bool isUndecided =
        !status.pendingNodes.empty() || status.hasUndecidedCause() || status.undecidedUntil;
    if (mayConverge(status) || hasUnexplainedFailure || isUndecided) {
        return kDiagnosisTimeLimit;
    }
    // A missing leader counts as an outage only after the time that an election can take.
    const auto awaitsLeader = [](const diagnosis::PoolSummary& pool) {
        return std::ranges::any_of(pool.raft, &diagnosis::RaftSummary::isPending);
    };
    if (std::ranges::any_of(status.pools, awaitsLeader)) {
        return kDiagnosisTimeLimit;
    }
    // Failed polls and probe requests precede the finding that reports them.
    const bool isFindingDue =
        !status.headline.isAlarm() && (status.failedPollCount > 0 || !status.probeRequests.empty());
    return status.hasPendingCheck() || isFindingDue ? kCheckTimeLimit : base::Duration{};
}

}  // namespace swimscope::cli
