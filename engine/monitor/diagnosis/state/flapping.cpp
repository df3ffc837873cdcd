#include "engine/monitor/diagnosis/state/flapping.h"

#include <algorithm>

#include "engine/monitor/diagnosis/thresholds.h"

namespace swimscope::diagnosis {

std::vector<base::Instant> listRecoveries(const MemberStatus& status, base::Instant now,
                                          base::Instant from) {
    std::vector<base::Instant> times = status.history()->refutations;
    for (const Absence& dispute : status.history()->disputes) {
        times.push_back(dispute.until);
    }
    // Count only the recoveries from suspicion since the node's last restart. A restart is an
    // outage in which connections were refused.
    const auto& absences = status.history()->absences;
    const auto ended = std::find_if(absences.rbegin(), absences.rend(),
                                    [](const Absence& absence) { return absence.refused; });
    std::erase_if(times, [&](base::Instant time) {
        return time < from || (ended != absences.rend() && time <= ended->until);
    });
    std::sort(times.begin(), times.end());
    // Recoveries that are close together are one event, seen by different observers.
    std::vector<base::Instant> recoveries;
    for (const base::Instant time : times) {
        if (now < time + kFlapWindow &&
            (recoveries.empty() || time > recoveries.back() + kRecoveryMergeWindow)) {
            recoveries.push_back(time);
        }
    }
    return recoveries;
}

std::int64_t countRecoveries(const MemberStatus& status, base::Instant now, base::Instant from) {
    return std::ssize(listRecoveries(status, now, from));
}

base::Instant findLastRecovery(const MemberStatus& status) {
    base::Instant last{};
    if (!status.history()->refutations.empty()) {
        last = status.history()->refutations.back();
    }
    if (!status.history()->disputes.empty()) {
        last = std::max(last, status.history()->disputes.back().until);
    }
    return last;
}

bool isFlapping(const MemberStatus& status, base::Instant now) {
    // A node that is down or in an unknown state is not reported as flapping.
    if (status.isVisitor() || status.history()->currentAbsence ||
        status.verdict() == Verdict::Unknown) {
        return false;
    }
    return now < findLastRecovery(status) + kFlapExpiry &&
           countRecoveries(status, now) >= kFlapThreshold;
}

}  // namespace swimscope::diagnosis
