#pragma once

#include <cstdint>

#include "engine/diagnosis/member_status.h"

namespace swimscope::diagnosis {

/// Returns how often the member recently recovered from being reported down by peers, although it
/// kept responding to polls. Recoveries before `from` are not counted.
std::int64_t countRecoveries(const MemberStatus& status, base::Instant now,
                             base::Instant from = base::Instant::min());
/// Returns true if the member has recently recovered too often for chance.
bool isFlapping(const MemberStatus& status, base::Instant now);

}  // namespace swimscope::diagnosis
