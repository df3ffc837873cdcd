#include "engine/watch/presence_check.h"

#include <algorithm>
#include <utility>

namespace swimscope::watch {

PresenceCheck::PresenceCheck(base::Instant now, Context& context, const base::Endpoint& at,
                             std::string name, unsigned tries)
    : m_context(context),
      m_at(at),
      m_name(std::move(name)),
      m_triesLeft(tries),
      m_datagramOver(context.contacts.tcpOnly(at)) {
    if (!m_datagramOver) {
        send(now);
    }
}

void PresenceCheck::send(base::Instant now) {
    --m_triesLeft;
    m_due = now + m_context.options.pingTimeout;
    m_sent.push_back({m_context.sender.nextSeqNo(), now});
    ++m_context.pings;
    m_context.sender.ping(m_at, m_sent.back().seqNo, m_name);
}

void PresenceCheck::askByStream(base::Instant now) {
    if (!m_stream) {
        m_stream = std::make_unique<StreamPing>(now, m_context, m_at, m_name,
                                                2 * m_context.options.pingTimeout);
    }
}

void PresenceCheck::datagramEnded(Pinged told) {
    m_datagramOver = true;
    if (m_context.contacts.tcpOnly(m_at)) {
        // Found out only after it had been pinged: that nobody answers means nothing.
        return;
    }
    told.node = m_name;
    told.address = m_at;
    m_results.push_back(std::move(told));
}

bool PresenceCheck::ack(base::Instant now, const wire::Ack& ack) {
    const auto sent = std::find_if(m_sent.begin(), m_sent.end(),
                                   [&](const Sent& one) { return one.seqNo == ack.seqNo; });
    if (sent == m_sent.end()) {
        return false;
    }
    if (!m_datagramOver) {
        Pinged told;
        told.rtt = now - sent->at;
        told.payload = base::toBytes(ack.payload.value_or(base::BytesView{}));
        datagramEnded(std::move(told));
    }
    return true;
}

bool PresenceCheck::undelivered(const base::Endpoint& to, const machine::NetworkError& error) {
    if (m_datagramOver || to != m_at) {
        return false;
    }
    Pinged told;
    told.refused = error.how;
    datagramEnded(std::move(told));
    return true;
}

StreamPing* PresenceCheck::pingOn(machine::ExchangeId id) {
    return m_stream && m_stream->stream() == id ? m_stream.get() : nullptr;
}

void PresenceCheck::expire(base::Instant now) {
    if (!m_datagramOver && now >= m_due) {
        m_triesLeft > 0 ? send(now) : datagramEnded({});
    }
    if (!m_stream || m_streamTold) {
        return;
    }
    m_stream->expire(now);
    if (m_stream->over()) {
        m_streamTold = true;
        Pinged told;
        told.node = m_name;
        told.address = m_at;
        told.rtt = m_stream->rtt();
        told.byStream = true;
        if (m_stream->refusal()) {
            told.refused = m_stream->refusal()->how;
        }
        m_results.push_back(std::move(told));
    }
}

std::optional<base::Instant> PresenceCheck::deadline() const {
    std::optional<base::Instant> due;
    if (!m_datagramOver) {
        due = m_due;
    }
    if (m_stream && !m_streamTold) {
        due = due ? std::min(*due, m_stream->deadline()) : m_stream->deadline();
    }
    return due;
}

}  // namespace swimscope::watch
