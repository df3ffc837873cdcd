#pragma once

#include <memory>
#include <optional>
#include <string>

#include "engine/poller/fetch/tcp_request.h"
#include "engine/wire/stream_codec.h"

namespace swimscope::poller {

/// Sends one named ping on its own TCP connection. Only the node with that name acks; any other
/// node closes the connection (protocol.md 2.4).
class StreamPing final : public TcpRequest {
public:
    /// `timeout` covers both connecting and waiting for the ack.
    StreamPing(base::Instant now, PollerContext& context, const base::Endpoint& address,
               std::string name, base::Duration timeout);

    const std::string& name() const { return m_name; }

    void handleStreamEnded(base::Instant) override { finish(); }
    void expire(base::Instant now) override;
    base::Instant deadline() const override { return m_deadline; }

    /// Returns the time from the ping to the ack, or nullopt if no ack arrived.
    const std::optional<base::Duration>& rtt() const { return m_rtt; }
    /// Returns true if the peer replied to the ping with a push/pull instead of an ack. Such a peer
    /// cannot be identified by pinging candidate names.
    bool peerIgnoresPingNames() const { return m_ignoresNames; }
    /// Returns true if the peer neither responded nor closed the connection in time.
    bool timedOut() const { return m_timedOut; }
    /// Returns the error if the connection could not be established.
    const std::optional<io::NetworkError>& connectionError() const { return m_connectionError; }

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
    std::optional<io::NetworkError> m_connectionError;
    bool m_timedOut = false;
    bool m_ignoresNames = false;
};

}  // namespace swimscope::poller
