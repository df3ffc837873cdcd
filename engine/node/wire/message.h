#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/node/wire/node_state.h"

namespace swimscope::wire {

/// The first byte of every message (protocol.md 1.1).
enum class MessageType : std::uint8_t {
    Ping = 0,
    IndirectPing = 1,
    Ack = 2,
    Suspect = 3,
    Alive = 4,
    Dead = 5,
    PushPull = 6,
    Compound = 7,
    User = 8,
    Compress = 9,
    Encrypt = 10,
    Nack = 11,
    HasCrc = 12,
    Err = 13,
    HasLabel = 244,
};

/// Returns memberlist's name for a message type, or "unknown".
const char* messageTypeName(std::uint8_t type);

// The following structs represent one message type each (protocol.md 1.2). Their strings and bytes
// are views. After decoding, they point into the packet. For encoding, they point into data that
// the caller owns.

struct Ping {
    std::uint32_t seqNo = 0;
    std::string_view node;
    base::BytesView sourceAddr;
    std::uint16_t sourcePort = 0;
    std::string_view sourceNode;
};

struct IndirectPing {
    std::uint32_t seqNo = 0;
    base::BytesView target;
    std::uint16_t port = 0;
    std::string_view node;
    bool nack = false;
    base::BytesView sourceAddr;
    std::uint16_t sourcePort = 0;
    std::string_view sourceNode;
};

struct Ack {
    std::uint32_t seqNo = 0;
    /// Nullopt is encoded as nil, which differs from an empty payload.
    std::optional<base::BytesView> payload;
};

struct Nack {
    std::uint32_t seqNo = 0;
};

struct Err {
    std::string_view error;
};

struct Suspect {
    std::uint32_t incarnation = 0;
    std::string_view node;
    std::string_view from;
};

struct Dead {
    std::uint32_t incarnation = 0;
    std::string_view node;
    /// Equals `node` for a graceful leave.
    std::string_view from;
};

struct Alive {
    std::uint32_t incarnation = 0;
    std::string_view node;
    base::BytesView addr;
    std::uint16_t port = 0;
    /// Empty metadata is encoded as nil. Peers treat nil and empty metadata as equivalent
    /// (protocol.md 1.3).
    base::BytesView meta;
    /// Normally six bytes (pMin, pMax, pCur, dMin, dMax, dCur), but a peer may send any length.
    base::BytesView vsn;
};

struct PushPullHeader {
    std::int64_t nodes = 0;
    std::int64_t userStateLen = 0;
    bool join = false;
};

struct PushNodeState {
    std::string_view name;
    base::BytesView addr;
    std::uint16_t port = 0;
    base::BytesView meta;
    std::uint32_t incarnation = 0;
    /// Raw wire value. See parseNodeState().
    std::int64_t state = 0;
    base::BytesView vsn;
};

struct UserMsgHeader {
    std::int64_t userMsgLen = 0;
};

struct Compress {
    std::uint8_t algo = 0;
    base::BytesView buf;
};

}  // namespace swimscope::wire
