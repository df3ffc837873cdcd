#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/base/random.h"
#include "engine/common/io/action.h"
#include "engine/common/io/failure.h"
#include "engine/simulator/sim/cluster/scheduler.h"
#include "engine/simulator/sim/ids.h"
#include "engine/simulator/sim/network/message_view.h"
#include "engine/simulator/sim/network/network.h"

namespace swimscope::sim {

/// Returns the size of a write in bytes, including an in-memory payload.
std::size_t payloadSize(const io::SendOnStream& data);

/// Returns the error that an operating system would report for a failure.
io::NetworkError networkError(io::Failure failure);

/// A TCP event delivered to a node.
struct StreamInput {
    enum class Kind : std::uint8_t { Accepted, Opened, Data, Ended, Failed };
    Kind kind = Kind::Data;
    io::ExchangeId id;
    /// Remote address; set for Accepted.
    base::Endpoint from;
    io::SendOnStream data;
    /// Failure reason; set for Failed.
    io::Failure failure = io::Failure::Refused;
};

/// Receives TCP events and provides information about the processes at the endpoints.
class StreamHandler {
public:
    virtual ~StreamHandler() = default;
    virtual void onStreamInput(HostId host, StreamInput input) = 0;
    /// Returns the generation (start count) of the host's running process, or 0 if it is not
    /// running.
    virtual std::uint32_t generationOf(HostId host) const = 0;
    virtual io::ExchangeId allocateInboundId(HostId host) = 0;
    virtual const base::Endpoint& addressOf(HostId host) const = 0;
};

/// Simulates TCP connections without modeling individual packets. A closed port refuses
/// connections. A connection attempt across a cut link is retried until it times out. Data arrives
/// in order, so a lost segment delays the following ones. A cut stalls a connection until the link
/// is restored or the retries run out. Terminating a process resets its connections. Writing to a
/// closed end also resets the connection. The kernel of a paused process still accepts connections.
class TcpSimulator {
public:
    struct Totals {
        std::uint64_t dialed = 0;
        std::uint64_t segments = 0;
        std::uint64_t bytes = 0;
    };

    TcpSimulator(Scheduler& scheduler, Network& network, base::Random& random,
                 StreamHandler& handler, MessageListener& listener)
        : m_scheduler(scheduler),
          m_network(network),
          m_random(random),
          m_handler(handler),
          m_listener(listener) {}

    void open(base::Instant now, HostId from, const io::OpenStream& action);
    void send(base::Instant now, HostId from, io::SendOnStream action);
    void close(base::Instant now, HostId from, io::ExchangeId id);
    /// Resets all connections of a host whose process has terminated.
    void onProcessEnded(base::Instant now, HostId host);

    /// Handlers for scheduled events of kind Segment and Connection.
    void handleSegment(base::Instant now, std::uint32_t index);
    void handleConnectionTimer(base::Instant now, std::uint32_t index, std::uint32_t step);

    const Totals& totals() const { return m_totals; }
    /// Returns the number of connections that are not yet released.
    std::size_t open() const { return m_connections.size() - m_free.size(); }

private:
    enum Step : std::uint32_t {
        Redial,
        DialTimeout,
        SynArrives,
        Opened,
        Refused,
        RetransmitDialer,
        RetransmitAcceptor
    };
    /// A TCP segment in flight.
    struct Segment {
        std::uint32_t connection = 0;
        std::uint8_t side = 0;
        bool end = false;
        bool reset = false;
        io::SendOnStream data;
    };
    struct PendingSegment {
        io::SendOnStream data;
        bool end = false;
        bool reset = false;
        /// The part of `data` that has already entered a rate-limited link.
        std::size_t admittedBytes = 0;
        bool wasLost = false;
    };
    struct End {
        HostId host = kNoHost;
        std::uint32_t generation = 0;
        io::ExchangeId id;
        /// True while this end of the connection still delivers events to its node.
        bool live = false;
        bool established = false;
        bool stalled = false;
        std::uint32_t tries = 0;
        base::Instant lastArrival{};
        std::deque<PendingSegment> sendQueue;
    };
    struct Connection {
        std::array<End, 2> ends;
        base::Endpoint to;
        base::Instant dialDeadline{};
        std::uint32_t dialTries = 0;
        /// Number of scheduled events that refer to this connection. The slot is not reused until
        /// it is 0.
        std::uint32_t scheduledEvents = 0;
        bool used = false;
    };
    using Key = std::pair<HostId, io::ExchangeId>;
    struct EndRef {
        std::uint32_t connection = 0;
        std::uint8_t side = 0;
    };

    std::uint32_t allocate();
    void releaseIfDone(std::uint32_t index);
    void scheduleStep(std::uint32_t index, base::Instant at, Step step);
    base::Random& randomFor(HostId from, HostId to);
    bool drawSegmentDelivery(HostId from, HostId to);
    /// Returns the time that a packet with `bytes` of payload spends at rate-limited links, or
    /// nullopt if the packet is lost.
    std::optional<base::Duration> admitPacket(base::Instant now, HostId from, HostId to,
                                              std::size_t bytes);
    base::Duration latency(HostId from, HostId to);
    void runStep(base::Instant now, std::uint32_t index, Step step);
    void dial(base::Instant now, std::uint32_t index);
    void handleSyn(base::Instant now, std::uint32_t index);
    void handleOpened(base::Instant now, std::uint32_t index);
    void fail(std::uint32_t index, std::uint8_t side, io::Failure failure);
    void transmit(base::Instant now, std::uint32_t index, std::uint8_t side);
    void stall(base::Instant now, std::uint32_t index, std::uint8_t side);
    /// `queued` is the time that the segment spends at rate-limited links.
    void sendSegment(base::Instant now, std::uint32_t index, std::uint8_t side,
                     PendingSegment pending, base::Duration queued = {});
    static MessageView describeSegment(base::Instant now, HostId from, HostId to,
                                       const PendingSegment& segment);
    void reset(base::Instant now, std::uint32_t index, std::uint8_t side);
    void detachEnd(End& end);
    bool isProcessRunning(const End& end) const {
        return m_handler.generationOf(end.host) == end.generation;
    }

    Scheduler& m_scheduler;
    Network& m_network;
    base::Random& m_random;
    /// Separate random generator for the traffic of non-members, such as a poller. Adding one to a
    /// simulation then does not change the random numbers that the cluster's hosts get.
    base::Random m_attachedRandom{0x0075};
    StreamHandler& m_handler;
    MessageListener& m_listener;
    std::vector<Connection> m_connections;
    std::vector<std::uint32_t> m_free;
    std::vector<Segment> m_segments;
    std::vector<std::uint32_t> m_freeSegments;
    std::map<Key, EndRef> m_byId;
    Totals m_totals;
};

}  // namespace swimscope::sim
