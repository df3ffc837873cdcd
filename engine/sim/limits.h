#pragma once

#include <cstddef>
#include <cstdint>

#include "engine/base/time.h"

/// Limits and timing constants of the simulator.
namespace swimscope::sim {

/// Maximum number of hosts in a cluster.
inline constexpr std::size_t kMaxHosts = 200'000;
/// Size of a host's UDP receive buffer in bytes. Packets that do not fit are dropped.
inline constexpr std::size_t kSocketBuffer = 4u << 20;
/// MTU of every host's interface in bytes. Larger writes are sent as several packets of this size.
inline constexpr std::size_t kInterfaceMtu = 1500;
/// Size of the IPv4 and transport headers of a packet in bytes.
inline constexpr std::size_t kUdpHeaderBytes = 28;
inline constexpr std::size_t kTcpHeaderBytes = 40;
/// Maximum payload of one TCP packet in bytes.
inline constexpr std::size_t kMss = kInterfaceMtu - kTcpHeaderBytes;
/// Longest time that a packet waits at a rate-limited link. Further packets are dropped.
inline constexpr base::Duration kMaxQueueDelay = std::chrono::milliseconds(400);
/// Initial TCP retransmission timeout. It doubles with each retry.
inline constexpr base::Duration kFirstRetry = std::chrono::milliseconds(200);
/// Number of retransmissions of a segment before the connection times out (about 100 s).
inline constexpr std::uint32_t kMaxTries = 9;
/// Initial delay before a connection attempt is retried. It doubles with each retry.
inline constexpr base::Duration kFirstRedial = std::chrono::seconds(1);
/// Delay before a host retries a failed join.
inline constexpr base::Duration kJoinRetry = std::chrono::seconds(1);
/// Maximum size and line count of a script.
inline constexpr std::size_t kMaxScriptBytes = 1u << 20;

/// Maximum number of user actions, timeline branches (alternative histories created by acting after
/// a rewind) and timeline marks in a lab. Further ones are not stored.
inline constexpr std::size_t kMaxLabActions = 10'000;
inline constexpr std::size_t kMaxBranches = 500;
inline constexpr std::size_t kMaxMarks = 20'000;
/// Number of recently sent messages, and of recently lost ones, stored for display.
inline constexpr std::size_t kMaxRecentMessages = 400;
/// Maximum number of suspect, dead and left entries tracked across all member lists of a run.
/// Entries beyond the limit are not tracked, but their events are still emitted.
inline constexpr std::size_t kMaxTrackedStates = 2'000'000;
/// Maximum number of points in a run's statistics curve (see RunCurve), and maximum number of
/// killed nodes whose detection is tracked.
inline constexpr std::size_t kMaxCurvePoints = 600;
inline constexpr std::size_t kMaxTrackedKills = 200;
/// Initial interval between curve points. It doubles when there are too many points.
inline constexpr base::Duration kCurveInterval = std::chrono::milliseconds(100);
/// Maximum number of samples shown in an update's dissemination curve.
inline constexpr std::size_t kMaxCoverageSamples = 600;
/// Safety margin, in gossip intervals, for how long the lab follows the spread of an update. The
/// total time is (2 * retransmit limit + this value) gossip intervals, clamped to the limits below.
inline constexpr std::uint32_t kExtraTrackedIntervals = 20;
inline constexpr base::Duration kMinTrackingTime = std::chrono::seconds(5);
inline constexpr base::Duration kMaxTrackingTime = std::chrono::seconds(60);
/// Interval at which the running nodes that have received an update are counted. Events trigger
/// additional counts.
inline constexpr base::Duration kCoverageInterval = std::chrono::milliseconds(20);
/// Maximum number of messages, and of reported or actual state changes, in a trace. Half of the
/// message limit is reserved for messages about the traced host.
inline constexpr std::size_t kMaxTraceMessages = 20'000;
inline constexpr std::size_t kMaxTraceChanges = 200'000;
/// A message trace covers a time window. Recording starts this long before the window, to capture
/// messages that are already in flight when it begins.
inline constexpr base::Duration kTraceLead = std::chrono::milliseconds(500);
/// Limits on the recent protocol events (probe results, suspicions and so on) that are stored so
/// that the lab can explain them to the user. The first is the approximate total across all nodes,
/// and the second is the maximum per node.
inline constexpr std::size_t kMaxDecisions = 20'000;
inline constexpr std::size_t kMaxDecisionsPerNode = 100;
/// Maximum size of a saved run.
inline constexpr std::size_t kMaxRunBytes = 4u << 20;

}  // namespace swimscope::sim
