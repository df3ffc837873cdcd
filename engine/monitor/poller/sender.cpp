#include "engine/monitor/poller/sender.h"

#include <iterator>
#include <span>
#include <utility>

#include "engine/node/wire/message_codec.h"
#include "engine/node/wire/packet_codec.h"
#include "engine/node/wire/stream_codec.h"

namespace swimscope::poller {

namespace {

/// A node with RequireNodeNames cannot reply to a probe without a source name, and discards the
/// broadcasts that it has attached to the reply. The probes have no source address, so the reply
/// goes to the packet's source, also through NAT.
constexpr std::string_view kSourceName = "swimscope";

wire::Ping makePing(std::uint32_t seqNo, std::string_view node) {
    wire::Ping ping;
    ping.seqNo = seqNo;
    ping.node = node;
    ping.sourceNode = kSourceName;
    return ping;
}

base::Bytes encodePing(std::uint32_t seqNo, std::string_view node) {
    return wire::encoded(makePing(seqNo, node));
}

/// Offset of the random field in the ClientHello.
constexpr std::size_t kTlsRandom = 11;
/// TLS 1.2 ClientHello with widely supported parameters (RFC 5246 section 7.4.1.2).
constexpr std::uint8_t kTlsHello[] = {
    0x16, 0x03, 0x01, 0x00, 0x61,  // record: handshake, 97 bytes
    0x01, 0x00, 0x00, 0x5d,        // client hello, 93 bytes
    0x03, 0x03,                    // TLS 1.2
    0,    0,    0,    0,    0,    0,    0,    0,    0,    0,    0,    0,    0, 0, 0, 0,
    0,    0,    0,    0,    0,    0,    0,    0,    0,    0,    0,    0,    0, 0, 0, 0,
    0x00,                                                                    // no session
    0x00, 0x10, 0xc0, 0x2b, 0xc0, 0x2f, 0xc0, 0x2c, 0xc0, 0x30,              // ECDHE with AES-GCM
    0xcc, 0xa9, 0xcc, 0xa8, 0x00, 0x9c, 0x00, 0x2f,                          // ChaCha20, plain RSA
    0x01, 0x00,                                                              // no compression
    0x00, 0x24,                                                              // extensions
    0x00, 0x0a, 0x00, 0x08, 0x00, 0x06, 0x00, 0x1d, 0x00, 0x17, 0x00, 0x18,  // groups
    0x00, 0x0b, 0x00, 0x02, 0x01, 0x00,                                      // point formats
    0x00, 0x0d, 0x00, 0x0e, 0x00, 0x0c, 0x04, 0x03, 0x08, 0x04, 0x04, 0x01,  // signatures
    0x05, 0x03, 0x05, 0x01, 0x06, 0x01,
};

}  // namespace

Sender::Sender(const PeerSecurity& security, const io::ContactPolicy& contacts, std::uint64_t seed,
               wire::NonceSource nonceSource)
    : m_security(security),
      m_contacts(contacts),
      m_nonceSource(nonceSource),
      m_random(seed),
      // Start the sequence numbers in a range that members are unlikely to reach, so that the
      // poller's numbers cannot be confused with a member's own.
      m_seqNo(0x80000000u | static_cast<std::uint32_t>(m_random.nextBelow(0x40000000u))),
      m_lastStream(static_cast<std::uint64_t>(-1)) {}

std::uint32_t Sender::nextSeqNo() {
    ++m_seqNo;
    if (m_seqNo == 0) {
        m_seqNo = 1;
    }
    return m_seqNo;
}

void Sender::sendPing(const base::Endpoint& to, std::uint32_t seqNo, std::string_view node) {
    sendPacket(to, encodePing(seqNo, filterName(to, node)));
}

void Sender::sendPaddedPing(const base::Endpoint& to, std::uint32_t seqNo, std::string_view node,
                            std::size_t size) {
    node = filterName(to, node);
    const auto encode = [&](std::size_t padding) {
        return wire::encodePaddedPing(makePing(seqNo, node), padding);
    };
    // The overhead depends on the label and the encryption version, so measure it.
    const base::Bytes shortest = encode(wire::kMinPingPadding);
    const base::BytesView view(shortest);
    const std::size_t minSize =
        wire::encodePacket(std::span(&view, 1), m_security.forRequests(to),
                           {.compress = false, .nonces = {m_nonceSource, m_random}})
            .size();
    sendPacket(to, size < minSize ? encodePing(seqNo, node)
                                  : encode(wire::kMinPingPadding + size - minSize));
}

void Sender::sendIndirectPing(const base::Endpoint& helper, std::uint32_t seqNo,
                              const base::Endpoint& target, std::string_view node) {
    if (!m_contacts.canContact(target)) {
        return;
    }
    wire::IndirectPing ping;
    ping.seqNo = seqNo;
    ping.target = target.ip.bytes();
    ping.port = target.port;
    ping.node = filterName(helper, filterName(target, node));
    ping.nack = true;
    ping.sourceNode = kSourceName;
    sendPacket(helper, wire::encoded(ping));
}

void Sender::sendPingWithReplyAddress(const base::Endpoint& to, std::uint32_t seqNo,
                                      std::string_view node, const base::Endpoint& replyTo,
                                      std::string_view replyName) {
    if (!m_contacts.canContact(replyTo)) {
        return;
    }
    wire::Ping ping = makePing(seqNo, filterName(to, node));
    ping.sourceAddr = replyTo.ip.bytes();
    ping.sourcePort = replyTo.port;
    if (const std::string_view name = filterName(to, replyName); !name.empty()) {
        ping.sourceNode = name;
    }
    sendPacket(to, wire::encoded(ping));
}

void Sender::sendUserPacket(const base::Endpoint& to, base::BytesView payload) {
    base::Bytes message{static_cast<std::uint8_t>(wire::MessageType::User)};
    message.insert(message.end(), payload.begin(), payload.end());
    sendPacket(to, message);
}

void Sender::sendUserStream(io::ExchangeId stream, base::BytesView payload,
                            const wire::Security& security) {
    sendStreamMessage(stream, wire::encodeUserStream(payload), security);
}

io::ExchangeId Sender::open(const base::Endpoint& to, base::Duration timeout,
                            std::string_view node) {
    const io::ExchangeId id{m_lastStream += 2};
    io::OpenStream request{id, to, timeout, std::string(node)};
    if (m_contacts.canContact(to)) {
        m_actions.emplace_back(std::move(request));
    } else {
        m_refusedStreams.push_back(std::move(request));
    }
    return id;
}

void Sender::sendLabel(io::ExchangeId stream) {
    base::Bytes header = wire::encodeLabelHeader(m_security.forResponses());
    if (!header.empty()) {
        sendRaw(stream, std::move(header));
    }
}

void Sender::sendEmptyPushPull(io::ExchangeId id, const wire::Security& security) {
    sendStreamMessage(id, wire::encodePushPull(/*join=*/false, {}, {}), security);
}

void Sender::sendStreamPing(io::ExchangeId id, const base::Endpoint& to, std::uint32_t seqNo,
                            std::string_view node, const wire::Security& security) {
    sendStreamMessage(id, encodePing(seqNo, filterName(to, node)), security);
}

void Sender::sendDskitStreamType(io::ExchangeId id) {
    sendRaw(id, {0x02});
}

void Sender::sendLabelPrefix(io::ExchangeId id) {
    sendRaw(id, {static_cast<std::uint8_t>(wire::MessageType::HasLabel)});
}

void Sender::sendLabelSuffix(io::ExchangeId id) {
    sendRaw(id, {0x01, 0x01});
}

void Sender::sendLineTerminators(io::ExchangeId id) {
    sendRaw(id, {'\r', '\n', '\r', '\n'});
}

void Sender::sendTlsHello(io::ExchangeId id) {
    base::Bytes hello(std::begin(kTlsHello), std::end(kTlsHello));
    m_random.fill(std::span(hello).subspan(kTlsRandom, 32));
    sendRaw(id, std::move(hello));
}

void Sender::close(io::ExchangeId stream) {
    m_actions.emplace_back(io::CloseStream{stream});
}

io::ResolveId Sender::resolve(std::string host, std::uint16_t port) {
    const io::ResolveId id{++m_lastResolve};
    m_actions.emplace_back(io::Resolve{id, std::move(host), port});
    return id;
}

void Sender::takeActions(std::vector<io::Action>& out) {
    out.clear();
    out.swap(m_actions);
}

void Sender::sendPacket(const base::Endpoint& to, base::BytesView message) {
    if (!m_contacts.canContact(to)) {
        return;
    }
    const wire::PacketOptions options{.compress = false, .nonces = {m_nonceSource, m_random}};
    base::Bytes bytes =
        wire::encodePacket(std::span(&message, 1), m_security.forRequests(to), options);
    ++m_packetsSent;
    m_bytesSent += bytes.size();
    m_actions.emplace_back(io::SendDatagram{to, std::move(bytes)});
}

void Sender::sendStreamMessage(io::ExchangeId id, base::BytesView message,
                               const wire::Security& security) {
    sendRaw(id,
            wire::encodeStream(message, security, /*compress=*/false, {m_nonceSource, m_random}));
}

void Sender::sendRaw(io::ExchangeId id, base::Bytes bytes) {
    m_bytesSent += bytes.size();
    io::SendOnStream send{id, std::move(bytes)};
    m_actions.emplace_back(std::move(send));
}

}  // namespace swimscope::poller
