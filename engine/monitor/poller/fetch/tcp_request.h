#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "engine/monitor/poller/connection.h"
#include "engine/monitor/poller/fetch/fetch_response.h"
#include "engine/node/wire/stream_codec.h"

namespace swimscope::poller {

struct FetchFailure {
    FetchError kind = FetchError::Other;
    base::LocalizedText reason;
};

struct TcpPingResult {
    /// Time from the ping to the ack, or nullopt if no ack arrived.
    std::optional<base::Duration> rtt;
    /// Set if the connection could not be established.
    std::optional<io::NetworkError> dialError;
    /// True if the peer neither responded nor closed the connection in time.
    bool hasTimedOut = false;
    /// True if the peer replied with a push/pull. Pings cannot identify such a peer.
    bool ignoresNames = false;
};

struct PushPullResult {
    /// The member list, without the name of its sender. If unset, `failure` gives the reason.
    std::optional<MemberView> view;
    FetchFailure failure;
    /// True if the node rejected the encryption, and a new request would use another key or
    /// plaintext.
    bool canRetryWithOtherKey = false;
};

FetchFailure makeDialFailure(const io::NetworkError& error);

/// One memberlist request on its own TCP connection. Call either ping() or pushPull(), once and
/// directly after the constructor. Other tasks may use the remaining functions meanwhile.
class TcpRequest {
public:
    /// Dials `address`. `node` is the expected node name, if known. `onProgress` is called when the
    /// request has been sent and when a part of the response arrives.
    TcpRequest(
        PollerContext& context, const base::Endpoint& address, std::string_view node,
        base::Duration timeout, std::function<void()> onProgress = [] {});
    ~TcpRequest();

    /// Pings the expected node. Any other node closes the connection (protocol.md 2.4). The timeout
    /// covers the whole request.
    io::Task<TcpPingResult> ping();
    /// Sends an empty push/pull (protocol.md 6.5). The timeout covers connecting, and
    /// PollerOptions::streamTimeout the response. For `isOnDemand`, see ViewBudget::canKeepState().
    io::Task<PushPullResult> pushPull(IdentityCache& identities, bool isOnDemand);

    bool isConnected() const { return m_isConnected; }
    /// Returns true if the request uses dskit's transport.
    bool isTcpOnly() const { return m_isTcpOnly; }
    /// Returns the time of the last data or, without any, of the start of the request.
    base::Instant lastActivity() const { return m_lastActivity; }
    std::size_t bufferedBytes() const { return m_decoder ? m_decoder->bytesReceived() : 0; }
    /// Returns the failure for a peer that has sent nothing for `waited`.
    FetchFailure makeTimeoutFailure(base::Duration waited) const;

    /// See Connection::redial().
    void redial() { m_connection.redial(); }
    /// Ends the request with the data received so far, because kMaxBufferedBytes is exceeded.
    void truncate() { m_connection.interrupt(); }

private:
    using Progress = wire::StreamDecoder::Progress;

    /// Waits for the connection and sends the stream's headers.
    io::Task<Input> connect(base::Instant deadline);
    /// Reads until the decoder has finished or the connection has ended. Returns the last input.
    io::Task<Input> readResponse(wire::StreamDecoder::NodeParsing parsing, base::Instant deadline);
    /// Records the encryption of a complete response; see PeerSecurity::handleResponse().
    bool recordEncryption();
    /// Returns the reason why a response that ended with `last` is not a complete push/pull.
    std::optional<FetchFailure> findFailure(const Input& last, base::Instant deadline) const;
    MemberView makeView(FetchResponse response, base::Instant requestedAt) const;

    PollerContext& m_context;
    Connection m_connection;
    base::Duration m_timeout;
    std::function<void()> m_onProgress;
    bool m_isTcpOnly;
    bool m_isConnected = false;
    base::Instant m_lastActivity;
    std::optional<wire::StreamDecoder> m_decoder;
    Progress m_progress = Progress::NeedMore;
};

/// Pings `node` on a new TCP connection. The RTT excludes the handshake.
io::Task<PingCompleted> pingOverTcp(PollerContext& context, std::string node,
                                    base::Endpoint address);

}  // namespace swimscope::poller
