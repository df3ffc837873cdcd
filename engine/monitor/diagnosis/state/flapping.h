#pragma once

#include <cstdint>

#include "engine/monitor/diagnosis/status/member_status.h"

namespace swimscope::diagnosis {

/// Returns when the member recently recovered from being reported down by peers, although it
/// kept responding to polls. Recoveries before `from` are omitted.
std::vector<base::Instant> listRecoveries(const MemberStatus& status, base::Instant now,
                                          base::Instant from);
std::int64_t countRecoveries(const MemberStatus& status, base::Instant now,
                             base::Instant from = base::Instant::min());
/// Returns true if the member has recently recovered too often for chance.
bool isFlapping(const MemberStatus& status, base::Instant now);
/// Returns the time of the member's latest recovery, or the zero instant if there was none.
base::Instant findLastRecovery(const MemberStatus& status);

}  // namespace swimscope::diagnosis
