#pragma once

#include <chrono>

#include "engine/monitor/diagnosis/status/member_status.h"

namespace swimscope::diagnosis {

/// Returns true if the node was seen to leave gracefully, so recently that it may be restarting.
inline bool isRestartExpected(const MemberStatus& status, base::Instant now) {
    // Covers the drain time after the leave, the start of the process and a poll round.
    constexpr base::Duration kGracefulRestartTime = std::chrono::seconds(30);
    const bool hasLeftGracefully = status.verdict() == Verdict::Left && !status.history()->failedAt;
    return hasLeftGracefully && !status.isStartTimeEstimated() &&
           now < status.verdictSince() + kGracefulRestartTime;
}

}  // namespace swimscope::diagnosis
