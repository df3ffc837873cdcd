#include "engine/sim/frame/lab_suspicion.h"

#include <algorithm>

#include "engine/swim/membership/suspicion.h"

namespace swimscope::sim {

base::Instant computeSuspicionDeadline(const LabSuspicion& suspicion, std::uint32_t confirmations,
                                       base::Instant now) {
    if (confirmations <= suspicion.confirmations) {
        return suspicion.deadline;
    }
    const std::uint32_t counted = std::min(confirmations, suspicion.expectedConfirmations);
    const base::Duration left = swim::remainingSuspicionTime(
        counted, std::max(1u, suspicion.expectedConfirmations), now - suspicion.since,
        suspicion.minTimeout, suspicion.maxTimeout);
    return now + std::max(left, base::Duration{});
}

}  // namespace swimscope::sim
