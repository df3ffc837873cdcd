#pragma once

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/poller/fetch/stream_ping.h"

namespace swimscope::poller {

/// The second way to somebody whose table can not be read: pings by name, by datagram and, where
/// connections are taken, by stream. Together with how the table stayed away they tell a process
/// that hangs from one without file handles, from blocked streams and from one that is not there.
/// Each of the two gives one Pinged.
class PresenceCheck {
public:
    /// Sends at once; a datagram that is lost is followed by others, `tries` in all. Whoever speaks
    /// over TCP only gets none.
    PresenceCheck(base::Instant now, PollerContext& context, const base::Endpoint& address,
                  std::string name, unsigned tries);

    /// Asks by stream too.
    void startTcpPing(base::Instant now);
    bool hasTcpPing() const { return m_stream != nullptr; }

    bool handleAck(base::Instant now, const wire::Ack& handleAck);
    bool handleSendError(const base::Endpoint& to, const io::NetworkError& error);
    /// The ping by stream, where `id` is its stream; nothing otherwise.
    StreamPing* findPing(io::ExchangeId id);
    /// To be called after every input.
    void expire(base::Instant now);
    std::optional<base::Instant> deadline() const;
    /// What has come of it since the last call.
    std::vector<PingCompleted> takeResults() { return std::exchange(m_results, {}); }
    /// Both ways have their result.
    bool isDone() const { return m_udpDone && (!m_stream || m_tcpReported); }

private:
    struct SentPing {
        std::uint32_t seqNo = 0;
        base::Instant time{};
    };

    void send(base::Instant now);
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
