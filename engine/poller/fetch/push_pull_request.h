#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "engine/poller/event.h"
#include "engine/poller/fetch/fetch_response.h"
#include "engine/poller/fetch/identity_cache.h"
#include "engine/poller/fetch/tcp_request.h"
#include "engine/wire/stream_codec.h"

namespace swimscope::poller {

/// Maps a connection failure to a FetchError.
FetchError toFetchError(io::Failure failure);

/// Fetches a member list by sending an empty push/pull and decoding the response (protocol.md 6.5).
/// Does not identify the responding node.
class PushPullRequest final : public TcpRequest {
public:
    PushPullRequest(base::Instant now, PollerContext& context, IdentityCache& identities,
                    const base::Endpoint& address, std::string_view expected,
                    base::Duration timeout, bool isOnDemand = false);

    void handleStreamEnded(base::Instant now) override;
    void expire(base::Instant now) override;
    base::Instant deadline() const override { return m_deadline; }
    /// Returns the number of bytes buffered for an incomplete response.
    std::size_t bufferedBytes() const {
        return m_decoder && !isDone() ? m_decoder->bytesReceived() : 0;
    }
    /// Ends the request and returns the data received so far as a partial view.
    void finishWithPartialView(base::Instant now, const base::LocalizedText& reason);

    /// Returns the fetched member list once the request is done. Its `observer` field is empty,
    /// because a push/pull response does not name its sender. On failure, returns nullopt; see
    /// reason().
    std::optional<MemberView>& view() { return m_view; }
    const base::LocalizedText& failureReason() const { return m_reason; }
    FetchError errorKind() const { return m_errorKind; }
    /// Returns true if the node rejected the request's encryption, and a new request would use
    /// another key or plaintext.
    bool canRetryWithOtherKey() const { return m_canRetryWithOtherKey; }

private:
    void sendRequest(base::Instant now) override;
    void read(base::Instant now, base::BytesView bytes) override;
    void handleError(base::Instant now, const io::NetworkError& error) override;
    void handleProgress(base::Instant now, wire::StreamDecoder::Progress progress);
    /// Builds the view from the received data. Fails with `kind` if the data contains no rows.
    void finishResponse(base::Instant now, FetchError errorKind,
                        const base::LocalizedText& truncationReason);
    void fail(FetchError errorKind, base::LocalizedText reason);
    base::Phrase decodeErrorText() const;
    FetchError decodeErrorKind() const;

    IdentityCache& m_identities;
    bool m_isOnDemand;
    base::Duration m_timeout;
    base::Instant m_requestedAt;
    base::Instant m_deadline;
    std::unique_ptr<wire::StreamDecoder> m_decoder;

    std::optional<MemberView> m_view;
    base::LocalizedText m_reason;
    FetchError m_errorKind = FetchError::Other;
    bool m_canRetryWithOtherKey = false;
};

}  // namespace swimscope::poller
