#include "engine/poller/fetch/stream_ping.h"

#include <utility>
#include <variant>

namespace swimscope::poller {

StreamPing::StreamPing(base::Instant now, PollerContext& context, const base::Endpoint& address,
                       std::string name, base::Duration timeout)
    : TcpRequest(context, address, name, timeout),
      m_name(std::move(name)),
      m_seqNo(context.sender.nextSeqNo()),
      m_deadline(now + timeout) {}

void StreamPing::sendRequest(base::Instant now) {
    m_requestedAt = now;
    m_decoder = std::make_unique<wire::StreamDecoder>(context().peerSecurity.forResponses(),
                                                      wire::StreamDecoder::Role::Dialer);
    ++context().pings;
    context().sender.sendStreamPing(stream(), address(), m_seqNo, m_name, requestSecurity());
}

void StreamPing::read(base::Instant now, base::BytesView bytes) {
    const auto progress = m_decoder->feed(bytes);
    if (progress == wire::StreamDecoder::Progress::NeedMore) {
        return;
    }
    if (progress == wire::StreamDecoder::Progress::Done) {
        recordEncryption(*m_decoder);
        const auto* ack = std::get_if<wire::Ack>(&m_decoder->message());
        const bool isExpectedAck = ack != nullptr && ack->seqNo == m_seqNo;
        if (isExpectedAck &&
            (m_decoder->keyIndex() || context().canTrustPlaintext(address(), m_name))) {
            m_rtt = now - m_requestedAt;
        }
        m_ignoresNames = std::holds_alternative<wire::PushPull>(m_decoder->message());
    }
    chargeDecompression(*m_decoder);
    finish();
}

void StreamPing::handleError(base::Instant, const io::NetworkError& error) {
    if (!isConnectionAccepted()) {
        m_connectionError = error;
    }
    finish();
}

void StreamPing::expire(base::Instant now) {
    if (!isDone() && now >= m_deadline) {
        m_timedOut = true;
        finish();
    }
}

}  // namespace swimscope::poller
