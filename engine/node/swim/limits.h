#pragma once

#include <cstddef>

#include "engine/common/base/time.h"

/// Resource limits that the swim layer enforces on peers and on the application.
namespace swimscope::swim {

/// Maximum number of members. Alive messages for further nodes are rejected.
inline constexpr std::size_t kMaxMembers = 200'000;
/// Maximum length of a node name received from a peer. The local name is limited to 255 bytes.
inline constexpr std::size_t kMaxNameBytes = 1024;
/// Maximum size of a peer's metadata. memberlist limits the local node's metadata to 512 bytes but
/// does not check the metadata of peers (protocol.md 4.3).
inline constexpr std::size_t kMaxPeerMetaBytes = 4096;
/// Maximum size of the table when encoded as push/pull entries. Updates that would exceed it are
/// rejected.
inline constexpr std::size_t kMaxTableBytes = 128u << 20;
/// Maximum total size of queued broadcasts. The most transmitted and oldest are evicted first.
inline constexpr std::size_t kMaxQueuedBytes = 64u << 20;
/// Maximum length of a rejection reason, which may quote text from a peer.
inline constexpr std::size_t kMaxReasonBytes = 400;
/// Maximum number of queued broadcasts. The most transmitted and oldest are evicted first.
inline constexpr std::size_t kMaxQueuedBroadcasts = 400'000;
/// Maximum number of inbound streams. Further streams are closed immediately.
inline constexpr std::size_t kMaxInboundStreams = 512;
/// Maximum number of concurrent inbound push/pulls. Further ones are closed without a response.
/// Matches memberlist, which increments its counter first and rejects at 128 (protocol.md 2.4).
inline constexpr std::size_t kMaxInboundPushPulls = 127;
/// When kMaxInboundPushPulls is reached, a push/pull that has been idle for this long is closed to
/// make room for a new one.
inline constexpr base::Duration kPushPullStallTime = std::chrono::seconds(1);
/// Maximum bytes buffered across all incomplete inbound streams and deferred messages. The
/// incomplete stream that exceeds it is closed.
inline constexpr std::size_t kMaxInboundBytes = 256u << 20;
/// Compressed size of the deferred messages at which Node::canAcceptStream() returns false.
inline constexpr std::size_t kMaxDeferredBytes = 128u << 20;
/// Maximum number of indirect pings relayed concurrently. Further requests are dropped.
inline constexpr std::size_t kMaxRelays = 4096;
/// Maximum number of confirmations stored per suspicion. Confirmations beyond the expected number
/// (`k` in Lifeguard) do not affect the timeout.
inline constexpr std::size_t kMaxConfirmations = 64;
/// Maximum number of seeds per join, and of addresses tried per seed.
inline constexpr std::size_t kMaxSeeds = 1024;
inline constexpr std::size_t kMaxAddressesPerSeed = 64;
/// Command timeouts are clamped to this value to prevent time overflow.
inline constexpr base::Duration kMaxCommandTimeout = std::chrono::years(10);
/// Upper bound for Options::gossipNodes and Options::indirectChecks.
inline constexpr std::size_t kMaxFanOut = 64;
/// Number of peers that are notified of a leave by an immediate push/pull. When UDP is blocked,
/// other updates are announced in the same way. This is an extension to memberlist.
inline constexpr std::size_t kAnnouncementPushPulls = 3;
/// Maximum UDP payload over IPv4.
inline constexpr std::size_t kMaxUdpPayload = 65507;

}  // namespace swimscope::swim
