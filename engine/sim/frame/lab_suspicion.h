#pragma once

#include <cstdint>

#include "engine/base/time.h"

namespace swimscope::sim {

/// The state of one node's suspicion timer for another node.
struct LabSuspicion {
    base::Instant since{};
    /// Time at which the suspect is declared dead unless it refutes.
    base::Instant deadline{};
    std::uint32_t confirmations = 0;
    /// Number of confirmations that reduce the timeout to its minimum.
    std::uint32_t expectedConfirmations = 0;
    /// `minTimeout` applies once all expected confirmations have arrived. `maxTimeout` applies
    /// without any confirmation.
    base::Duration minTimeout{};
    base::Duration maxTimeout{};
};

/// Returns the deadline that the suspicion would have with this many confirmations, if the last one
/// arrived at `now`.
base::Instant computeSuspicionDeadline(const LabSuspicion& suspicion, std::uint32_t confirmations,
                                       base::Instant now);

}  // namespace swimscope::sim
