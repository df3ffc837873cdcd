#include "engine/monitor/diagnosis/input/saved_history.h"

#include <algorithm>
#include <utility>

#include "engine/monitor/diagnosis/input/saved_member.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"

namespace swimscope::diagnosis {

HistoryRestored saveHistory(const ClusterStatus& status, base::WallTime wallTime) {
    const auto toWallTime = [&](base::Instant instant) { return wallTime + (instant - status.at); };
    HistoryRestored history;
    for (const MemberStatus& member : status.members) {
        const auto successor = status.successors.find(member.name());
        if (auto saved =
                saveMember(member, toWallTime(member.verdictSince()),
                           successor == status.successors.end() ? "" : successor->second)) {
            history.members.push_back(*std::move(saved));
        }
    }
    // A session that has not reached the cluster has no members to restore.
    if (std::ranges::all_of(status.members, &MemberStatus::runsSwimscope)) {
        history.members.clear();
    }
    for (const Finding& finding : status.findings) {
        history.findings.push_back({finding, toWallTime(finding.since), wallTime});
    }
    for (const Finding& finding : status.resolvedFindings) {
        history.findings.push_back({finding, toWallTime(finding.since),
                                    toWallTime(finding.until.value_or(finding.since))});
    }
    return history;
}

void shiftHistory(HistoryRestored& history, base::Duration lead) {
    const auto shift = [lead](base::WallTime& time) {
        // The sum is formed in milliseconds, because an untrusted time could overflow.
        const auto offset = std::chrono::round<std::chrono::milliseconds>(lead).count();
        time = base::fromUnixMilliseconds(base::toUnixMilliseconds(time) + offset);
    };
    for (SavedMember& member : history.members) {
        shift(member.since);
    }
    for (SavedFinding& finding : history.findings) {
        shift(finding.since);
        shift(finding.observedUntil);
    }
}

}  // namespace swimscope::diagnosis
