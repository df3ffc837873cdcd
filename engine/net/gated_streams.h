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

/// Streams that pass a gate: every piece in its order, as late as the gate says. What cannot pass
/// waits and is tried again, as TCP does, until whoever waits for it gives up.
class GatedStreams {
public:
    using Deliver = std::function<void(base::Instant now)>;
    /// Where things go when they have passed.
    struct Callbacks {
        std::function<void(io::Action action)> toSockets;
        /// An input of so many bytes for the machine, about this stream.
        std::function<void(std::size_t bytes, Deliver deliver)> toMachine;
        /// Dialling was not answered in time.
        std::function<void(base::Instant now, io::ExchangeId id, const io::NetworkError& error)>
            failed;
    };

    GatedStreams(TrafficGate& gate, Callbacks callbacks)
        : m_gate(gate), m_callbacks(std::move(callbacks)) {}

    // What the machine asks for.
    void open(base::Instant now, io::OpenStream action);
    void send(base::Instant now, io::SendOnStream action);
    void close(base::Instant now, io::CloseStream action);

    // What the sockets tell.
    void handleAccepted(base::Instant now, io::ExchangeId id, const base::Endpoint& from,
                        Deliver deliver);
    void handleInput(base::Instant now, io::ExchangeId id, std::size_t bytes, Deliver deliver);
    /// Breaks it off at our end, and tells the machine why.
    void resetStream(base::Instant now, io::ExchangeId id, const io::NetworkError& error);
    /// The socket is gone; what has arrived before is still handed on.
    void handleSocketClosed(base::Instant now, io::ExchangeId id, Deliver deliver);

    /// Moves on what is due.
    void pump(base::Instant now);
    /// When pump() is wanted.
    std::optional<base::Instant> next() const;
    std::size_t size() const { return m_streams.size(); }

private:
    struct Segment {
        std::size_t bytes = 0;
        /// Nothing: the gate has not let it through yet.
        std::optional<base::Instant> readyAt;
        Deliver deliver;
    };
    struct Direction {
        std::deque<Segment> segments;
        base::Instant lastReady{};
        base::Instant retryAt{};
    };
    struct Stream {
        StreamPeerId party = 0;
        Direction outgoing;
        Direction incoming;
        /// The sockets have not been asked to dial yet; after this it has failed.
        std::optional<base::Instant> dialDeadline;
        /// That have arrived and wait.
        std::size_t bufferedBytes = 0;
        /// The machine has closed it and hears no more.
        bool closed = false;
        /// The socket has gone.
        bool socketClosed = false;
    };

    void add(base::Instant now, io::ExchangeId id, bool isOutgoing, std::size_t bytes,
             Deliver deliver);
    void scheduleSegments(base::Instant now, StreamPeerId party, Direction& direction,
                          bool isOutgoing);
    void advance(base::Instant now, io::ExchangeId id);
    void flushOutgoing(base::Instant now, io::ExchangeId id, Stream& stream);
    void flushIncoming(base::Instant now, Stream& stream);
    bool checkFinished(base::Instant now, io::ExchangeId id, Stream& stream);

    TrafficGate& m_gate;
    Callbacks m_callbacks;
    std::map<io::ExchangeId, Stream> m_streams;
};

}  // namespace swimscope::net
