#include "engine/node/swim/stream/exchange.h"

#include <utility>

namespace swimscope::swim {

Exchange::Exchange(Kind kind, io::ExchangeId id, const base::Endpoint& peer,
                   const wire::Security& security)
    : m_kind(kind),
      m_id(id),
      m_peer(peer),
      m_decoder(std::make_unique<wire::StreamDecoder>(
          security, kind == Kind::Inbound ? wire::StreamDecoder::Role::Acceptor
                                          : wire::StreamDecoder::Role::Dialer)) {}

Exchange Exchange::inbound(io::ExchangeId id, const base::Endpoint& from,
                           const wire::Security& security) {
    Exchange exchange(Kind::Inbound, id, from, security);
    exchange.m_opened = true;
    return exchange;
}

Exchange Exchange::pushPull(io::ExchangeId id, const base::Endpoint& to, std::uint64_t join,
                            const wire::Security& security) {
    Exchange exchange(Kind::PushPull, id, to, security);
    exchange.m_join = join;
    return exchange;
}

Exchange Exchange::tcpPing(io::ExchangeId id, const base::Endpoint& to, std::uint32_t seqNo,
                           base::Bytes request, const wire::Security& security) {
    Exchange exchange(Kind::TcpPing, id, to, security);
    exchange.m_seqNo = seqNo;
    exchange.m_request = std::move(request);
    return exchange;
}

Exchange Exchange::userMessage(io::ExchangeId id, const base::Endpoint& to, std::string node,
                               CommandId command, ReliableMessage message,
                               const wire::Security& security) {
    Exchange exchange(Kind::UserMessage, id, to, security);
    exchange.m_node = std::move(node);
    exchange.m_command = command;
    exchange.m_message = std::move(message);
    return exchange;
}

base::Phrase Exchange::describeFault() const {
    const std::string peer = m_peer.toString();
    switch (m_decoder->fault()) {
        case wire::StreamFault::Undecryptable:
            return base::phrase("key mismatch: {0} uses a gossip key that is not installed", peer);
        case wire::StreamFault::EncryptedWithoutKey:
            return base::phrase("{0} uses encryption, but no gossip key is configured", peer);
        case wire::StreamFault::NotEncrypted:
            return base::phrase("{0} does not use encryption, but a gossip key is configured",
                                peer);
        case wire::StreamFault::BadLabel:
            return base::phrase("{0} uses a different cluster label", peer);
        case wire::StreamFault::Truncated:
            if (m_decoder->bytesReceived() == 0) {
                return base::phrase(
                    "{0} closed the connection without a response (possibly a label mismatch or "
                    "not a memberlist port)",
                    peer);
            }
            return base::phrase("{0} closed the connection before the message was complete", peer);
        case wire::StreamFault::BadCompress:
        case wire::StreamFault::BadMessage:
        case wire::StreamFault::UnknownType:
        case wire::StreamFault::TooLarge:
            break;
    }
    return base::phrase("invalid message from {0}: {1}", peer, m_decoder->faultReason());
}

base::Phrase Exchange::describeConnectionError(const base::LocalizedText& reason) const {
    if (!m_opened) {
        return base::phrase("cannot connect to {0}: {1}", m_peer.toString(), reason);
    }
    return base::phrase("connection to {0} failed: {1}", m_peer.toString(), reason);
}

}  // namespace swimscope::swim
