#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>

#include "engine/base/time.h"

/// The thresholds of the diagnosis. Each comment gives the meaning of a value and its source.
/// Limits on memory are in limits.h.
namespace swimscope::diagnosis {

// Polls and member views

// The path between this host and a node

// Connectivity between nodes

/// Nodes that are marked dead within this window may have a common cause. It covers the longest
/// suspicion timeout of memberlist's LAN profile in a cluster of 100 nodes.
inline constexpr base::Duration kJointFailureWindow = std::chrono::seconds(60);

// Life cycle

// Names and addresses

// Configuration and endpoint checks

// Applications

// Coverage

/// Time after the first response for which the UDP and link checks are pending, unless they finish
/// earlier. It leaves a one-shot `status` time to report within its limit of 15 seconds.
inline constexpr base::Duration kCheckDuration = std::chrono::seconds(10);

// Finding history

}  // namespace swimscope::diagnosis
