#include "engine/monitor/capture/file/gossip_decoder.h"

#include <algorithm>
#include <bitset>
#include <optional>
#include <utility>

#include "engine/monitor/capture/dissector.h"
#include "engine/monitor/capture/file/limits.h"
#include "engine/monitor/capture/limits.h"

namespace swimscope::capture {

namespace {

using PayloadKind = TransportPayload::Kind;

/// The first byte of a connection in the TCP transport of dskit.
enum class DskitFrame : std::uint8_t { Packet = 1, Stream = 2 };

bool hasFirstByte(base::BytesView bytes, auto value) {
    return !bytes.empty() && bytes.front() == static_cast<std::uint8_t>(value);
}

/// Removes a type byte, a length byte and a text from `bytes`, and returns the text.
std::string_view takePrefixedText(base::BytesView& bytes, auto type) {
    if (!hasFirstByte(bytes, type) || bytes.size() < 2 || bytes.size() < 2u + bytes[1]) {
        return {};
    }
    const std::string_view text = base::asText(bytes.subspan(2, bytes[1]));
    bytes = bytes.subspan(2 + text.size());
    return text;
}

std::optional<TransportPayload> unwrapDskitPacket(TransportPayload payload) {
    constexpr std::size_t kDigestBytes = 16;
    if (payload.kind != PayloadKind::TcpRequest) {
        return std::nullopt;
    }
    const auto sender = base::Endpoint::parse(takePrefixedText(payload.bytes, DskitFrame::Packet));
    if (!sender || payload.bytes.size() <= kDigestBytes) {
        return std::nullopt;
    }
    payload.kind = PayloadKind::Udp;
    payload.from = *sender;
    payload.bytes = payload.bytes.first(payload.bytes.size() - kDigestBytes);
    return payload;
}

/// Returns true for the type and the exact length of an encrypted stream (protocol.md 2.4).
bool isEncryptedStream(base::BytesView bytes) {
    constexpr std::size_t kHeaderBytes = 5;
    if (!hasFirstByte(bytes, wire::MessageType::Encrypt) || bytes.size() <= kHeaderBytes) {
        return false;
    }
    std::size_t length = 0;
    for (const std::uint8_t byte : bytes.subspan(1, kHeaderBytes - 1)) {
        length = length << 8 | byte;
    }
    return length == bytes.size() - kHeaderBytes;
}

/// Returns true if `bytes` has the form of protocol.md 3.3: a version and random bytes.
bool looksEncrypted(base::BytesView bytes) {
    constexpr std::size_t kMinBlockBytes = 30;
    // 30 random bytes have fewer distinct values in less than one case in 100,000. The headers of
    // DNS, DHCP and STUN repeat zeros.
    constexpr std::size_t kMinDistinctBytes = 22;
    constexpr std::ptrdiff_t kMaxZerosAtStart = 2;
    constexpr std::size_t kNonceBytes = std::tuple_size_v<wire::Nonce>;
    if (bytes.size() < kMinBlockBytes || bytes.front() > 1) {
        return false;
    }
    std::bitset<256> values;
    for (const std::uint8_t byte : bytes.first(kMinBlockBytes)) {
        values.set(byte);
    }
    return values.count() >= kMinDistinctBytes &&
           std::ranges::count(bytes.subspan(1, kNonceBytes), 0) <= kMaxZerosAtStart;
}

bool provesGossip(const Part& part) {
    if (!part.error.empty()) {
        return false;
    }
    if (part.kind != Part::Kind::Message) {
        return part.kind == Part::Kind::Encryption || part.kind == Part::Kind::Checksum ||
               part.kind == Part::Kind::Compression;
    }
    // Any packet that starts with this type is a user message, whatever it contains.
    if (part.messageType() == wire::MessageType::User) {
        constexpr std::size_t kStreamHeaderBytes = 16;
        return base::asText(part.bytes).substr(0, kStreamHeaderBytes).contains("UserMsgLen");
    }
    constexpr std::string_view kFieldNames[] = {"SeqNo", "Incarnation", "UserStateLen"};
    return std::ranges::any_of(kFieldNames, [&part](std::string_view name) {
        return base::asText(part.bytes).contains(name);
    });
}

}  // namespace

void GossipDecoder::setSecurity(wire::Security security) {
    m_requiredLabel = std::move(security.label);
    m_security.keyring = std::move(security.keyring);
    m_security.verifyIncoming = false;
}

GossipDecoder::Result GossipDecoder::decode(const TransportPayload& payload) {
    const std::optional<TransportPayload> unwrapped = unwrapDskitPacket(payload);
    Result result = decodeMemberlist(unwrapped.value_or(payload));
    result.isDskit = unwrapped.has_value();
    return result;
}

GossipDecoder::Result GossipDecoder::decodeMemberlist(const TransportPayload& payload) {
    const bool isTcp = payload.kind != PayloadKind::Udp;
    const bool isResponse = payload.kind == PayloadKind::TcpResponse;
    const base::Endpoint& listener = isResponse ? payload.from : payload.to;
    base::BytesView contents = payload.bytes;
    if (payload.kind == PayloadKind::TcpRequest && hasFirstByte(contents, DskitFrame::Stream)) {
        contents = contents.subspan(1);
    }
    m_security.label = takePrefixedText(contents, wire::MessageType::HasLabel);
    if (isResponse && isGossipAddress(listener)) {
        m_security.label = m_labels.at(listener);
    }

    Result result{.packet = {.time = payload.time,
                             .isTcp = isTcp,
                             .from = payload.from,
                             .to = payload.to,
                             .parts = dissect(payload)},
                  .label = m_security.label};
    std::vector<Part>& parts = result.packet.parts;
    if (std::ranges::any_of(parts, provesGossip)) {
        result.verdict = Verdict::Gossip;
        addAddress(listener, result.label);
        if (!isTcp) {
            addAddress(payload.from, result.label);
        }
    } else if (isTcp ? isEncryptedStream(contents) : checkEncryptedPacket(contents, payload.to)) {
        result.verdict = Verdict::Undecryptable;
        parts.resize(1);
        parts.push_back({.kind = Part::Kind::Encryption,
                         .depth = 1,
                         .size = contents.size(),
                         .error = base::phrase("no key decrypts the packet")});
    } else if (isGossipAddress(listener)) {
        result.verdict = isRejected(parts) ? Verdict::Rejected : Verdict::Gossip;
    } else {
        return {};
    }
    if (!m_requiredLabel.empty() && result.label != m_requiredLabel) {
        return {.verdict = Verdict::OtherLabel, .label = result.label};
    }
    return result;
}

bool GossipDecoder::checkEncryptedPacket(base::BytesView bytes, const base::Endpoint& to) {
    // One random packet in 128 starts with a valid version.
    constexpr std::size_t kMinRun = 4;
    if (!looksEncrypted(bytes)) {
        m_encryptedRuns.erase(to);
        return false;
    }
    if (m_encryptedRuns.size() >= kMaxCaptureAddresses) {
        m_encryptedRuns.clear();
    }
    const std::size_t run = ++m_encryptedRuns[to];
    return run >= kMinRun || isGossipAddress(to);
}

std::vector<Part> GossipDecoder::dissect(const TransportPayload& payload) const {
    if (payload.kind == PayloadKind::Udp) {
        return dissectDatagram(payload.bytes, m_security);
    }
    const bool isRequest = payload.kind == PayloadKind::TcpRequest;
    return dissectStream(payload.bytes, isRequest ? StreamSide::Dialer : StreamSide::Acceptor,
                         m_security, /*keepsWholeMessage=*/true);
}

void GossipDecoder::addAddress(const base::Endpoint& address, const std::string& label) {
    if (m_labels.size() >= kMaxCaptureAddresses) {
        // The addresses in use return with their next ping.
        m_labels.clear();
    }
    m_labels[address] = label;
}

void truncateTcpMessage(Packet& packet) {
    base::Bytes& message = packet.parts.back().bytes;
    if (message.size() > kMaxPartBytes) {
        message.resize(kMaxPartBytes);
        message.shrink_to_fit();
    }
}

}  // namespace swimscope::capture
