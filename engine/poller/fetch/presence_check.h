#pragma once

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/poller/fetch/stream_ping.h"

namespace swimscope::poller {

/// Pings a node whose member list cannot be fetched, over UDP and, if it accepts connections, over
/// TCP. Combined with the fetch error, the results distinguish a hung process, file descriptor
/// exhaustion, blocked TCP and a stopped node. Each transport yields one PingCompleted event.
class PresenceCheck {
public:
    /// Sends the first UDP ping immediately and makes up to `tries` attempts. Sends no UDP pings to
    /// a TCP-only node.
    PresenceCheck(base::Instant now, PollerContext& context, const base::Endpoint& address,
                  std::string name, unsigned tries);

    /// Also pings the node over TCP.
    void startTcpPing(base::Instant now);
    bool hasTcpPing() const { return m_stream != nullptr; }

    bool handleAck(base::Instant now, const wire::Ack& ack);
    bool handleSendError(const base::Endpoint& to, const io::NetworkError& error);
    /// Returns the TCP ping if it uses stream `id`, otherwise null.
    StreamPing* findPing(io::ExchangeId id);
    /// Advances the check. Must be called after every input.
    void expire(base::Instant now);
    std::optional<base::Instant> deadline() const;
    /// Returns the results collected since the last call.
    std::vector<PingCompleted> takeResults() { return std::exchange(m_results, {}); }
    /// Returns true once all started pings have a result.
    bool isDone() const { return m_udpDone && (!m_stream || m_tcpReported); }

private:
    struct SentPing {
        std::uint32_t seqNo = 0;
        base::Instant time{};
    };

    void sendUdpPing(base::Instant now);
    void finishUdpPing(PingCompleted result);

    PollerContext& m_context;
    base::Endpoint m_address;
    std::string m_name;
    unsigned m_triesLeft;
    std::vector<SentPing> m_sent;
    base::Instant m_due{};
    bool m_udpDone;
    std::unique_ptr<StreamPing> m_stream;
    bool m_tcpReported = false;
    std::vector<PingCompleted> m_results;
};

}  // namespace swimscope::poller
