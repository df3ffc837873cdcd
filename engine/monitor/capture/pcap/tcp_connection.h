#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "engine/monitor/capture/pcap/frame_parser.h"
#include "engine/monitor/capture/pcap/reassembly_buffer.h"

namespace swimscope::capture {

/// Collects the first request and the first response of one TCP connection. A message ends when the
/// other side sends new data, when all data up to its FIN has arrived, or at a reset. The sink then
/// receives the bytes before the first gap, up to about kMaxTcpMessageBytes.
class TcpConnection {
public:
    /// `syn` is the SYN or the SYN-ACK, which must also be passed to add().
    TcpConnection(const TcpSegment& syn, PayloadSink& sink);

    /// Returns true if `segment` opens another connection between the same ports.
    bool isReplacedBy(const TcpSegment& segment) const;
    /// Returns true if the segment has data or the FIN of a message that had not ended.
    bool add(const TcpSegment& segment);
    /// Ends both messages.
    void finish();

    bool isFinished() const { return m_request.hasEnded && m_response.hasEnded; }
    std::size_t memory() const { return m_request.buffer.memory() + m_response.buffer.memory(); }

private:
    struct Message {
        /// Without the bytes.
        TransportPayload payload{};
        std::optional<std::uint32_t> firstSequence{};
        ReassemblyBuffer buffer{};
        /// Number of bytes that were sent, including the gaps.
        std::size_t size = 0;
        bool hasFin = false;
        bool hasEnded = false;
    };

    void end(Message& message);

    PayloadSink& m_sink;
    Message m_request;
    Message m_response;
};

}  // namespace swimscope::capture
