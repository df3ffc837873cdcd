#pragma once

#include <chrono>

#include "engine/common/base/time.h"

namespace swimscope::products {

/// Lag of a ring copy that is reported: half of the default heartbeat timeout.
inline constexpr base::Duration kMinRingLag = std::chrono::seconds(30);
/// Heartbeat age at which dskit stops using an instance (default of `ring.heartbeat-timeout`).
inline constexpr base::Duration kRingHeartbeatTimeout = std::chrono::seconds(60);
/// Heartbeat age that suffices if gossip does not list the instance's node as live either: twice
/// Mimir's default heartbeat period, which is the longest among the dskit products.
inline constexpr base::Duration kRingOrphanTimeout = std::chrono::seconds(30);
/// Number of observed heartbeat periods without a heartbeat after which heartbeats have stopped.
inline constexpr int kMissedHeartbeats = 2;
/// Time for a heartbeat to spread by gossip and to be polled.
inline constexpr base::Duration kHeartbeatSlack = std::chrono::seconds(2);
/// Time for a new ring instance to reach every node: 100 of dskit's gossip intervals of 200 ms.
inline constexpr base::Duration kRingPropagationTime = std::chrono::seconds(20);
/// Time for which an old heartbeat is watched for progress. If no instance advances in this time,
/// heartbeats are disabled or slower than any default.
inline constexpr base::Duration kHeartbeatWatchTime = std::chrono::seconds(20);
/// Time in LEAVING, JOINING or PENDING after which an instance counts as stuck. A flush or a WAL
/// replay usually takes less.
inline constexpr base::Duration kRingTransitionTimeout = std::chrono::minutes(2);
/// Minimum clock offset that is reported: half of the heartbeat timeout, and well above the error
/// of the estimate, which is one heartbeat period.
inline constexpr base::Duration kMinClockSkew = std::chrono::seconds(30);

}  // namespace swimscope::products
