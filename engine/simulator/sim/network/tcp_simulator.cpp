#include "engine/simulator/sim/network/tcp_simulator.h"

#include <algorithm>

#include "engine/simulator/sim/limits.h"
#include "engine/simulator/sim/network/link.h"

namespace swimscope::sim {

io::NetworkError networkError(io::Failure failure) {
    using io::Failure;
    switch (failure) {
        case Failure::Refused:
            return {failure, base::phrase("connection refused")};
        case Failure::TimedOut:
            return {failure, base::phrase("connection timed out")};
        case Failure::Reset:
            return {failure, base::phrase("connection reset by peer")};
        case Failure::Unreachable:
            return {failure, base::phrase("No route to host")};
        case Failure::NoNetwork:
            return {failure, base::phrase("Network is unreachable")};
        case Failure::Forbidden:
            return {failure, base::phrase("Operation not permitted")};
        case Failure::AddressUnavailable:
        case Failure::Other:
            break;
    }
    return {failure, base::phrase("network error")};
}

std::size_t payloadSize(const io::SendOnStream& data) {
    return data.payload == nullptr ? data.bytes.size() : data.payload->size();
}

std::uint32_t TcpSimulator::allocate() {
    if (!m_free.empty()) {
        const std::uint32_t index = m_free.back();
        m_free.pop_back();
        m_connections[index] = Connection{};
        m_connections[index].used = true;
        return index;
    }
    m_connections.emplace_back().used = true;
    return static_cast<std::uint32_t>(m_connections.size() - 1);
}

void TcpSimulator::releaseIfDone(std::uint32_t index) {
    Connection& connection = m_connections[index];
    if (!connection.used || connection.scheduledEvents > 0) {
        return;
    }
    for (const End& end : connection.ends) {
        const bool isInUse = end.live && isProcessRunning(end);
        const bool hasQueuedData = end.established && !end.sendQueue.empty();
        if (isInUse || hasQueuedData) {
            return;
        }
    }
    for (End& end : connection.ends) {
        detachEnd(end);
    }
    connection.used = false;
    m_free.push_back(index);
}

void TcpSimulator::detachEnd(End& end) {
    end.live = false;
    if (const auto found = m_byId.find({end.host, end.id});
        found != m_byId.end() &&
        &m_connections[found->second.connection].ends[found->second.side] == &end) {
        m_byId.erase(found);
    }
}

void TcpSimulator::scheduleStep(std::uint32_t index, base::Instant at, Step step) {
    ++m_connections[index].scheduledEvents;
    m_scheduler.schedule(at, ScheduledEventKind::Connection, index, step);
}

base::Random& TcpSimulator::randomFor(HostId from, HostId to) {
    return isAttachedMachine(from) || isAttachedMachine(to) ? m_attachedRandom : m_random;
}

bool TcpSimulator::drawSegmentDelivery(HostId from, HostId to) {
    return m_network.canReach(from, to, Transport::Stream) &&
           !occursWithProbability(m_network.link(from, to).loss, randomFor(from, to));
}

std::optional<base::Duration> TcpSimulator::admitPacket(base::Instant now, HostId from, HostId to,
                                                        std::size_t bytes) {
    return drawSegmentDelivery(from, to) ? m_network.admit(now, from, to, Transport::Stream, bytes)
                                         : std::nullopt;
}

base::Duration TcpSimulator::latency(HostId from, HostId to) {
    return m_network.link(from, to).latency.draw(randomFor(from, to));
}

void TcpSimulator::open(base::Instant now, HostId from, const io::OpenStream& action) {
    const std::uint32_t index = allocate();
    ++m_totals.dialed;
    Connection& connection = m_connections[index];
    connection.to = action.to;
    connection.dialDeadline = now + action.timeout;
    End& end = connection.ends[0];
    end.host = from;
    end.generation = m_handler.generationOf(from);
    end.id = action.id;
    end.live = true;
    m_byId[{from, action.id}] = {index, 0};
    dial(now, index);
}

void TcpSimulator::dial(base::Instant now, std::uint32_t index) {
    Connection& connection = m_connections[index];
    const HostId from = connection.ends[0].host;
    const HostId to = m_network.hostAt(connection.to);
    const auto syn = to == kNoHost ? std::nullopt : admitPacket(now, from, to, 0);
    if (const auto synAck = syn ? admitPacket(now, to, from, 0) : std::nullopt) {
        scheduleStep(index, now + *syn + *synAck + latency(from, to), SynArrives);
        return;
    }
    m_listener.onMessageLost({.transport = Transport::Stream,
                              .from = from,
                              .to = to,
                              .sent = now,
                              .isRetransmission = connection.dialTries > 0});
    const base::Instant next = now + kFirstRedial * (std::int64_t{1} << connection.dialTries++);
    if (next < connection.dialDeadline) {
        scheduleStep(index, next, Redial);
    } else {
        scheduleStep(index, std::max(now, connection.dialDeadline), DialTimeout);
    }
}

void TcpSimulator::handleSyn(base::Instant now, std::uint32_t index) {
    Connection& connection = m_connections[index];
    const HostId from = connection.ends[0].host;
    const HostId to = m_network.hostAt(connection.to);
    const base::Duration back = latency(to == kNoHost ? from : to, from);
    if (to == kNoHost || m_handler.generationOf(to) == 0) {
        scheduleStep(index, now + back, Refused);
        return;
    }
    End& end = connection.ends[1];
    end.host = to;
    end.generation = m_handler.generationOf(to);
    end.id = m_handler.allocateInboundId(to);
    end.live = true;
    end.established = true;
    m_byId[{to, end.id}] = {index, 1};
    scheduleStep(index, now + back, Opened);
    StreamInput input;
    input.kind = StreamInput::Kind::Accepted;
    input.id = end.id;
    // memberlist ignores the source port, so a fixed one is sufficient.
    input.from = {m_handler.addressOf(from).ip, 40000};
    m_handler.onStreamInput(to, std::move(input));
}

void TcpSimulator::handleOpened(base::Instant now, std::uint32_t index) {
    End& end = m_connections[index].ends[0];
    end.established = true;
    if (!isProcessRunning(end)) {
        reset(now, index, 0);
        return;
    }
    if (end.live) {
        StreamInput input;
        input.kind = StreamInput::Kind::Opened;
        input.id = end.id;
        m_handler.onStreamInput(end.host, std::move(input));
    }
    transmit(now, index, 0);
}

void TcpSimulator::fail(std::uint32_t index, std::uint8_t side, io::Failure failure) {
    End& end = m_connections[index].ends[side];
    end.sendQueue.clear();
    if (!end.live) {
        return;
    }
    const bool runs = isProcessRunning(end);
    StreamInput input;
    input.kind = StreamInput::Kind::Failed;
    input.id = end.id;
    input.failure = failure;
    const HostId host = end.host;
    detachEnd(end);
    if (runs) {
        m_handler.onStreamInput(host, std::move(input));
    }
}

void TcpSimulator::send(base::Instant now, HostId from, io::SendOnStream action) {
    const auto found = m_byId.find({from, action.id});
    if (found == m_byId.end()) {
        return;
    }
    const EndRef position = found->second;
    End& end = m_connections[position.connection].ends[position.side];
    end.sendQueue.push_back(PendingSegment{std::move(action), false, false});
    transmit(now, position.connection, position.side);
}

void TcpSimulator::close(base::Instant now, HostId from, io::ExchangeId id) {
    const auto found = m_byId.find({from, id});
    if (found == m_byId.end()) {
        return;
    }
    const EndRef position = found->second;
    End& end = m_connections[position.connection].ends[position.side];
    end.sendQueue.push_back(PendingSegment{{}, true, false});
    detachEnd(end);
    transmit(now, position.connection, position.side);
    releaseIfDone(position.connection);
}

void TcpSimulator::onProcessEnded(base::Instant now, HostId host) {
    std::vector<EndRef> positions;
    for (auto it = m_byId.lower_bound({host, io::ExchangeId{0}});
         it != m_byId.end() && it->first.first == host; ++it) {
        positions.push_back(it->second);
    }
    for (const EndRef& position : positions) {
        reset(now, position.connection, position.side);
        releaseIfDone(position.connection);
    }
}

void TcpSimulator::reset(base::Instant now, std::uint32_t index, std::uint8_t side) {
    End& end = m_connections[index].ends[side];
    detachEnd(end);
    end.sendQueue.clear();
    end.stalled = false;
    const HostId to = m_connections[index].ends[1u - side].host;
    // A reset is not retransmitted. If it is lost, the peer finds out on its next write.
    if (end.established && to != kNoHost && drawSegmentDelivery(end.host, to)) {
        sendSegment(now, index, side, PendingSegment{{}, false, true});
    }
}

void TcpSimulator::transmit(base::Instant now, std::uint32_t index, std::uint8_t side) {
    End& end = m_connections[index].ends[side];
    while (end.established && !end.stalled && !end.sendQueue.empty()) {
        const End& peer = m_connections[index].ends[1u - side];
        PendingSegment& next = end.sendQueue.front();
        const std::size_t remaining = payloadSize(next.data) - next.admittedBytes;
        const auto queued = admitPacket(now, end.host, peer.host, std::min(remaining, kMss));
        if (!queued) {
            if (remaining > 0) {
                m_listener.onMessageLost(describeSegment(now, end.host, peer.host, next));
            }
            next.wasLost = true;
            stall(now, index, side);
            return;
        }
        end.tries = 0;
        // A write passes a rate-limited link packet by packet. A closed peer resets it at once.
        if (remaining > kMss && *queued > base::Duration::zero() && peer.live) {
            next.admittedBytes += kMss;
            continue;
        }
        PendingSegment pending = std::move(next);
        end.sendQueue.pop_front();
        sendSegment(now, index, side, std::move(pending), *queued);
    }
}

void TcpSimulator::stall(base::Instant now, std::uint32_t index, std::uint8_t side) {
    End& end = m_connections[index].ends[side];
    if (end.tries >= kMaxTries) {
        fail(index, side, io::Failure::TimedOut);
        return;
    }
    end.stalled = true;
    scheduleStep(index, now + kFirstRetry * (std::int64_t{1} << end.tries++),
                 side == 0 ? RetransmitDialer : RetransmitAcceptor);
}

MessageView TcpSimulator::describeSegment(base::Instant now, HostId from, HostId to,
                                          const PendingSegment& segment) {
    return {.transport = Transport::Stream,
            .from = from,
            .to = to,
            .sent = now,
            .size = payloadSize(segment.data),
            .bytes = segment.data.bytes,
            .isRetransmission = segment.wasLost};
}

void TcpSimulator::sendSegment(base::Instant now, std::uint32_t index, std::uint8_t side,
                               PendingSegment pending, base::Duration queued) {
    Connection& connection = m_connections[index];
    End& end = connection.ends[side];
    const HostId to = connection.ends[1u - side].host;
    const base::Instant arrival = std::max(now + queued + latency(end.host, to), end.lastArrival);
    end.lastArrival = arrival;
    ++m_totals.segments;
    m_totals.bytes += payloadSize(pending.data);
    std::uint32_t slot = 0;
    if (m_freeSegments.empty()) {
        slot = static_cast<std::uint32_t>(m_segments.size());
        m_segments.emplace_back();
    } else {
        slot = m_freeSegments.back();
        m_freeSegments.pop_back();
    }
    if (MessageView message = describeSegment(now, end.host, to, pending); message.size > 0) {
        message.arrival = arrival;
        m_listener.onMessageSent(message);
    }
    m_segments[slot] = Segment{index, side, pending.end, pending.reset, std::move(pending.data)};
    ++connection.scheduledEvents;
    m_scheduler.schedule(arrival, ScheduledEventKind::Segment, slot);
}

void TcpSimulator::handleSegment(base::Instant now, std::uint32_t slot) {
    Segment segment = std::move(m_segments[slot]);
    m_segments[slot] = Segment{};
    m_freeSegments.push_back(slot);
    const std::uint32_t index = segment.connection;
    const auto side = static_cast<std::uint8_t>(1u - segment.side);
    End& end = m_connections[index].ends[side];
    if (segment.reset) {
        fail(index, side, io::Failure::Reset);
    } else if (!end.live || !isProcessRunning(end)) {
        if (!segment.end) {
            reset(now, index, side);
        }
    } else {
        StreamInput input;
        input.kind = segment.end ? StreamInput::Kind::Ended : StreamInput::Kind::Data;
        input.id = end.id;
        input.data = std::move(segment.data);
        m_handler.onStreamInput(end.host, std::move(input));
    }
    // Decrement the count only after the handler has returned. Otherwise a node that closes the
    // connection in its handler could free the slot while it is still in use.
    --m_connections[index].scheduledEvents;
    releaseIfDone(index);
}

void TcpSimulator::handleConnectionTimer(base::Instant now, std::uint32_t index,
                                         std::uint32_t step) {
    const bool dialing = step <= SynArrives;
    const End& dialer = m_connections[index].ends[0];
    if (!dialing || (dialer.live && isProcessRunning(dialer))) {
        runStep(now, index, static_cast<Step>(step));
    }
    --m_connections[index].scheduledEvents;
    releaseIfDone(index);
}

void TcpSimulator::runStep(base::Instant now, std::uint32_t index, Step step) {
    switch (step) {
        case Redial:
            dial(now, index);
            break;
        case DialTimeout:
            fail(index, 0, io::Failure::TimedOut);
            break;
        case SynArrives:
            handleSyn(now, index);
            break;
        case Opened:
            handleOpened(now, index);
            break;
        case Refused:
            fail(index, 0, io::Failure::Refused);
            break;
        case RetransmitDialer:
        case RetransmitAcceptor: {
            const std::uint8_t side = step == RetransmitDialer ? 0 : 1;
            m_connections[index].ends[side].stalled = false;
            transmit(now, index, side);
            break;
        }
    }
}

}  // namespace swimscope::sim
