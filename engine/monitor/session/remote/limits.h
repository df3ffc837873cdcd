#pragma once

#include <chrono>
#include <cstddef>

#include "engine/common/base/time.h"

/// Size limits and timing constants of the stream protocol. remote.md lists them.
namespace swimscope::session::remote {

/// Maximum size of one message. It allows for a reliable user message of the maximum size.
inline constexpr std::size_t kMaxMessageBytes = std::size_t{64} << 20;
/// Maximum size of a message without its payload, entries or history.
inline constexpr std::size_t kMaxStructuredBytes = std::size_t{4} << 20;
/// Maximum size of a message to a service, which accepts only short requests.
inline constexpr std::size_t kMaxServiceRequestBytes = 16'384;
/// Maximum decoded size of one block of entries, and the CPU time that applying the block may take.
inline constexpr std::size_t kMaxBlockExpansion = std::size_t{320} << 20;
inline constexpr base::Duration kMaxBlockCpuTime = std::chrono::seconds(5);
/// Maximum size of the member views that a client retains. It exceeds the budget of a poller.
inline constexpr std::size_t kMaxRetainedViewBytes = std::size_t{1} << 30;
/// Maximum amount of text before the greeting, such as the output of a login script.
inline constexpr std::size_t kMaxPreambleBytes = 65'536;
/// A connection is closed if this much output is waiting for the peer.
inline constexpr std::size_t kMaxPendingOutputBytes = std::size_t{128} << 20;
/// Captured packets are dropped while this much output is waiting, so that they cannot delay the
/// results for long.
inline constexpr std::size_t kMaxPendingCaptureBytes = std::size_t{256} << 10;
/// Maximum size of the executable to upload.
inline constexpr std::size_t kMaxUploadBytes = std::size_t{120} << 20;
/// Size of one part of a service's history, and the maximum total size.
inline constexpr std::size_t kHistoryChunkBytes = std::size_t{1} << 20;
inline constexpr std::size_t kMaxHistoryBytes = std::size_t{2} << 30;
/// Maximum number of sessions that are attached to one service.
inline constexpr std::size_t kMaxAttachedSessions = 16;
/// Number of bytes of a command's most recent error output that are kept for an error message.
inline constexpr std::size_t kErrorTailBytes = 600;
/// Maximum size of the output of one kubectl call.
inline constexpr std::size_t kMaxKubectlOutputBytes = std::size_t{128} << 20;
/// Maximum nesting of the JSON that kubectl prints.
inline constexpr std::size_t kMaxKubeObjectDepth = 128;

/// Time for one kubectl call. It allows for a login through a credential plugin.
inline constexpr base::Duration kKubectlTimeout = std::chrono::seconds(45);
/// Intervals at which the pods are listed: normally, and while a debug container starts.
inline constexpr base::Duration kPodRefreshInterval = std::chrono::seconds(10);
inline constexpr base::Duration kContainerStartInterval = std::chrono::seconds(1);
/// Time after which a running pod is expected to be a member.
inline constexpr std::chrono::seconds kPodJoinTime{60};

/// Interval at which entries are sent. Batching saves most of the transport's overhead.
inline constexpr base::Duration kBatchInterval = std::chrono::milliseconds(100);
/// Each side sends a message at least this often.
inline constexpr base::Duration kHeartbeatInterval = std::chrono::seconds(2);
/// Time without input after which a connection counts as broken. The server waits longer, because
/// it then leaves the cluster.
inline constexpr base::Duration kClientTimeout = std::chrono::seconds(8);
inline constexpr base::Duration kServerTimeout = std::chrono::seconds(30);
/// A connection also counts as broken once the engine's entries are this far behind. An idle engine
/// produces an entry every kHealthyInterval.
inline constexpr base::Duration kMaxResultLag = std::chrono::seconds(15);
/// Time for a command to start the remote engine. The first attempt allows for a password prompt.
inline constexpr base::Duration kFirstStartTimeout = std::chrono::minutes(2);
inline constexpr base::Duration kRestartTimeout = std::chrono::seconds(30);
inline constexpr base::Duration kUploadTimeout = std::chrono::minutes(10);
/// Delay before a reconnection. It doubles until a connection has completed a poll round.
inline constexpr base::Duration kMinReconnectDelay = std::chrono::seconds(1);
inline constexpr base::Duration kMaxReconnectDelay = std::chrono::seconds(30);
/// Maximum lead of the remote clock over this host's clock. It keeps future times out of the
/// history.
inline constexpr base::Duration kMaxClockLead = std::chrono::minutes(1);
/// If the keyframe of a service appears to be older, the clocks of the two hosts differ.
inline constexpr base::Duration kMaxKeyframeDelay = std::chrono::seconds(3);

}  // namespace swimscope::session::remote
