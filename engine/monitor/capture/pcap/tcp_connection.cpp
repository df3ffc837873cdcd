#include "engine/monitor/capture/pcap/tcp_connection.h"

#include <algorithm>

#include "engine/monitor/capture/pcap/limits.h"

namespace swimscope::capture {

TcpConnection::TcpConnection(const TcpSegment& syn, PayloadSink& sink) : m_sink(sink) {
    const base::Endpoint& client = syn.acknowledgment ? syn.to : syn.from;
    const base::Endpoint& server = syn.acknowledgment ? syn.from : syn.to;
    m_request.payload = {TransportPayload::Kind::TcpRequest, syn.time, client, server};
    m_response.payload = {TransportPayload::Kind::TcpResponse, syn.time, server, client};
    m_request.firstSequence = syn.acknowledgment.value_or(syn.sequence);
}

bool TcpConnection::isReplacedBy(const TcpSegment& segment) const {
    return segment.isSyn && !segment.acknowledgment && segment.sequence != m_request.firstSequence;
}

bool TcpConnection::add(const TcpSegment& segment) {
    if (segment.isReset) {
        finish();
        return false;
    }
    const bool isRequest = segment.from == m_request.payload.from;
    Message& message = isRequest ? m_request : m_response;
    Message& opposite = isRequest ? m_response : m_request;
    if (segment.isSyn) {
        message.firstSequence = segment.sequence;
    }
    if (!message.firstSequence) {
        return false;
    }
    // The unsigned difference handles wraparound, and is huge for data before the start.
    const std::size_t offset = std::uint32_t{segment.sequence - *message.firstSequence};
    if (offset > kMaxTcpMessageBytes) {
        return false;
    }
    const bool hasNewData = segment.size > 0 && offset + segment.size > message.size;
    if (hasNewData && opposite.size > 0) {
        end(opposite);
    }
    if (message.hasEnded || (segment.size == 0 && !segment.isFin)) {
        return false;
    }

    if (message.size == 0) {
        message.payload.time = segment.time;
    }
    if (segment.payload.size() < segment.size) {
        message.payload.cutAt = segment.cutAt;
    }
    message.buffer.insert(offset, segment.payload);
    message.size = std::max(message.size, offset + segment.size);
    message.hasFin |= segment.isFin;
    // A retransmission can fill a gap after the FIN, unless the snapshot length has caused it.
    const bool canGrow =
        message.buffer.contiguous().size() < message.size && !message.payload.cutAt;
    if (message.hasFin && !canGrow) {
        end(message);
    }
    return true;
}

void TcpConnection::finish() {
    end(m_request);
    end(m_response);
}

void TcpConnection::end(Message& message) {
    if (message.hasEnded) {
        return;
    }
    TransportPayload payload = message.payload;
    payload.bytes = message.buffer.contiguous();
    if (!payload.bytes.empty() || payload.cutAt) {
        m_sink.handlePayload(payload);
    }
    message.buffer = {};
    message.hasEnded = true;
}

}  // namespace swimscope::capture
