#include "engine/node/swim/stream/deferred_messages.h"

#include <utility>

#include "engine/common/base/check.h"
#include "engine/node/swim/limits.h"

namespace swimscope::swim {

void DeferredMessages::add(const Exchange& exchange) {
    const wire::StreamUnwrapper& layers = exchange.decoder().layers();
    const base::BytesView encoded = layers.keyIndex() ? layers.decrypted() : layers.afterLabel();
    m_entries.push_back(
        {exchange.id(), exchange.peer(), exchange.lastDataAt(), base::toBytes(encoded)});
    m_bytes += encoded.size();
}

MessageReceived DeferredMessages::takeOldest() {
    const Entry entry = std::move(m_entries.front());
    m_entries.pop_front();
    m_bytes -= entry.encoded.size();

    const wire::Security plaintext;
    wire::StreamDecoder decoder(plaintext, wire::StreamDecoder::Role::Acceptor);
    const auto progress = decoder.feed(entry.encoded);
    // The same bytes were decoded before add(), so this cannot fail.
    base::check(progress == wire::StreamDecoder::Progress::Done);
    return {entry.from, MessageTransport::Stream,
            base::toBytes(std::get<wire::UserMessage>(decoder.message()).bytes)};
}

bool DeferredMessages::isFull() const {
    return m_entries.size() >= kMaxInboundStreams || m_bytes >= kMaxDeferredBytes;
}

}  // namespace swimscope::swim
