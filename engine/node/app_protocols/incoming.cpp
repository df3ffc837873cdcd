#include "engine/node/app_protocols/incoming.h"

#include <algorithm>

#include "engine/node/app_protocols/envelope/envelope.h"
#include "engine/node/app_protocols/limits.h"
#include "engine/node/app_protocols/message_kind.h"
#include "engine/node/app_protocols/serf/serf_codec.h"
#include "engine/payload/gossip_keys.h"

namespace swimscope::app_protocols {

void handleUserMessage(const swim::MessageReceived& received, SeenIds& seen, AppOutput& out) {
    AppMessage message;
    message.from = received.from;
    message.via = received.via;
    auto envelope = app_protocols::decodeEnvelope(received.bytes);
    if (!envelope) {
        if (payload::containsKeys(received.bytes)) {
            message.kind = "gossip keys (redacted)";
            message.omitted = received.bytes.size();
        } else {
            message.kind = base::isPrintableUtf8(received.bytes) ? "text" : "bytes";
            message.bytes = received.bytes;
        }
        out.events.emplace_back(std::move(message));
        return;
    }
    const bool identified = !envelope->id.empty() && envelope->id.size() <= kMaxIdBytes;
    if (identified && !seen.insert(envelope->id)) {
        return;
    }
    if (identified && envelope->rebroadcast && received.bytes.size() <= kMaxRebroadcastBytes) {
        out.commands.emplace_back(swim::Broadcast{received.bytes});
    }
    message.hasEnvelope = true;
    message.id = base::toHex(
        base::BytesView(envelope->id).first(std::min(envelope->id.size(), kMaxIdBytes)));
    message.sender = base::truncateText(envelope->sender, kMaxDisplayedText);
    message.sentAt = envelope->sentAt;
    message.kind = describeContentType(envelope->contentType);
    message.contentType = base::truncateText(envelope->contentType, kMaxDisplayedText);
    message.bytes = std::move(envelope->bytes);
    out.events.emplace_back(std::move(message));
}

std::optional<AppEvent> decodeSampledBroadcast(const base::Endpoint& from, base::BytesView bytes,
                                               bool isSerf) {
    if (isSerf && looksLikeSerfMessage(bytes)) {
        auto event = decodeSerfUserEvent(bytes.subspan(1));
        if (bytes[0] != static_cast<std::uint8_t>(SerfType::UserEvent) || !event) {
            return std::nullopt;
        }
        UserEvent sample{std::move(event->name), std::move(event->payload), event->ltime,
                         event->coalesce};
        sample.isSample = true;
        return sample;
    }
    SeenIds none;
    AppOutput out;
    handleUserMessage({from, swim::MessageTransport::Packet, base::toBytes(bytes)}, none, out);
    std::get<AppMessage>(out.events.front()).isSample = true;
    return std::move(out.events.front());
}

}  // namespace swimscope::app_protocols
