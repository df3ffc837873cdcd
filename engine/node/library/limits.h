#pragma once

#include <chrono>
#include <cstddef>

#include "engine/common/base/time.h"

/// Queue limits, retry intervals and rate limits of the Cluster API.
namespace swimscope::library {

/// Count and total size at which a queue of messages is full. The limits apply separately to
/// broadcasts, outgoing TCP messages, and the three classes of received messages (see Inbox).
inline constexpr std::size_t kMaxQueuedMessages = 100'000;
inline constexpr std::size_t kMaxQueuedBytes = 64u << 20;
/// Maximum number of TCP messages in progress. Together with the inbound connections, it leaves a
/// process with 1,024 file descriptors room for its own files.
inline constexpr std::size_t kMaxSends = 256;
/// Parameters of the rules in SendQueue.
inline constexpr std::size_t kMaxSharedSends = 128;
inline constexpr std::size_t kInitialSendWindow = 4;
inline constexpr std::size_t kMaxSendWindow = 16;
inline constexpr base::Duration kSendStallTime = std::chrono::seconds(1);
inline constexpr int kSendTimeoutsWithoutSuccess = 3;
/// Maximum number of seed addresses that are dialed at a time.
inline constexpr std::size_t kMaxSeedDials = 64;
/// Maximum number of queued notices. Further notices are dropped.
inline constexpr std::size_t kMaxQueuedNotices = 1'000;
/// Above this many queued changes of the join state, only the latest is kept.
inline constexpr std::size_t kMaxQueuedJoinStates = 1'000;
/// Above this many queued membership changes, only the latest change of each member is kept.
inline constexpr std::size_t kMaxQueuedChanges = 100'000;
/// Maximum length of the name of a broadcast, which an application may take from a peer's message.
inline constexpr std::size_t kMaxBroadcastName = 255;
/// Maximum size of an ack payload. It leaves room for the longest label and encryption in a packet.
inline constexpr std::size_t kMaxAckPayload = 1024;
/// Upper bounds of the intervals in Config. The timeouts derived from them cannot overflow.
inline constexpr std::chrono::hours kMaxProbeInterval{1};
inline constexpr std::chrono::hours kMaxInterval = std::chrono::days(365);
/// Initial and maximum delay between attempts to join a seed. The delay doubles after each
/// failure.
inline constexpr base::Duration kSeedBackoffMin = std::chrono::seconds(1);
inline constexpr base::Duration kSeedBackoffMax = std::chrono::seconds(8);
/// Time for which a Channel collects changes before it reads the application's state.
inline constexpr std::chrono::milliseconds kStateRefreshDelay{100};
/// Time for which the destructor of Cluster waits for pending messages.
inline constexpr std::chrono::seconds kShutdownTimeout{10};
/// Interval at which dispatch() checks, after a leave, whether the last connection has ended.
inline constexpr std::chrono::milliseconds kLastMessagePollInterval{10};
/// Minimum interval between two notices about the same kind of peer problem.
inline constexpr base::Duration kWarningInterval = std::chrono::seconds(10);
/// Maximum number of UDP messages that are sent together. A probe can wait behind them.
inline constexpr std::size_t kMaxBatchedPackets = 32;

}  // namespace swimscope::library
