#include "engine/poller/fetch/presence_check.h"

#include <algorithm>
#include <utility>

namespace swimscope::poller {

PresenceCheck::PresenceCheck(base::Instant now, PollerContext& context,
                             const base::Endpoint& address, std::string name, unsigned tries)
    : m_context(context),
      m_address(address),
      m_name(std::move(name)),
      m_triesLeft(tries),
      m_udpDone(context.knownMembers.isTcpOnly(address)) {
    if (!m_udpDone) {
        sendUdpPing(now);
    }
}

void PresenceCheck::sendUdpPing(base::Instant now) {
    --m_triesLeft;
    m_due = now + m_context.options.pingTimeout;
    m_sent.push_back({m_context.sender.nextSeqNo(), now});
    ++m_context.pings;
    m_context.sender.sendPing(m_address, m_sent.back().seqNo, m_name);
}

void PresenceCheck::startTcpPing(base::Instant now) {
    if (!m_stream) {
        m_stream = std::make_unique<StreamPing>(now, m_context, m_address, m_name,
                                                2 * m_context.options.pingTimeout);
    }
}

void PresenceCheck::finishUdpPing(PingCompleted result) {
    m_udpDone = true;
    if (m_context.knownMembers.isTcpOnly(m_address)) {
        // After the UDP ping was sent, the node turned out to use the TCP-only transport of dskit
        // (Loki, Mimir). Such a node never acks over UDP, so the missing ack means nothing and is
        // not reported.
        return;
    }
    result.node = m_name;
    result.address = m_address;
    m_results.push_back(std::move(result));
}

bool PresenceCheck::handleAck(base::Instant now, const wire::Ack& ack) {
    const auto sent = std::find_if(m_sent.begin(), m_sent.end(),
                                   [&](const SentPing& entry) { return entry.seqNo == ack.seqNo; });
    if (sent == m_sent.end()) {
        return false;
    }
    if (!m_udpDone) {
        PingCompleted result;
        result.rtt = now - sent->time;
        result.payload = base::toBytes(ack.payload.value_or(base::BytesView{}));
        finishUdpPing(std::move(result));
    }
    return true;
}

bool PresenceCheck::handleSendError(const base::Endpoint& to, const io::NetworkError& error) {
    if (m_udpDone || to != m_address) {
        return false;
    }
    PingCompleted result;
    result.failure = error.kind;
    finishUdpPing(std::move(result));
    return true;
}

StreamPing* PresenceCheck::findPing(io::ExchangeId id) {
    return m_stream && m_stream->stream() == id ? m_stream.get() : nullptr;
}

void PresenceCheck::expire(base::Instant now) {
    if (!m_udpDone && now >= m_due) {
        if (m_triesLeft > 0) {
            sendUdpPing(now);
        } else {
            finishUdpPing({});
        }
    }
    if (!m_stream || m_tcpReported) {
        return;
    }
    m_stream->expire(now);
    if (m_stream->isDone()) {
        m_tcpReported = true;
        PingCompleted result;
        result.node = m_name;
        result.address = m_address;
        result.rtt = m_stream->rtt();
        result.viaTcp = true;
        if (m_stream->connectionError()) {
            result.failure = m_stream->connectionError()->kind;
        }
        m_results.push_back(std::move(result));
    }
}

std::optional<base::Instant> PresenceCheck::deadline() const {
    std::optional<base::Instant> due;
    if (!m_udpDone) {
        due = m_due;
    }
    if (m_stream && !m_tcpReported) {
        due = due ? std::min(*due, m_stream->deadline()) : m_stream->deadline();
    }
    return due;
}

}  // namespace swimscope::poller
