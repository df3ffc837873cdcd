#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "engine/common/base/bytes.h"

/// Structs for the Serf message types (protocol.md 8.2).
namespace swimscope::app_protocols {

/// First byte of a Serf message.
enum class SerfType : std::uint8_t {
    Leave = 0,
    Join = 1,
    PushPull = 2,
    UserEvent = 3,
    Query = 4,
    QueryResponse = 5,
    ConflictResponse = 6,
    KeyRequest = 7,
    KeyResponse = 8,
    Relay = 9,
};
/// Returns a display name such as "leave intent" or "user event", or "unknown" for an invalid type.
const char* serfTypeName(std::uint8_t type);
/// Returns true if `message` starts with the type byte `type`.
inline bool hasSerfType(base::BytesView message, SerfType type) {
    return !message.empty() && message.front() == static_cast<std::uint8_t>(type);
}

/// Query flags. In a response, kSerfFlagAck marks an acknowledgment.
inline constexpr std::uint32_t kSerfFlagAck = 1;
inline constexpr std::uint32_t kSerfFlagNoBroadcast = 2;

struct SerfJoin {
    std::uint64_t ltime = 0;
    std::string node;
};

struct SerfLeave {
    std::uint64_t ltime = 0;
    std::string node;
    bool prune = false;
};

struct SerfUserEvent {
    std::uint64_t ltime = 0;
    std::string name;
    base::Bytes payload;
    bool coalesce = false;
};

struct SerfQuery {
    std::uint64_t ltime = 0;
    std::uint32_t id = 0;
    /// Address to which responses are sent.
    base::Bytes addr;
    std::uint16_t port = 0;
    std::string sourceNode;
    std::vector<base::Bytes> filters;
    std::uint32_t flags = 0;
    std::uint8_t relayFactor = 0;
    std::int64_t timeoutNs = 0;
    std::string name;
    base::Bytes payload;
};

struct SerfQueryResponse {
    std::uint64_t ltime = 0;
    std::uint32_t id = 0;
    std::string from;
    std::uint32_t flags = 0;
    base::Bytes payload;
};

/// A request to forward a message unchanged to `destAddr`.
struct SerfRelay {
    base::Bytes destAddr;
    std::uint16_t destPort = 0;
    std::string zone;
    std::string destName;
    /// The message to forward, including its type byte.
    base::Bytes inner;
};

struct SerfKeyRequest {
    /// Raw key bytes, empty for list-keys. Must never be displayed.
    base::Bytes key;
};

struct SerfKeyResponse {
    bool result = false;
    std::string message;
    /// Base64-encoded keys, set only in a list-keys response. Must never be displayed.
    std::vector<std::string> keys;
    std::string primaryKey;
};

struct SerfSlotEvent {
    std::string name;
    base::Bytes payload;
};
struct SerfEventSlot {
    std::uint64_t ltime = 0;
    std::vector<SerfSlotEvent> events;
};

/// User state of a memberlist push/pull.
struct SerfPushPull {
    std::uint64_t ltime = 0;
    std::map<std::string, std::uint64_t> statusLTimes;
    std::vector<std::string> leftMembers;
    std::uint64_t eventLTime = 0;
    /// The sender's user event ring buffer. Most slots are empty.
    std::vector<std::optional<SerfEventSlot>> events;
    std::uint64_t queryLTime = 0;
};

}  // namespace swimscope::app_protocols
