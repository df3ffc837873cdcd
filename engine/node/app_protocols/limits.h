#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>

/// Resource limits that apply to peer input and local requests in the application layer.
namespace swimscope::app_protocols {

/// Number of message IDs stored for deduplication. The oldest are evicted first.
inline constexpr std::size_t kMaxSeenIds = 4096;
/// Maximum length of the ID in a Swimscope user message. Swimscope never generates a longer ID, so
/// a message with one is not deduplicated.
inline constexpr std::size_t kMaxIdBytes = 64;
/// Maximum length of peer-supplied names and content types in events. Longer text is truncated.
inline constexpr std::size_t kMaxDisplayedText = 255;
/// Maximum size of a received Serf user event. Serf itself limits name and payload to 9 KiB.
inline constexpr std::size_t kMaxUserEventBytes = 10 * 1024;
/// Upper bound on the size of a received Swimscope broadcast that is rebroadcast: the largest UDP
/// payload. The effective limit is usually lower, because the local node also applies its size
/// limit for outgoing broadcasts.
inline constexpr std::size_t kMaxRebroadcastBytes = 65507;
/// Maximum size of a Serf message that is rebroadcast. It equals Serf's limit for queries and
/// responses. A message of this size fits in one packet, even with a label and encryption.
inline constexpr std::size_t kMaxSerfRebroadcastBytes = 1024;

/// Maximum length of a node name in a Serf state or intent. Member lists have the same limit.
inline constexpr std::size_t kMaxSerfNameBytes = 1024;

inline constexpr std::size_t kMaxTags = 256;
/// memberlist's limit for node metadata.
inline constexpr std::size_t kMaxMetaBytes = 512;

/// Number of slots in Serf's event and query ring buffers (protocol.md 8.3).
inline constexpr std::uint64_t kSeenSlots = 512;
/// Maximum number of distinct events stored per Lamport time. Further events are dropped.
inline constexpr std::size_t kMaxSeenPerSlot = 64;
/// Maximum total size of one ring buffer. Further messages are dropped until slots are reused.
inline constexpr std::size_t kMaxSeenBytes = 16u << 20;
/// Maximum length of each of the three Serf broadcast queues.
inline constexpr std::size_t kMaxQueuedRebroadcasts = 4096;
/// Maximum numbers of tracked members and of buffered intents for unknown nodes.
inline constexpr std::size_t kMaxSerfMembers = 200'000;
inline constexpr std::size_t kMaxRecentIntents = 4096;
/// Maximum number of members to which the local node sends its Serf leave intent directly, so that
/// the intent arrives before their next push/pull. The rest receive it by gossip.
inline constexpr std::size_t kMaxDirectLeaveIntents = 512;
/// Number of members that also receive the leave intent over TCP, so that it spreads even if
/// outbound UDP is blocked.
inline constexpr std::size_t kTcpLeaveIntents = 3;
/// Maximum number of left members included in one push/pull state.
inline constexpr std::size_t kMaxLeftMembersSent = 4096;
/// Maximum numbers of filters in a query and of names in a node filter.
inline constexpr std::size_t kMaxFilters = 64;
inline constexpr std::size_t kMaxFilterNames = 10'000;

/// Maximum number of the local node's queries that wait for responses.
inline constexpr std::size_t kMaxOpenQueries = 64;
/// Maximum number of nodes per query whose replies are accepted although they were not expected.
inline constexpr std::size_t kMaxUnexpectedResponders = 256;
inline constexpr std::chrono::seconds kMaxQueryTimeout{300};

/// Maximum size of a sent user event. An agent's configured limit, 512 bytes by default, applies
/// only to its own events, so the bound is what every agent can relay in one packet.
inline constexpr std::size_t kUserEventLimit = kMaxSerfRebroadcastBytes;
/// Maximum number of members that relay a response, and of those from which they are chosen.
inline constexpr std::size_t kMaxResponseRelays = 8;
inline constexpr std::size_t kMaxRelayCandidates = 64;
/// Serf's own size limits in bytes (protocol.md 8.2).
inline constexpr std::size_t kQueryLimit = 1024;
inline constexpr std::size_t kQueryResponseLimit = 1024;

}  // namespace swimscope::app_protocols
