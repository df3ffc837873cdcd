#include "engine/apps/incoming.h"

#include <algorithm>

#include "engine/apps/envelope/envelope.h"
#include "engine/apps/limits.h"
#include "engine/apps/message_kind.h"

namespace swimscope::apps {

void handleUserMessage(const swim::MessageReceived& received, SeenIds& seen, AppOutput& out) {
    AppMessage message;
    message.from = received.from;
    message.via = received.via;
    auto envelope = apps::decodeEnvelope(received.bytes);
    if (!envelope) {
        if (!containsKeys(received.bytes)) {
            message.bytes = received.bytes;
        }
        message.kind = describeRawMessage(received.bytes);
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

}  // namespace swimscope::apps
