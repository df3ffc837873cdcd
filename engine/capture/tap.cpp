#include "engine/capture/tap.h"

#include <utility>

#include "engine/capture/limits.h"

namespace swimscope::capture {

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
    if (!m_queue.isEnabled() && m_streams.empty()) {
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
    if (m_queue.isEnabled() && m_queue.admit(m_sources.now())) {
        m_queue.add({.time = m_sources.wallTime(),
                     .isOutgoing = isOutgoing,
                     .peer = peer,
                     .parts = dissectDatagram(bytes, selectSecurity(isOutgoing))});
    }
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
    if (m_pendingBytes + bytes.size() > kMaxStreamBytes) {
        m_pendingBytes -= stream.pending.size();
        m_streams.erase(found);
        m_queue.addDropped(1);
        return;
    }
    if (stream.pending.empty()) {
        stream.isOutgoing = isOutgoing;
        stream.since = m_sources.wallTime();
    }
    stream.pending.insert(stream.pending.end(), bytes.begin(), bytes.end());
    m_pendingBytes += bytes.size();
}

void Tap::flush(Stream& stream) {
    const base::Bytes bytes = std::exchange(stream.pending, {});
    m_pendingBytes -= bytes.size();
    if (bytes.empty() || !stream.isOpen || !m_queue.isEnabled()) {
        return;
    }
    if (!m_queue.admit(m_sources.now())) {
        return;
    }
    const bool isRequest = stream.isOutgoing == (stream.localSide == StreamSide::Dialer);
    m_queue.add(
        {.time = stream.since,
         .isOutgoing = stream.isOutgoing,
         .isTcp = true,
         .peer = stream.peer,
         .parts = dissectStream(bytes, isRequest ? StreamSide::Dialer : StreamSide::Acceptor,
                                selectSecurity(stream.isOutgoing))});
}

void Tap::endStream(io::ExchangeId id) {
    if (auto stream = m_streams.extract(id)) {
        flush(stream.mapped());
    }
}

wire::Security Tap::selectSecurity(bool isOutgoing) const {
    wire::Security security = m_sources.security();
    if (isOutgoing) {
        security.verifyIncoming = false;
        security.skipInboundLabelCheck = false;
    }
    return security;
}

}  // namespace swimscope::capture
