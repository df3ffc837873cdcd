#include "engine/node/swim/reliable_message.h"

#include <utility>

#include "engine/node/wire/stream_codec.h"

namespace swimscope::swim {

ReliableMessage::ReliableMessage(const base::Bytes& payload)
    : m_encoded(std::make_shared<const base::Bytes>(wire::encodeUserStream(payload))),
      m_size(payload.size()) {}

ReliableMessage ReliableMessage::compress(base::BytesView payload) {
    base::Bytes plain = wire::encodeUserStream(payload);
    base::Bytes compressed = wire::compressStream(plain);
    // LZW expands random data by a third, which could exceed the peer's limit for encrypted data.
    base::Bytes& shorter = compressed.size() < plain.size() ? compressed : plain;
    ReliableMessage message;
    message.m_encoded = std::make_shared<const base::Bytes>(std::move(shorter));
    message.m_size = payload.size();
    message.m_isFinal = true;
    return message;
}

base::Bytes ReliableMessage::encode(bool isCompressionEnabled) const {
    return isCompressionEnabled && !m_isFinal ? wire::compressStream(*m_encoded) : *m_encoded;
}

}  // namespace swimscope::swim
