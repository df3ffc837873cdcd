#include "engine/monitor/capture/tap.h"

#include <algorithm>
#include <utility>

#include "engine/monitor/capture/limits.h"

namespace swimscope::capture {

namespace {

/// Calls `dissect` with `security`. The rules for input can reject what the state machine itself
/// sends, so such a packet is dissected again without them.
template <typename Dissect>
std::vector<Part> dissectWith(const wire::Security& security, bool isOutgoing,
                              const Dissect& dissect) {
    std::vector<Part> parts = dissect(security);
    if (!isOutgoing || !isRejected(parts)) {
        return parts;
    }
    wire::Security lenient = security;
    lenient.verifyIncoming = false;
    lenient.skipInboundLabelCheck = false;
    return dissect(lenient);
}

/// Returns true if a packet of the poller is a user message. Piggybacked gossip does not count.
bool isDirectMessage(const Packet& packet) {
    if (packet.hasOnlySize()) {
        // All other requests of the poller are small.
        return packet.isOutgoing();
    }
    const auto first = std::ranges::find_if(packet.parts, &Part::isValidMessage);
    return first != packet.parts.end() && first->messageType() == wire::MessageType::User;
}

Packet makeOwnPacket(base::WallTime time, const base::Endpoint& peer, bool isOutgoing) {
    if (isOutgoing) {
        return {.time = time, .to = peer};
    }
    return {.time = time, .from = peer};
}

}  // namespace

void Tap::datagram(base::Instant now, const base::Endpoint& from, base::BytesView bytes) {
    captureDatagram(from, /*isOutgoing=*/false, bytes);
    m_machine.datagram(now, from, bytes);
}

void Tap::streamOpened(base::Instant now, io::ExchangeId id) {
    if (const auto stream = m_streams.find(id); stream != m_streams.end()) {
        stream->second.isOpen = true;
    }
    m_machine.streamOpened(now, id);
}

void Tap::streamAccepted(base::Instant now, io::ExchangeId id, const base::Endpoint& from) {
    addStream(id, {from, StreamSide::Acceptor, /*isOpen=*/true});
    m_machine.streamAccepted(now, id, from);
}

void Tap::streamData(base::Instant now, io::ExchangeId id, base::BytesView bytes) {
    append(id, /*isOutgoing=*/false, bytes);
    m_machine.streamData(now, id, bytes);
}

void Tap::streamPaused(base::Instant now, io::ExchangeId id) {
    m_machine.streamPaused(now, id);
}

void Tap::streamEnded(base::Instant now, io::ExchangeId id) {
    if (const auto stream = m_streams.find(id); stream != m_streams.end()) {
        flush(stream->second);
    }
    m_machine.streamEnded(now, id);
}

void Tap::streamFailed(base::Instant now, io::ExchangeId id, const io::NetworkError& error) {
    endStream(id);
    m_machine.streamFailed(now, id, error);
}

void Tap::takeActions(std::vector<io::Action>& out) {
    m_machine.takeActions(out);
    if (!m_queue.isEnabled() && m_streams.empty() && !m_sources.inspectsAllDatagrams()) {
        return;
    }
    for (const io::Action& action : out) {
        if (const auto* datagram = std::get_if<io::SendDatagram>(&action)) {
            captureDatagram(datagram->to, /*isOutgoing=*/true, datagram->bytes);
        } else if (const auto* open = std::get_if<io::OpenStream>(&action)) {
            addStream(open->id, {open->to});
        } else if (const auto* send = std::get_if<io::SendOnStream>(&action)) {
            append(send->id, /*isOutgoing=*/true, send->bytes);
        } else if (const auto* close = std::get_if<io::CloseStream>(&action)) {
            endStream(close->id);
        }
    }
}

void Tap::captureDatagram(const base::Endpoint& peer, bool isOutgoing, base::BytesView bytes) {
    const bool isAdmitted = m_queue.isEnabled() && m_queue.admit(m_sources.now());
    if (!isAdmitted && !m_sources.inspectsAllDatagrams()) {
        return;
    }
    const auto dissect = [bytes](const wire::Security& security) {
        return dissectDatagram(bytes, security);
    };
    Packet packet = makeOwnPacket(m_sources.wallTime(), peer, isOutgoing);
    packet.parts = dissectWith(m_sources.security(), isOutgoing, dissect);
    addPacket(std::move(packet), isAdmitted);
}

void Tap::addStream(io::ExchangeId id, Stream stream) {
    if (!m_queue.isEnabled()) {
        return;
    }
    if (m_streams.size() < kMaxStreams) {
        m_streams.emplace(id, std::move(stream));
    } else {
        m_queue.addDropped(1);
    }
}

void Tap::append(io::ExchangeId id, bool isOutgoing, base::BytesView bytes) {
    const auto found = m_streams.find(id);
    if (found == m_streams.end()) {
        return;
    }
    Stream& stream = found->second;
    if (stream.isOutgoing != isOutgoing) {
        flush(stream);
    }
    if (stream.size == 0) {
        stream.isOutgoing = isOutgoing;
        stream.since = m_sources.wallTime();
    }
    const bool hasSkippedBytes = stream.pending.size() < stream.size;
    stream.size += bytes.size();
    const bool isTooLarge = m_queue.isBackground() && stream.size > kMaxBackgroundStreamBytes;
    if (hasSkippedBytes || isTooLarge) {
        takePending(stream);
        return;
    }
    if (m_pendingBytes + bytes.size() > kMaxStreamBytes) {
        takePending(stream);
        m_streams.erase(found);
        m_queue.addDropped(1);
        return;
    }
    stream.pending.insert(stream.pending.end(), bytes.begin(), bytes.end());
    m_pendingBytes += bytes.size();
}

void Tap::flush(Stream& stream) {
    const base::Bytes bytes = takePending(stream);
    const std::size_t size = std::exchange(stream.size, 0);
    if (size == 0 || !stream.isOpen || !m_queue.isEnabled()) {
        return;
    }
    if (!m_queue.admit(m_sources.now())) {
        return;
    }
    Packet packet = makeOwnPacket(stream.since, stream.peer, stream.isOutgoing);
    packet.isTcp = true;
    if (bytes.empty()) {
        packet.parts.push_back({.size = size});
    } else {
        const bool isRequest = stream.isOutgoing == (stream.localSide == StreamSide::Dialer);
        const StreamSide sender = isRequest ? StreamSide::Dialer : StreamSide::Acceptor;
        const auto dissect = [&](const wire::Security& security) {
            return dissectStream(bytes, sender, security);
        };
        packet.parts = dissectWith(m_sources.security(), stream.isOutgoing, dissect);
    }
    addPacket(std::move(packet), /*isAdmitted=*/true);
}

void Tap::endStream(io::ExchangeId id) {
    if (auto stream = m_streams.extract(id)) {
        flush(stream.mapped());
    }
}

base::Bytes Tap::takePending(Stream& stream) {
    m_pendingBytes -= stream.pending.size();
    return std::exchange(stream.pending, {});
}

void Tap::addPacket(Packet packet, bool isAdmitted) {
    packet.isMeasurement =
        m_sources.involvesPoller(packet.peer(), packet.isTcp) && !isDirectMessage(packet);
    const bool isWanted = m_sources.inspect(packet);
    if (isWanted && isAdmitted) {
        m_queue.add(std::move(packet));
    }
}

}  // namespace swimscope::capture
