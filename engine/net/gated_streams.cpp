#include "engine/net/gated_streams.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "engine/net/limits.h"

namespace swimscope::net {

using io::ExchangeId;

void GatedStreams::open(base::Instant now, io::OpenStream action) {
    Stream& stream = m_streams[action.id];
    stream.peerId = m_gate.identifyPeer(action.to, /*dialed=*/true);
    stream.dialDeadline = now + action.timeout;
    const ExchangeId id = action.id;
    enqueueSegment(now, id, /*isOutgoing=*/true, 0,
                   [this, action = std::move(action)](base::Instant) mutable {
                       m_streams[action.id].dialDeadline.reset();
                       m_callbacks.toSockets(std::move(action));
                   });
}

void GatedStreams::send(base::Instant now, io::SendOnStream action) {
    const ExchangeId id = action.id;
    const std::size_t bytes = action.bytes.size();
    enqueueSegment(now, id, /*isOutgoing=*/true, bytes,
                   [this, action = std::move(action)](base::Instant) mutable {
                       m_callbacks.toSockets(std::move(action));
                   });
}

void GatedStreams::close(base::Instant now, io::CloseStream action) {
    const auto found = m_streams.find(action.id);
    if (found == m_streams.end()) {
        return;
    }
    found->second.closed = true;
    found->second.incoming.segments.clear();
    advanceStream(now, action.id);
}

void GatedStreams::handleAccepted(base::Instant now, ExchangeId id, const base::Endpoint& from,
                                  DeliveryCallback deliver) {
    m_streams[id].peerId = m_gate.identifyPeer(from, /*dialed=*/false);
    enqueueSegment(now, id, /*isOutgoing=*/false, 0, std::move(deliver));
}

void GatedStreams::handleInput(base::Instant now, ExchangeId id, std::size_t bytes,
                               DeliveryCallback deliver) {
    const auto found = m_streams.find(id);
    if (found == m_streams.end()) {
        return;
    }
    if (found->second.bufferedBytes + bytes > kMaxBufferedStreamBytes) {
        resetStream(now, id,
                    {io::Failure::Reset, base::phrase("too much data buffered on the connection")});
        return;
    }
    found->second.bufferedBytes += bytes;
    enqueueSegment(now, id, /*isOutgoing=*/false, bytes, std::move(deliver));
}

void GatedStreams::resetStream(base::Instant now, ExchangeId id, const io::NetworkError& error) {
    if (m_streams.erase(id) > 0) {
        m_callbacks.toSockets(io::CloseStream{id});
        m_callbacks.failed(now, id, error);
    }
}

void GatedStreams::handleSocketClosed(base::Instant now, ExchangeId id, DeliveryCallback deliver) {
    const auto found = m_streams.find(id);
    if (found == m_streams.end()) {
        return;
    }
    found->second.socketClosed = true;
    found->second.outgoing.segments.clear();
    enqueueSegment(now, id, /*isOutgoing=*/false, 0, std::move(deliver));
}

void GatedStreams::enqueueSegment(base::Instant now, ExchangeId id, bool isOutgoing,
                                  std::size_t bytes, DeliveryCallback deliver) {
    const auto found = m_streams.find(id);
    if (found == m_streams.end() || found->second.closed ||
        (isOutgoing && found->second.socketClosed)) {
        if (found != m_streams.end()) {
            advanceStream(now, id);
        }
        return;
    }
    Direction& direction = isOutgoing ? found->second.outgoing : found->second.incoming;
    direction.segments.push_back({bytes, std::nullopt, std::move(deliver)});
    advanceStream(now, id);
}

/// Asks the fault injection policy (TrafficGate) for the delay of each segment that has no delivery
/// time yet, in order.
void GatedStreams::scheduleSegments(base::Instant now, StreamPeerId peerId, Direction& direction,
                                    bool isOutgoing) {
    for (Segment& segment : direction.segments) {
        if (segment.readyAt) {
            continue;
        }
        if (now < direction.retryAt) {
            return;
        }
        const auto delay = m_gate.segmentDelay(now, peerId, isOutgoing, segment.bytes);
        if (!delay) {
            direction.retryAt = now + kGateRetry;
            return;
        }
        direction.lastReady = std::max(direction.lastReady, now + *delay);
        segment.readyAt = direction.lastReady;
    }
}

void GatedStreams::advanceStream(base::Instant now, ExchangeId id) {
    Stream& stream = m_streams[id];
    scheduleSegments(now, stream.peerId, stream.outgoing, /*isOutgoing=*/true);
    scheduleSegments(now, stream.peerId, stream.incoming, /*isOutgoing=*/false);
    flushOutgoing(now, id, stream);
    flushIncoming(now, stream);
    if (checkFinished(now, id, stream)) {
        m_streams.erase(id);
    }
}

void GatedStreams::flushOutgoing(base::Instant now, ExchangeId id, Stream& stream) {
    auto& segments = stream.outgoing.segments;
    while (!segments.empty() && segments.front().readyAt && *segments.front().readyAt <= now) {
        const DeliveryCallback deliver = std::move(segments.front().deliver);
        segments.pop_front();
        deliver(now);
    }
    if (!stream.closed) {
        return;
    }
    // The state machine has closed the stream. If an injected fault is still blocking the next
    // segment, discard the remaining segments so that the socket can be closed.
    if (!segments.empty() && !segments.front().readyAt) {
        segments.clear();
    }
    if (segments.empty() && !stream.socketClosed && !stream.dialDeadline) {
        stream.socketClosed = true;
        m_callbacks.toSockets(io::CloseStream{id});
    }
}

void GatedStreams::flushIncoming(base::Instant now, Stream& stream) {
    auto& segments = stream.incoming.segments;
    while (!segments.empty() && segments.front().readyAt && *segments.front().readyAt <= now) {
        Segment segment = std::move(segments.front());
        segments.pop_front();
        stream.bufferedBytes -= segment.bytes;
        m_callbacks.toMachine(segment.bytes, std::move(segment.deliver));
    }
}

bool GatedStreams::checkFinished(base::Instant now, ExchangeId id, Stream& stream) {
    if (stream.dialDeadline && !stream.closed && *stream.dialDeadline <= now) {
        m_callbacks.failed(now, id, {io::Failure::TimedOut, base::phrase("Connection timed out")});
        return true;
    }
    const bool closedBeforeDial =
        stream.dialDeadline && stream.closed && stream.outgoing.segments.empty();
    return closedBeforeDial || (stream.socketClosed && stream.incoming.segments.empty());
}

void GatedStreams::deliverDueSegments(base::Instant now) {
    std::vector<ExchangeId> ids;
    for (const auto& [id, stream] : m_streams) {
        ids.push_back(id);
    }
    for (const ExchangeId id : ids) {
        if (m_streams.contains(id)) {
            advanceStream(now, id);
        }
    }
}

std::optional<base::Instant> GatedStreams::nextDeadline() const {
    base::Instant soonest = base::Instant::max();
    for (const auto& [id, stream] : m_streams) {
        for (const Direction* direction : {&stream.outgoing, &stream.incoming}) {
            if (!direction->segments.empty()) {
                soonest = std::min(
                    soonest, direction->segments.front().readyAt.value_or(direction->retryAt));
            }
        }
        soonest = std::min(soonest, stream.dialDeadline.value_or(base::Instant::max()));
    }
    return soonest == base::Instant::max() ? std::nullopt : std::optional(soonest);
}

}  // namespace swimscope::net
