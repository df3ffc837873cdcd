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

// Finding history

}  // namespace swimscope::diagnosis
