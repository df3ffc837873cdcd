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

/// Fewest nodes among which a setting can have a majority, and the share that forms one. Both are
/// chosen so that one node differs from at least two others.
inline constexpr std::size_t kMinSettingGroup = 3;
inline constexpr double kSettingMajority = 2.0 / 3;
/// Upper bounds of the probe timeouts of the local and LAN profiles. memberlist's defaults are 200
/// ms, 500 ms and 3 s (protocol.md 5.1), and a measurement includes the nack's transit time.
inline constexpr base::Duration kMaxLocalProbeTimeout = std::chrono::milliseconds(400);
inline constexpr base::Duration kMaxLanProbeTimeout = std::chrono::milliseconds(1800);
/// Nacks needed to estimate a probe timeout. A single nack may have been delayed.
inline constexpr std::size_t kMinTimeoutSamples = 2;
/// Fewest and most probe counts that estimate a probe rate. One count is unreliable, because a node
/// also sends pings for its peers (protocol.md 5.3).
inline constexpr std::size_t kMinRateSamples = 3;
inline constexpr std::size_t kMaxRateSamples = 24;
/// A probe rate below this share of the median is low. A doubled probe interval gives 0.5.
inline constexpr double kLowProbeRateRatio = 0.6;
/// Probes that a typical node must have sent during a measurement, to bound the rounding error.
inline constexpr double kMinExpectedProbes = 12;
/// Highest plausible probes per second: memberlist's fastest default plus a margin. A higher median
/// includes indirect pings.
inline constexpr double kMaxProbeRate = 1.15;
/// Time after a fault until probe rates are normal again. The worst Lifeguard score needs 36 probe
/// intervals to decay (protocol.md 5.2).
inline constexpr base::Duration kLifeguardRecoveryTime = std::chrono::seconds(45);
/// Time for which a timing finding outlasts its evidence, which fluctuates between samples.
inline constexpr base::Duration kTimingHoldTime = std::chrono::seconds(30);

// Applications

// Coverage

/// Time after the first response for which the UDP and link checks are pending, unless they finish
/// earlier. It leaves a one-shot `status` time to report within its limit of 15 seconds.
inline constexpr base::Duration kCheckDuration = std::chrono::seconds(10);

// Finding history

}  // namespace swimscope::diagnosis
