#pragma once

#include <chrono>
#include <cstddef>

#include "engine/base/time.h"

/// Queue limits, retry intervals and rate limits of the Cluster API.
namespace swimscope::library {

/// Maximum count and total size of queued messages, which include remote states, acks and name
/// conflicts. Further ones are dropped and counted. The queue of broadcasts has the same limits.
inline constexpr std::size_t kMaxQueuedMessages = 100'000;
inline constexpr std::size_t kMaxQueuedBytes = 64u << 20;
/// Maximum number of queued notices. Further notices are dropped.
inline constexpr std::size_t kMaxQueuedNotices = 1'000;
/// Above this many queued membership changes, only the latest change of each member is kept.
inline constexpr std::size_t kMaxQueuedChanges = 100'000;
/// Maximum length of the name of a broadcast, which an application may take from a peer's message.
inline constexpr std::size_t kMaxBroadcastName = 255;
/// Maximum size of an ack payload. It leaves room for the longest label and encryption in a packet.
inline constexpr std::size_t kMaxAckPayload = 1024;
/// Upper bounds of the intervals in Config. The timeouts derived from them cannot overflow.
inline constexpr std::chrono::hours kMaxProbeInterval{1};
inline constexpr std::chrono::hours kMaxInterval = std::chrono::days(365);
/// Initial and maximum delay between attempts to join the seeds. The delay doubles after each
/// failure.
inline constexpr base::Duration kSeedBackoffMin = std::chrono::seconds(1);
inline constexpr base::Duration kSeedBackoffMax = std::chrono::seconds(8);
/// Minimum interval between two notices about the same kind of peer problem.
inline constexpr base::Duration kWarningInterval = std::chrono::seconds(10);

}  // namespace swimscope::library
