#pragma once

#include <memory>
#include <optional>
#include <string>

#include "engine/poller/fetch/tcp_request.h"
#include "engine/wire/stream_codec.h"

namespace swimscope::poller {

/// One ping that names a member, over a stream of its own. Only the member of that name answers;
/// any other closes without a word (protocol.md 2.4).
class StreamPing final : public TcpRequest {
public:
    /// `patience` is for everything together.
    StreamPing(base::Instant now, PollerContext& context, const base::Endpoint& address,
               std::string name, base::Duration timeout);

    const std::string& name() const { return m_name; }

    void ended(base::Instant) override { finish(); }
    void expire(base::Instant now) override;
    base::Instant deadline() const override { return m_deadline; }

    /// From the question to the ack; nothing when none came.
    const std::optional<base::Duration>& rtt() const { return m_rtt; }
    /// When over: whoever is there answered with a table, as if it had not heard a name.
    bool ignoresNames() const { return m_ignoresNames; }
    /// When over: nobody said anything, not even by closing.
    bool timedOut() const { return m_timedOut; }
    /// Why there was no connection.
    const std::optional<io::NetworkError>& connectError() const { return m_connectError; }

private:
    void sendRequest(base::Instant now) override;
    void read(base::Instant now, base::BytesView bytes) override;
    void handleError(base::Instant now, const io::NetworkError& error) override;

    std::string m_name;
    std::uint32_t m_seqNo;
    base::Instant m_deadline;
    base::Instant m_requestedAt{};
    std::unique_ptr<wire::StreamDecoder> m_decoder;
    std::optional<base::Duration> m_rtt;
    std::optional<io::NetworkError> m_connectError;
    bool m_timedOut = false;
    bool m_ignoresNames = false;
};

}  // namespace swimscope::poller
