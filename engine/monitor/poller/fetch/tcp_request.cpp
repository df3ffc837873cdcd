#include "engine/monitor/poller/fetch/tcp_request.h"

#include <utility>
#include <variant>

#include "engine/common/base/format.h"
#include "engine/monitor/poller/limits.h"

namespace swimscope::poller {

namespace {

/// Maximum length of peer-supplied text quoted in an error message.
constexpr std::size_t kMaxQuotedLength = 160;

FetchError toFetchError(io::Failure failure) {
    using io::Failure;
    switch (failure) {
        case Failure::Refused:
            return FetchError::Refused;
        case Failure::Unreachable:
            return FetchError::Unreachable;
        case Failure::NoNetwork:
            return FetchError::NoNetwork;
        case Failure::Forbidden:
            return FetchError::Forbidden;
        case Failure::AddressUnavailable:
            return FetchError::AddressUnavailable;
        case Failure::TimedOut:
            return FetchError::TimedOut;
        case Failure::Reset:
            return FetchError::Closed;
        case Failure::Other:
            break;
    }
    return FetchError::Other;
}

FetchFailure makeDecodeFailure(const wire::StreamDecoder& decoder) {
    switch (decoder.fault()) {
        case wire::StreamFault::Undecryptable:
            return {FetchError::KeyMismatch,
                    base::phrase("none of the configured gossip keys decrypts the response")};
        case wire::StreamFault::EncryptedWithoutKey:
            return {FetchError::KeyMismatch,
                    base::phrase("the response is encrypted, but no gossip key is configured")};
        case wire::StreamFault::Truncated:
            if (decoder.bytesReceived() == 0) {
                return {FetchError::Closed,
                        base::phrase("connection closed without a response (missing or wrong "
                                     "label, busy node, or not a memberlist port)")};
            }
            return {FetchError::Truncated,
                    base::phrase("truncated response: {0}", decoder.faultReason())};
        default:
            return {FetchError::InvalidResponse,
                    base::phrase("invalid response: {0}", decoder.faultReason())};
    }
}

std::optional<FetchFailure> rejectOtherMessage(const wire::StreamMessage& message) {
    if (std::holds_alternative<wire::PushPull>(message)) {
        return std::nullopt;
    }
    if (const auto* err = std::get_if<wire::Err>(&message)) {
        return FetchFailure{FetchError::InvalidResponse,
                            base::phrase("the node returned an error: {0}",
                                         base::truncateText(err->error, kMaxQuotedLength))};
    }
    return FetchFailure{FetchError::InvalidResponse,
                        base::phrase("the response is not a member list")};
}

FetchFailure makeEmptyListFailure(const FetchResponse& response) {
    return {FetchError::InvalidResponse,
            response.partial ? base::phrase("invalid response: {0}", response.reason)
                             : base::phrase("the returned member list is empty")};
}

void markTruncated(FetchResponse& response, const base::LocalizedText& cause) {
    response.partial = true;
    if (response.reason.empty()) {
        response.reason = cause;
    } else {
        response.reason = base::phrase("{0}; {1}", cause, response.reason);
    }
}

}  // namespace

FetchFailure makeDialFailure(const io::NetworkError& error) {
    return {toFetchError(error.kind), base::phrase("cannot connect: {0}", error.reason)};
}

TcpRequest::TcpRequest(PollerContext& context, const base::Endpoint& address, std::string_view node,
                       base::Duration timeout, std::function<void()> onProgress)
    : m_context(context),
      m_connection(context, address, node, timeout),
      m_timeout(timeout),
      m_onProgress(std::move(onProgress)),
      m_isTcpOnly(context.knownMembers.isTcpOnly(address)),
      m_lastActivity(context.now()) {}

/// Delays later polls if the response expanded by more than kMaxFreeCompressionRatio.
TcpRequest::~TcpRequest() {
    if (!m_decoder) {
        return;
    }
    const std::size_t cost = m_decoder->decompressionBufferSize() / kMaxFreeCompressionRatio;
    if (cost > m_decoder->bytesReceived()) {
        m_context.budget.chargeTcp(m_lastActivity, cost - m_decoder->bytesReceived());
    }
}

io::Task<TcpPingResult> TcpRequest::ping() {
    const base::Endpoint& address = m_connection.address();
    const base::Instant deadline = m_connection.dialDeadline();
    const std::uint32_t seqNo = m_context.sender.nextSeqNo();
    TcpPingResult result;

    const Input dialed = co_await connect(deadline);
    if (dialed.kind == Input::Failed) {
        result.dialError = *dialed.error;
    }
    if (dialed.kind != Input::Connected) {
        result.hasTimedOut = dialed.kind == Input::Timeout;
        co_return result;
    }

    const base::Instant sentAt = m_context.now();
    ++m_context.pings;
    m_context.sender.sendStreamPing(m_connection.id(), address, seqNo, m_connection.node(),
                                    m_context.peerSecurity.forRequests(address));
    const Input last = co_await readResponse(wire::StreamDecoder::NodeParsing::Eager, deadline);
    if (m_progress != Progress::Done) {
        result.hasTimedOut = last.kind == Input::Timeout;
        co_return result;
    }

    recordEncryption();
    const auto* ack = std::get_if<wire::Ack>(&m_decoder->message());
    const bool isTrusted =
        m_decoder->keyIndex() || m_context.canTrustPlaintext(address, m_connection.node());
    if (ack && ack->seqNo == seqNo && isTrusted) {
        result.rtt = m_context.now() - sentAt;
    }
    result.ignoresNames = std::holds_alternative<wire::PushPull>(m_decoder->message());
    co_return result;
}

io::Task<PushPullResult> TcpRequest::pushPull(IdentityCache& identities, bool isOnDemand) {
    PushPullResult result;

    // The driver enforces the timeout, and its error is more specific. This deadline is a fallback.
    const Input dialed = co_await connect(m_connection.dialDeadline() + m_timeout);
    if (dialed.kind != Input::Connected) {
        result.failure =
            dialed.error ? makeDialFailure(*dialed.error) : makeTimeoutFailure(m_timeout);
        co_return result;
    }

    const base::Instant sentAt = m_context.now();
    const base::Instant deadline = sentAt + m_context.options.streamTimeout;
    m_context.sender.sendEmptyPushPull(m_connection.id(),
                                       m_context.peerSecurity.forRequests(m_connection.address()));
    const Input last = co_await readResponse(wire::StreamDecoder::NodeParsing::Deferred, deadline);
    if (m_progress == Progress::Done) {
        result.canRetryWithOtherKey = recordEncryption();
    }

    // The rows that arrived before a failure are still usable.
    const std::optional<FetchFailure> failure = findFailure(last, deadline);
    FetchResponse response =
        parseFetchResponse(m_decoder->partialPushPull(), identities, m_context.viewBudget,
                           m_context.options.defaultPort, isOnDemand);
    if (response.rows.empty()) {
        result.failure = failure ? *failure : makeEmptyListFailure(response);
        co_return result;
    }
    if (failure) {
        markTruncated(response, failure->reason);
    }
    result.view = makeView(std::move(response), sentAt);
    co_return result;
}

io::Task<Input> TcpRequest::connect(base::Instant deadline) {
    const Input input = co_await m_connection.receive(deadline);
    if (input.kind == Input::Connected) {
        m_isConnected = true;
        if (m_isTcpOnly) {
            m_context.sender.sendDskitStreamType(m_connection.id());
        }
        m_context.sender.sendLabel(m_connection.id());
    }
    co_return input;
}

io::Task<Input> TcpRequest::readResponse(wire::StreamDecoder::NodeParsing parsing,
                                         base::Instant deadline) {
    m_decoder.emplace(m_context.peerSecurity.forResponses(), wire::StreamDecoder::Role::Dialer,
                      parsing, wire::SizeLimits::Observer);
    Input input;
    while (m_progress == Progress::NeedMore) {
        m_onProgress();
        input = co_await m_connection.receive(deadline);
        if (input.kind != Input::Data) {
            break;
        }
        m_lastActivity = m_context.now();
        m_progress = m_decoder->feed(input.bytes);
    }
    if (input.kind == Input::Closed) {
        m_progress = m_decoder->endOfInput();
    }
    co_return input;
}

bool TcpRequest::recordEncryption() {
    m_context.contacts->addResponder(m_connection.address());
    const bool isError = std::holds_alternative<wire::Err>(m_decoder->message());
    return m_context.peerSecurity.handleResponse(m_connection.address(), m_decoder->keyIndex(),
                                                 isError);
}

std::optional<FetchFailure> TcpRequest::findFailure(const Input& last,
                                                    base::Instant deadline) const {
    if (m_progress == Progress::Done) {
        return rejectOtherMessage(m_decoder->message());
    }
    if (m_progress == Progress::Failed) {
        return makeDecodeFailure(*m_decoder);
    }
    const base::Duration timeout = m_context.options.streamTimeout;
    if (bufferedBytes() == 0) {
        if (last.kind == Input::Failed) {
            return FetchFailure{
                FetchError::Closed,
                base::phrase("connection closed without a response: {0}", last.error->reason)};
        }
        return makeTimeoutFailure(timeout);
    }
    base::Phrase reason;
    if (last.kind == Input::Failed) {
        reason = base::phrase("truncated response: {0}", last.error->reason);
    } else if (m_context.now() >= deadline) {
        reason = base::phrase("response incomplete after {0}", base::formatDuration(timeout));
    } else {
        reason = base::phrase("aborted because pending responses exceed the buffer limit");
    }
    return FetchFailure{FetchError::Truncated, std::move(reason)};
}

FetchFailure TcpRequest::makeTimeoutFailure(base::Duration waited) const {
    const auto time = base::formatDuration(waited);
    if (m_isConnected) {
        return {FetchError::Unresponsive,
                base::phrase("connected, but no response within {0}", time)};
    }
    return {FetchError::TimedOut, base::phrase("connection timed out after {0}", time)};
}

MemberView TcpRequest::makeView(FetchResponse response, base::Instant requestedAt) const {
    MemberView view;
    view.address = m_connection.address();
    view.rows = std::move(response.rows);
    view.userState = std::move(response.userState);
    view.userStateBytes = response.userStateBytes;
    view.omitted = response.omitted;
    view.lease = std::move(response.lease);
    view.partial = response.partial;
    view.reason = std::move(response.reason);
    view.requestedAt = requestedAt;
    view.receivedAt = m_context.now();
    view.wireBytes = m_decoder->bytesReceived();
    view.encrypted = m_decoder->keyIndex().has_value();
    view.keyIndex = m_decoder->keyIndex().value_or(0);
    view.expectsEncryption =
        m_context.security.encryptionEnabled() && m_context.security.verifyIncoming;
    view.compressed = m_decoder->wasCompressed();
    view.tcpOnly = m_isTcpOnly;
    return view;
}

io::Task<PingCompleted> pingOverTcp(PollerContext& context, std::string node,
                                    base::Endpoint address) {
    PingCompleted result{std::move(node), address, std::nullopt, {}, /*viaTcp=*/true};
    TcpRequest request(context, address, result.node, 2 * context.options.pingTimeout);
    const TcpPingResult ping = co_await request.ping();
    result.rtt = ping.rtt;
    if (ping.dialError) {
        result.failure = ping.dialError->kind;
    }
    co_return result;
}

}  // namespace swimscope::poller
