#include "engine/poller/fetch/push_pull_request.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "engine/base/format.h"
#include "engine/poller/limits.h"

namespace swimscope::poller {

namespace {

using Progress = wire::StreamDecoder::Progress;

/// Maximum length of peer-supplied text quoted in an error message.
constexpr std::size_t kMaxQuotedLength = 160;

}  // namespace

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

PushPullRequest::PushPullRequest(base::Instant now, PollerContext& context,
                                 IdentityCache& identities, const base::Endpoint& address,
                                 std::string_view expected, base::Duration timeout, bool isOnDemand)
    : TcpRequest(context, address, expected, timeout),
      m_identities(identities),
      m_isOnDemand(isOnDemand),
      m_timeout(timeout),
      m_requestedAt(now),
      // The I/O layer enforces the connect timeout and reports an error. This longer deadline
      // applies only if that error never arrives.
      m_deadline(now + 2 * timeout) {}

void PushPullRequest::sendRequest(base::Instant now) {
    m_timeout = context().options.streamTimeout;
    m_deadline = now + m_timeout;
    m_requestedAt = now;
    m_decoder = std::make_unique<wire::StreamDecoder>(context().peerSecurity.forResponses(),
                                                      wire::StreamDecoder::Role::Dialer,
                                                      wire::StreamDecoder::NodeParsing::Deferred);
    context().sender.sendEmptyPushPull(stream(), requestSecurity());
}

void PushPullRequest::read(base::Instant now, base::BytesView bytes) {
    handleProgress(now, m_decoder->feed(bytes));
}

void PushPullRequest::handleStreamEnded(base::Instant now) {
    if (m_decoder) {
        handleProgress(now, m_decoder->endOfInput());
    } else {
        handleError(now, {io::Failure::Reset, base::phrase("connection closed")});
    }
}

void PushPullRequest::handleProgress(base::Instant now, Progress progress) {
    if (progress == Progress::NeedMore) {
        return;
    }
    if (progress == Progress::Failed) {
        finishResponse(now, decodeErrorKind(), decodeErrorText());
        return;
    }
    m_canRetryWithOtherKey = recordEncryption(*m_decoder);
    if (const auto* err = std::get_if<wire::Err>(&m_decoder->message())) {
        fail(FetchError::InvalidResponse,
             base::phrase("the node returned an error: {0}",
                          base::truncateText(err->error, kMaxQuotedLength)));
        return;
    }
    if (!std::holds_alternative<wire::PushPull>(m_decoder->message())) {
        fail(FetchError::InvalidResponse, base::phrase("the response is not a member list"));
        return;
    }
    finishResponse(now, FetchError::InvalidResponse, {});
}

void PushPullRequest::handleError(base::Instant now, const io::NetworkError& error) {
    if (!m_decoder) {
        fail(toFetchError(error.kind), base::phrase("cannot connect: {0}", error.reason));
        return;
    }
    if (m_decoder->bytesReceived() == 0) {
        fail(FetchError::Closed,
             base::phrase("connection closed without a response: {0}", error.reason));
        return;
    }
    finishResponse(now, FetchError::Truncated,
                   base::phrase("truncated response: {0}", error.reason));
}

void PushPullRequest::expire(base::Instant now) {
    if (isDone() || now < m_deadline) {
        return;
    }
    if (!m_decoder) {
        fail(FetchError::TimedOut,
             base::phrase("connection timed out after {0}", base::formatDuration(m_timeout)));
        return;
    }
    if (m_decoder->bytesReceived() == 0) {
        fail(FetchError::Unresponsive, base::phrase("connected, but no response within {0}",
                                                    base::formatDuration(m_timeout)));
        return;
    }
    finishResponse(now, FetchError::Truncated,
                   base::phrase("response incomplete after {0}", base::formatDuration(m_timeout)));
}

void PushPullRequest::finishWithPartialView(base::Instant now, const base::LocalizedText& reason) {
    if (m_decoder && !isDone()) {
        finishResponse(now, FetchError::Truncated, reason);
    }
}

/// A response without any decodable member is treated as a failure.
void PushPullRequest::finishResponse(base::Instant now, FetchError errorKind,
                                     const base::LocalizedText& truncationReason) {
    FetchResponse response =
        parseFetchResponse(m_decoder->partialPushPull(), m_identities, context().viewBudget,
                           context().options.defaultPort, m_isOnDemand);
    if (response.rows.empty()) {
        if (!truncationReason.empty()) {
            fail(errorKind, truncationReason);
            return;
        }
        fail(errorKind, response.partial ? base::phrase("invalid response: {0}", response.reason)
                                         : base::phrase("the returned member list is empty"));
        return;
    }
    MemberView& result = m_view.emplace();
    result.address = address();
    result.rows = std::move(response.rows);
    result.userState = std::move(response.userState);
    result.omitted = response.omitted;
    result.lease = std::move(response.lease);
    result.requestedAt = m_requestedAt;
    result.receivedAt = now;
    result.wireBytes = m_decoder->bytesReceived();
    result.encrypted = m_decoder->keyIndex().has_value();
    result.keyIndex = m_decoder->keyIndex().value_or(0);
    result.expectsEncryption =
        context().security.encryptionEnabled() && context().security.verifyIncoming;
    result.compressed = m_decoder->wasCompressed();
    result.tcpOnly = isTcpOnly();
    result.partial = response.partial || !truncationReason.empty();
    if (!truncationReason.empty()) {
        result.reason = response.reason.empty()
                            ? truncationReason
                            : base::phrase("{0}; {1}", truncationReason, response.reason);
    } else if (response.partial) {
        result.reason = response.reason;
    }
    chargeDecompression(*m_decoder);
    finish();
}

void PushPullRequest::fail(FetchError errorKind, base::LocalizedText reason) {
    m_errorKind = errorKind;
    m_reason = std::move(reason);
    if (m_decoder) {
        chargeDecompression(*m_decoder);
    }
    finish();
}

/// Returns a description of the decoder fault (protocol.md 2.4).
base::Phrase PushPullRequest::decodeErrorText() const {
    switch (m_decoder->fault()) {
        case wire::StreamFault::Undecryptable:
            return base::phrase("none of the configured gossip keys decrypts the response");
        case wire::StreamFault::EncryptedWithoutKey:
            return base::phrase("the response is encrypted, but no gossip key is configured");
        case wire::StreamFault::Truncated:
            if (m_decoder->bytesReceived() == 0) {
                return base::phrase(
                    "connection closed without a response (missing or wrong label, busy node, or "
                    "not a memberlist port)");
            }
            return base::phrase("truncated response: {0}", m_decoder->faultReason());
        case wire::StreamFault::NotEncrypted:
        case wire::StreamFault::TooLarge:
        case wire::StreamFault::BadCompress:
        case wire::StreamFault::BadMessage:
        case wire::StreamFault::UnknownType:
        case wire::StreamFault::BadLabel:
            break;
    }
    return base::phrase("invalid response: {0}", m_decoder->faultReason());
}

FetchError PushPullRequest::decodeErrorKind() const {
    switch (m_decoder->fault()) {
        case wire::StreamFault::Undecryptable:
        case wire::StreamFault::EncryptedWithoutKey:
            return FetchError::KeyMismatch;
        case wire::StreamFault::Truncated:
            return m_decoder->bytesReceived() == 0 ? FetchError::Closed : FetchError::Truncated;
        case wire::StreamFault::NotEncrypted:
        case wire::StreamFault::TooLarge:
        case wire::StreamFault::BadCompress:
        case wire::StreamFault::BadMessage:
        case wire::StreamFault::UnknownType:
        case wire::StreamFault::BadLabel:
            break;
    }
    return FetchError::InvalidResponse;
}

}  // namespace swimscope::poller
