#include "engine/monitor/recording/timeline/leader_periods.h"

#include <algorithm>

#include "engine/common/base/address.h"
#include "engine/common/base/format.h"
#include "engine/monitor/diagnosis/input/raft_timing.h"

namespace swimscope::recording {

bool isProlongedUnknown(const LeaderInterval& interval) {
    return interval.leader.empty() && !interval.isOutage &&
           interval.time.length() >= diagnosis::kRaftSilenceTime;
}

base::Phrase formatLeaderLabel(const LeaderInterval& interval) {
    if (interval.isOutage) {
        return base::phrase("No leader");
    }
    if (interval.leader.empty()) {
        return base::phrase("Leader unknown");
    }
    return base::verbatim(base::printableName(interval.leader));
}

base::Phrase formatPolledDuration(const LeaderInterval& interval) {
    constexpr std::chrono::seconds kStep = diagnosis::kRaftQueryInterval;
    const auto steps = std::max<std::int64_t>((interval.time.length() + kStep / 2) / kStep, 1);
    return base::phrase("about {0}", base::formatDuration(steps * kStep));
}

}  // namespace swimscope::recording
