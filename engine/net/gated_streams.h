#pragma once

#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>

#include "engine/io/action.h"
#include "engine/io/failure.h"
#include "engine/net/traffic_gate.h"

namespace swimscope::net {

/// Injects faults into TCP streams. Segments stay in order and are delayed as a TrafficGate
/// decides. A blocked segment is retried, like a TCP retransmission, until the stream is closed or
/// times out.
class GatedStreams {
public:
    using DeliveryCallback = std::function<void(base::Instant now)>;
    /// Destinations for traffic that fault injection has let through.
    struct Callbacks {
        std::function<void(io::Action action)> toSockets;
        /// Queues an input of `bytes` bytes for the state machine.
        std::function<void(std::size_t bytes, DeliveryCallback deliver)> toMachine;
        /// Reports a stream that timed out while dialing or was reset.
        std::function<void(base::Instant now, io::ExchangeId id, const io::NetworkError& error)>
            failed;
    };

    GatedStreams(TrafficGate& gate, Callbacks callbacks)
        : m_gate(gate), m_callbacks(std::move(callbacks)) {}

    // Actions from the state machine.
    void open(base::Instant now, io::OpenStream action);
    void send(base::Instant now, io::SendOnStream action);
    void close(base::Instant now, io::CloseStream action);

    // Input from the sockets.
    void handleAccepted(base::Instant now, io::ExchangeId id, const base::Endpoint& from,
                        DeliveryCallback deliver);
    void handleInput(base::Instant now, io::ExchangeId id, std::size_t bytes,
                     DeliveryCallback deliver);
    /// Closes the stream locally and reports `error` to the state machine.
    void resetStream(base::Instant now, io::ExchangeId id, const io::NetworkError& error);
    /// Handles a failed socket. Data that arrived earlier is still delivered.
    void handleSocketClosed(base::Instant now, io::ExchangeId id, DeliveryCallback deliver);

    /// Delivers all segments that are due.
    void deliverDueSegments(base::Instant now);
    /// Returns when deliverDueSegments() must be called next, or nullopt if nothing is pending.
    std::optional<base::Instant> nextDeadline() const;
    std::size_t size() const { return m_streams.size(); }

private:
    struct Segment {
        std::size_t bytes = 0;
        /// Delivery time, or nullopt while an injected fault blocks the segment.
        std::optional<base::Instant> readyAt;
        DeliveryCallback deliver;
    };
    struct Direction {
        std::deque<Segment> segments;
        base::Instant lastReady{};
        base::Instant retryAt{};
    };
    struct Stream {
        StreamPeerId peerId = 0;
        Direction outgoing;
        Direction incoming;
        /// Time at which the connection attempt times out if an injected fault is still delaying or
        /// blocking it. Cleared when the attempt is let through.
        std::optional<base::Instant> dialDeadline;
        /// Incoming bytes that are waiting for delivery.
        std::size_t bufferedBytes = 0;
        /// True if the state machine has closed the stream and gets no more input for it.
        bool closed = false;
        /// True if the underlying socket is closed.
        bool socketClosed = false;
    };

    void enqueueSegment(base::Instant now, io::ExchangeId id, bool isOutgoing, std::size_t bytes,
                        DeliveryCallback deliver);
    void scheduleSegments(base::Instant now, StreamPeerId peerId, Direction& direction,
                          bool isOutgoing);
    void advanceStream(base::Instant now, io::ExchangeId id);
    void flushOutgoing(base::Instant now, io::ExchangeId id, Stream& stream);
    void flushIncoming(base::Instant now, Stream& stream);
    bool checkFinished(base::Instant now, io::ExchangeId id, Stream& stream);

    TrafficGate& m_gate;
    Callbacks m_callbacks;
    std::map<io::ExchangeId, Stream> m_streams;
};

}  // namespace swimscope::net
