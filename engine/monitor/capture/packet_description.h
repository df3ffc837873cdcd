#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/monitor/capture/packet.h"
#include "engine/monitor/capture/packet_kind.h"
#include "engine/payload/schema.h"

/// The text of a packet for the GUI and the CLI. Messages and their fields have memberlist's names.
/// The functions accept the packets of an untrusted remote engine, and are thread-safe.
namespace swimscope::capture {

/// Identifies one exchange of a ping or an indirect ping and its ack or nack.
struct ProbeId {
    std::uint32_t seqNo = 0;
    /// As in Packet. For the session's own traffic, the peer's port is 0, because an ack can go to
    /// another port than the ping came from.
    base::Endpoint prober{};
    base::Endpoint responder{};

    bool operator==(const ProbeId&) const = default;
};

struct PacketSummary {
    /// Such as "ping 812 + suspect db-1 + user (24 B)".
    base::Phrase text;
    /// The distinct types of the messages, each one of listMessageTypes().
    std::vector<std::string_view> types;
    /// The names of the nodes in those messages, except in a push/pull.
    std::vector<std::string> nodes;
    /// Set if the packet has a ping, an indirect ping, an ack or a nack.
    std::optional<ProbeId> probe;
    /// True if `probe` is from an ack or a nack.
    bool isReply = false;
    PacketKind kind = PacketKind::Unknown;
};
/// With `previewsPayloads`, the text has the start of each user message. That decodes up to eight
/// payloads, so request it only for display.
PacketSummary summarize(const Packet& packet, bool previewsPayloads = false,
                        const payload::SchemaRef& schema = {});
/// Returns "ping", "ack" and so on, and "rejected".
std::vector<std::string_view> listMessageTypes();

/// Returns the payloads of the user messages that are not withheld. They point into `packet`.
std::vector<base::BytesView> listUserPayloads(const Packet& packet);

/// Returns true if `matches` accepts a user message, an ack payload, metadata, application state or
/// the name of a push/pull entry.
bool hasContent(const Packet& packet, const std::function<bool(base::BytesView)>& matches);

struct ByteRange {
    std::size_t offset = 0;
    std::size_t size = 0;
};

/// An item in the tree of a packet.
struct Field {
    base::Phrase name;
    base::Phrase value{};
    /// Set for a part and for a payload. Any other field lies within the bytes of its parent.
    std::optional<base::Bytes> bytes{};
    /// The full size in bytes, which can exceed that of `bytes`.
    std::uint64_t size = 0;
    bool isWithheld = false;
    bool isError = false;
    std::vector<Field> children{};
    /// The position in the `bytes` of the nearest ancestor that has them. Unset if it is unknown,
    /// or if the field has its own `bytes`.
    std::optional<ByteRange> range{};
};
/// Returns the layers, messages and fields. `productId` selects the schema of user messages.
Field describe(const Packet& packet, std::string_view productId = {},
               const payload::SchemaRef& schema = {});

}  // namespace swimscope::capture
