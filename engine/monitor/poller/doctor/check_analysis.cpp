#include "engine/monitor/poller/doctor/check_analysis.h"

#include <algorithm>
#include <array>
#include <span>
#include <string_view>
#include <utility>

#include "engine/monitor/poller/limits.h"
#include "engine/node/wire/message.h"

namespace swimscope::poller {

namespace {

/// Type byte 0x0a, four length bytes and the encryption version (protocol.md 2.4).
constexpr std::size_t kEncryptedHeaderSize = 6;
/// A node sends its state even above the receiver's limit, but a length above this is implausible.
constexpr std::size_t kMaxAnnouncedLength = 1u << 30;
/// CheckResponse::detail of an oversized state. Recordings contain this text, so it must not
/// change.
constexpr std::string_view kOversizedDetail = "the state exceeds the size limit";

/// An RTT from which a ping series is worth its time: half of the default LAN probe timeout.
constexpr base::Duration kSuspiciousRtt = std::chrono::milliseconds(250);

bool startsWith(base::BytesView bytes, std::string_view text) {
    return bytes.size() >= text.size() && base::asText(bytes.first(text.size())) == text;
}

bool isHttp(base::BytesView head) {
    constexpr std::array kPrefixes{"HTTP/", "<html", "<HTML", "<!DOCTYPE", "<!doctype"};
    return std::ranges::any_of(kPrefixes,
                               [head](const char* prefix) { return startsWith(head, prefix); });
}

/// Detects a SETTINGS frame on stream 0, which every HTTP/2 server sends first (RFC 9113 section
/// 6.5).
bool isHttp2(base::BytesView head) {
    constexpr std::size_t kFrameHeaderSize = 9;
    constexpr std::uint8_t kSettingsType = 4;
    constexpr std::uint8_t kAckFlag = 1;
    constexpr std::array<std::uint8_t, 4> kStreamZero{};
    if (head.size() < kFrameHeaderSize) {
        return false;
    }
    const bool isShortFrame = head[0] == 0;
    const bool isSettings = head[3] == kSettingsType && head[4] <= kAckFlag;
    const base::BytesView streamId = head.subspan(5, kStreamZero.size());
    return isShortFrame && isSettings && std::ranges::equal(streamId, kStreamZero);
}

/// Detects a TLS alert or handshake record of version 3.x.
bool isTls(base::BytesView head) {
    constexpr std::uint8_t kAlert = 0x15;
    constexpr std::uint8_t kHandshake = 0x16;
    constexpr std::uint8_t kMajorVersion = 3;
    if (head.size() < 2) {
        return false;
    }
    return (head[0] == kAlert || head[0] == kHandshake) && head[1] == kMajorVersion;
}

bool hasEncryptedHeader(base::BytesView head) {
    if (head.size() < kEncryptedHeaderSize || head[0] != 0x0a || head[5] > 1) {
        return false;
    }
    std::size_t length = 0;
    for (std::size_t i = 1; i <= 4; ++i) {
        length = length << 8 | head[i];
    }
    return length > 0 && length <= kMaxAnnouncedLength;
}

bool isMemberlistResponse(base::BytesView head) {
    if (head.empty()) {
        return false;
    }
    switch (static_cast<wire::MessageType>(head[0])) {
        case wire::MessageType::PushPull:
        case wire::MessageType::Compress:
        case wire::MessageType::Err:
            return true;
        default:
            return hasEncryptedHeader(head);
    }
}

bool isText(base::BytesView head) {
    const auto readable = [](std::uint8_t byte) {
        const bool isPrintable = byte >= ' ' && byte <= '~';
        const bool isWhitespace = byte == '\r' || byte == '\n' || byte == '\t';
        return isPrintable || isWhitespace;
    };
    return head.size() >= 3 && std::all_of(head.begin(), head.end(), readable);
}

/// Returns the text of an unencrypted memberlist error message, or an empty string.
std::string parsePlaintextError(base::BytesView head) {
    const wire::Security plain;
    wire::StreamDecoder decoder(plain, wire::StreamDecoder::Role::Dialer);
    if (decoder.feed(head) == wire::StreamDecoder::Progress::Done) {
        if (const auto* err = std::get_if<wire::Err>(&decoder.message())) {
            return std::string(err->error);
        }
    }
    return {};
}

CheckReply classifyMessage(const wire::StreamMessage& message, bool encrypted,
                           std::string& detail) {
    if (const auto* state = std::get_if<wire::PushPull>(&message)) {
        // A node always lists itself. An empty list is the request, returned by an echo server.
        return state->nodes.size() == 0 ? CheckReply::Garbage : CheckReply::MemberList;
    }
    if (std::holds_alternative<wire::Ack>(message)) {
        return CheckReply::Ack;
    }
    if (const auto* err = std::get_if<wire::Err>(&message)) {
        detail = std::string(err->error);
        return encrypted ? CheckReply::KeyRefused : CheckReply::Err;
    }
    return CheckReply::Garbage;
}

CheckReply classifyPrefix(const RawCheckResponse& raw, std::string& detail) {
    const base::BytesView head = raw.head;
    if (isHttp(head)) {
        return CheckReply::Http;
    }
    if (isHttp2(head)) {
        return CheckReply::Http2;
    }
    if (isTls(head)) {
        return CheckReply::Tls;
    }
    if (raw.fault == wire::StreamFault::NotEncrypted && isMemberlistResponse(head)) {
        detail = parsePlaintextError(head);
        return CheckReply::Plaintext;
    }
    if (hasEncryptedHeader(head) && !raw.hasKey) {
        return CheckReply::Encrypted;
    }
    if (hasEncryptedHeader(head) && raw.fault == wire::StreamFault::Undecryptable) {
        return CheckReply::WrongKey;
    }
    if (isMemberlistResponse(head) && raw.fault == wire::StreamFault::TooLarge) {
        detail = kOversizedDetail;
        return CheckReply::Truncated;
    }
    const bool damaged =
        raw.fault == wire::StreamFault::BadMessage || raw.fault == wire::StreamFault::BadCompress;
    if (isMemberlistResponse(head) && !damaged) {
        detail = raw.reason;
        return CheckReply::Truncated;
    }
    if (isText(head)) {
        detail = std::string(base::asText(head));
        return CheckReply::Text;
    }
    detail = raw.reason;
    return CheckReply::Garbage;
}

CheckReply classifyReply(CheckKind kind, const RawCheckResponse& raw,
                         const wire::StreamMessage* done, std::string& detail) {
    if (raw.end == RawCheckResponse::End::NotOpened) {
        detail = raw.reason;
        return CheckReply::NotConnected;
    }
    if (raw.end == RawCheckResponse::End::Done && done != nullptr) {
        return classifyMessage(*done, hasEncryptedHeader(raw.head), detail);
    }
    if (raw.received > 0) {
        return classifyPrefix(raw, detail);
    }
    detail = raw.reason;
    if (raw.end == RawCheckResponse::End::TimedOut) {
        return CheckReply::Unresponsive;
    }
    return splitsLabel(kind) && raw.followUpSent ? CheckReply::LabelRead : CheckReply::Closed;
}

}  // namespace

CheckResponse classifyResponse(CheckRequest request, const RawCheckResponse& raw,
                               const wire::StreamMessage* done) {
    CheckResponse response;
    response.reply = classifyReply(request.kind, raw, done, response.detail);
    response.request = std::move(request);
    response.failure = raw.failure;
    response.detail = base::truncateText(response.detail, 160);
    response.bytes.assign(raw.head.begin(), raw.head.begin() + static_cast<std::ptrdiff_t>(std::min(
                                                                   raw.head.size(), kMaxEvidence)));
    response.received = raw.received;
    response.elapsed = raw.elapsed;
    if (const auto* state = std::get_if<wire::PushPull>(done)) {
        response.userStateBytes = state->userState.size();
    }
    return response;
}

bool isEncrypted(const CheckResponse& response) {
    return hasEncryptedHeader(response.bytes);
}

bool isOversized(const CheckResponse& response) {
    return response.reply == CheckReply::Truncated && response.detail == kOversizedDetail;
}

bool isExpectedNodeConfirmed(const EndpointCheckResult& result) {
    const ListedMember* self = result.findMember(result.expectedName);
    const bool hasAcked = result.namedPing.rtt && result.pingedName == result.expectedName;
    return hasAcked && self && self->address.isSameAddress(result.address);
}

bool needsPingResults(const EndpointCheckResult& result) {
    const CheckResponse* first = result.find(CheckKind::AsConfigured);
    if (first == nullptr) {
        return false;
    }
    switch (first->reply) {
        case CheckReply::NotConnected:
        case CheckReply::Closed:
            // The TCP connection failed, so only a UDP ping can show whether a node runs at the
            // address. Wait for the result of the first UDP ping only. Once a retry has been sent,
            // stop waiting.
            return result.unnamedPing.sent < 2;
        case CheckReply::Unresponsive:
        case CheckReply::MemberList:
            return true;
        default:
            return false;
    }
}

bool needsPingSeries(const EndpointCheckResult& result) {
    const auto isAbnormal = [](const PingResult& pings) {
        return pings.rtt && (pings.sent > 1 || *pings.rtt > kSuspiciousRtt);
    };
    const CheckResponse& first = result.first();
    if (isOversized(first)) {
        return false;
    }
    const bool isUnreachable =
        first.reply == CheckReply::NotConnected && first.failure != io::Failure::Refused;
    const bool isSilent = first.reply == CheckReply::Unresponsive ||
                          first.reply == CheckReply::Truncated || isUnreachable;
    const bool hasAbnormalPing = isAbnormal(result.unnamedPing) || isAbnormal(result.namedPing) ||
                                 isAbnormal(result.reversePing);
    return isSilent || hasAbnormalPing ||
           result.paddedPings->result == PaddedPingsCompleted::Result::Inconclusive;
}

namespace {

/// Returns the first of `kinds` that has not been tried. Returns nullopt once one of them has
/// produced a response.
std::optional<CheckRequest> firstUntriedRequest(const EndpointCheckResult& result,
                                                std::span<const CheckKind> kinds) {
    for (const CheckKind kind : kinds) {
        if (omitsLabel(kind) && result.label.empty()) {
            continue;
        }
        const CheckResponse* tried = result.find(kind);
        if (tried == nullptr) {
            return CheckRequest{kind};
        }
        if (tried->reply != CheckReply::Closed && tried->reply != CheckReply::Unresponsive) {
            return std::nullopt;
        }
    }
    return std::nullopt;
}

/// Chooses the next request after the peer closed the connection without responding. If a UDP ping
/// was acked, the peer is known to run memberlist with the configured label. Only a TCP ping is
/// then tried, and the requests that detect other labels and protocols are skipped.
std::optional<CheckRequest> nextRequestAfterClose(const EndpointCheckResult& result) {
    constexpr std::array kFallbacks{CheckKind::Ping,
                                    CheckKind::Unlabeled,
                                    CheckKind::PartialLabel,
                                    CheckKind::Dskit,
                                    CheckKind::TlsHello,
                                    CheckKind::DskitUnlabeled,
                                    CheckKind::DskitPartialLabel};
    return firstUntriedRequest(
        result, std::span(kFallbacks).first(result.hasUdpAck() ? 1 : kFallbacks.size()));
}

std::optional<CheckRequest> nextRequestAfterTimeout(const EndpointCheckResult& result) {
    // Without UDP, only the TCP ping shows that the node is running and may be encoding a large
    // state. The second push/pull waits longer.
    const bool hasJustAcked = result.responses.back().reply == CheckReply::Ack;
    if (hasJustAcked && !result.hasUdpAck() && result.scope != CheckScope::Protocol) {
        return CheckRequest{};
    }
    constexpr std::array kFallbacks{CheckKind::Ping, CheckKind::TlsHello};
    return firstUntriedRequest(
        result, std::span(kFallbacks).first(result.hasUdpAck() ? 1 : kFallbacks.size()));
}

std::optional<CheckRequest> nextKeyRequest(const EndpointCheckResult& result) {
    const CheckResponse* last = result.find(CheckKind::OtherKey);
    const std::size_t next = last == nullptr ? 1 : last->request.key + 1;
    const bool opened = last != nullptr && last->reply == CheckReply::MemberList;
    if (opened || next >= std::min(result.keys, kMaxKeysTried)) {
        return std::nullopt;
    }
    return CheckRequest{CheckKind::OtherKey, {}, next};
}

CheckRequest makeNamedPing(const std::string& name) {
    return {CheckKind::NamedPing, name};
}

/// Returns the number of TCP pings sent for `name`, which callers use to limit retries. Pings that
/// were neither acked nor rejected also count. Otherwise a server that does not run memberlist
/// could be pinged endlessly.
std::size_t namedPingCount(const EndpointCheckResult& result, const std::string& name) {
    return static_cast<std::size_t>(std::count_if(
        result.responses.begin(), result.responses.end(), [&name](const CheckResponse& response) {
            return response.request.kind == CheckKind::NamedPing &&
                   response.request.targetName == name && !response.request.otherAddress;
        }));
}

/// Returns a request that tests whether two nodes have swapped addresses. The node `name` responded
/// at the checked address, although the member list shows another node there. The request pings
/// that other node at the address listed for `name`. Returns nullopt if the test was already run or
/// does not apply.
std::optional<CheckRequest> makeAddressSwapRequest(const EndpointCheckResult& result,
                                                   const std::string& name) {
    const ListedMember* home = result.findMember(name);
    const bool checked = std::any_of(
        result.responses.begin(), result.responses.end(),
        [](const CheckResponse& response) { return response.request.otherAddress.has_value(); });
    if (checked || !home || home->address.isSameAddress(result.address)) {
        return std::nullopt;
    }
    CheckRequest request = makeNamedPing(result.namesAtAddress.front());
    request.otherAddress = home->address;
    return request;
}

/// Returns the next ping for identifying the node at the checked address. A node acks a named ping
/// only for its own name, so candidates are tried one by one. The expected name comes first. Then
/// all names from the member list are tried or, in a large cluster, only those listed at the
/// checked address.
std::optional<CheckRequest> nextNameGuess(const EndpointCheckResult& result) {
    if (!result.expectedName.empty() && namedPingCount(result, result.expectedName) == 0) {
        return makeNamedPing(result.expectedName);
    }
    const bool tryAllNames = result.members.size() <= kMaxNamesPinged;
    for (const ListedMember& entry : result.members) {
        if ((tryAllNames || entry.address.isSameAddress(result.address)) &&
            namedPingCount(result, entry.name) == 0) {
            return makeNamedPing(entry.name);
        }
    }
    // The node acked none of the candidate names. A ping without a target name shows whether it
    // acks pings at all.
    return tryAllNames && result.find(CheckKind::Ping) == nullptr
               ? std::optional(CheckRequest{CheckKind::Ping})
               : std::nullopt;
}

/// Returns true if the member list shows `name` at the dialed address.
bool isListedAtDialedAddress(const EndpointCheckResult& result, const std::string& name) {
    return std::find(result.namesAtAddress.begin(), result.namesAtAddress.end(), name) !=
           result.namesAtAddress.end();
}

std::optional<CheckRequest> nextRequestAfterMemberList(const EndpointCheckResult& result) {
    const CheckResponse* last = &result.responses.back();
    if (!result.pingsDone || last->reply == CheckReply::NotConnected ||
        last->reply == CheckReply::Unresponsive) {
        return std::nullopt;
    }
    const NameLookup lookup = lookUpName(result);
    if (lookup.varies) {
        return std::nullopt;
    }
    if (lookup.name.empty()) {
        return nextNameGuess(result);
    }
    if (!result.namesAtAddress.empty() && !isListedAtDialedAddress(result, lookup.name)) {
        return makeAddressSwapRequest(result, lookup.name);
    }
    // If no node or several nodes advertise the address, it may belong to a load balancer. Repeat
    // the ping to find out whether the same node responds every time.
    const bool ambiguous = result.namesAtAddress.size() != 1 && result.liveCount > 1;
    return ambiguous && namedPingCount(result, lookup.name) < kMaxRepeatedPings
               ? std::optional(makeNamedPing(lookup.name))
               : std::nullopt;
}

/// Returns the next request that tests the node's advertised address.
std::optional<CheckRequest> nextAddressRequest(const EndpointCheckResult& result) {
    const NameLookup lookup = lookUpName(result);
    const ListedMember* self = result.findMember(lookup.name);
    const bool isIdentified = result.pingsDone && !lookup.varies && self;
    if (!isIdentified || self->address.isSameAddress(result.address)) {
        return std::nullopt;
    }
    const CheckResponse* advertised = result.find(CheckKind::AdvertisedPing);
    if (!advertised) {
        return CheckRequest{CheckKind::AdvertisedPing, self->name, 0, self->address};
    }
    // Any peer may be down, so several are tried.
    std::size_t tried = 0;
    for (const CheckResponse& response : result.responses) {
        if (response.request.kind == CheckKind::PeerPing) {
            ++tried;
        }
    }
    if (result.responses.back().reply == CheckReply::Ack || tried >= kMaxPeersPinged) {
        return std::nullopt;
    }
    std::size_t skipped = 0;
    for (const ListedMember& peer : result.members) {
        if (peer.address == self->address) {
            continue;
        }
        if (skipped == tried) {
            return CheckRequest{CheckKind::PeerPing, peer.name, 0, peer.address};
        }
        ++skipped;
    }
    return std::nullopt;
}

}  // namespace

std::optional<CheckRequest> nextCheckRequest(const EndpointCheckResult& result) {
    const CheckResponse* first = result.find(CheckKind::AsConfigured);
    if (first == nullptr) {
        return CheckRequest{};
    }
    switch (first->reply) {
        case CheckReply::Closed:
            return nextRequestAfterClose(result);
        case CheckReply::Unresponsive:
            return nextRequestAfterTimeout(result);
        case CheckReply::KeyRefused:
            return nextKeyRequest(result);
        case CheckReply::MemberList:
            if (result.scope == CheckScope::Protocol) {
                return std::nullopt;
            }
            if (auto next = nextRequestAfterMemberList(result);
                next || result.scope != CheckScope::Node) {
                return next;
            }
            return nextAddressRequest(result);
        case CheckReply::WrongKey:
            // The label is authenticated with each message. A node without label support returns an
            // encrypted error, which therefore cannot be decrypted while a label is configured.
            return firstUntriedRequest(result, std::array{CheckKind::Unlabeled});
        default:
            return std::nullopt;
    }
}

}  // namespace swimscope::poller
