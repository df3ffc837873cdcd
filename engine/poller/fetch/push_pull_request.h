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

/// What it means that a connection did not come about.
FetchError toFetchError(io::Failure failure);

/// One table: dial, ask with an empty push/pull, read what comes (protocol.md 6.5). Who answered is
/// not in it.
class PushPullRequest final : public TcpRequest {
public:
    PushPullRequest(base::Instant now, PollerContext& context, IdentityCache& identities,
                    const base::Endpoint& address, std::string_view expected,
                    base::Duration timeout);

    void ended(base::Instant now) override;
    void expire(base::Instant now) override;
    base::Instant deadline() const override { return m_deadline; }
    /// Bytes held for an answer that is not whole yet.
    std::size_t bufferedBytes() const { return m_decoder && !isDone() ? m_decoder->received() : 0; }
    /// Ends the reading now; what came is shown as partial.
    void truncate(base::Instant now, const base::LocalizedText& reason);

    /// When over: the answer without its observer, or nothing and `why`.
    std::optional<MemberView>& view() { return m_view; }
    const base::LocalizedText& reason() const { return m_reason; }
    FetchError errorKind() const { return m_errorKind; }

private:
    void sendRequest(base::Instant now) override;
    void read(base::Instant now, base::BytesView bytes) override;
    void handleError(base::Instant now, const io::NetworkError& error) override;
    void handleProgress(base::Instant now, wire::StreamDecoder::Progress progress);
    /// `how` counts when nothing can be shown.
    void finishResponse(base::Instant now, FetchError errorKind,
                        const base::LocalizedText& truncationReason);
    void fail(FetchError errorKind, base::LocalizedText reason);
    base::Phrase faultText() const;
    FetchError faultKind() const;

    IdentityCache& m_identities;
    base::Endpoint m_address;
    base::Duration m_timeout;
    base::Instant m_requestedAt;
    base::Instant m_deadline;
    std::unique_ptr<wire::StreamDecoder> m_decoder;

    std::optional<MemberView> m_view;
    base::LocalizedText m_reason;
    FetchError m_errorKind = FetchError::Other;
};

/// "10 s", "1500 ms".
std::string formatTimeout(base::Duration waited);

}  // namespace swimscope::poller
