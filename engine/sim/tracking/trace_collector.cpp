#include "engine/sim/tracking/trace_collector.h"

#include <algorithm>

#include "engine/sim/limits.h"
#include "engine/wire/message_codec.h"

namespace swimscope::sim {

namespace {

/// Extracts a packet's kind, its sequence number and any update about one member.
class PacketSummary final : public wire::PacketSink {
public:
    explicit PacketSummary(std::string_view name) : m_name(name) {}

    void onMessage(wire::MessageType type, base::BytesView body) override {
        wire::Scratch scratch;
        switch (type) {
            case wire::MessageType::Ping:
                return handleProbe(MessageKind::Ping, wire::decodePing(body, scratch));
            case wire::MessageType::IndirectPing:
                return handleProbe(MessageKind::IndirectPing,
                                   wire::decodeIndirectPing(body, scratch));
            case wire::MessageType::Ack:
                return handleReply(MessageKind::Ack, wire::decodeAck(body, scratch));
            case wire::MessageType::Nack:
                return handleReply(MessageKind::Nack, wire::decodeNack(body, scratch));
            case wire::MessageType::Alive:
                return handleUpdate(swim::State::Alive, wire::decodeAlive(body, scratch));
            case wire::MessageType::Suspect:
                return handleUpdate(swim::State::Suspect, wire::decodeSuspect(body, scratch));
            case wire::MessageType::Dead:
                return handleDead(wire::decodeDead(body, scratch));
            default:
                return;
        }
    }
    void onPacketFault(wire::PacketFault, const base::LocalizedText&, base::BytesView) override {}

    std::optional<MessageKind> kind;
    std::uint32_t seqNo = 0;
    bool namesTarget = false;
    std::optional<TraceUpdate> subjectUpdate;

private:
    template <typename Read>
    void handleProbe(MessageKind messageKind, const Read& read) {
        if (read && !kind) {
            kind = messageKind;
            seqNo = read->seqNo;
            namesTarget = read->node == m_name;
        }
    }
    template <typename Read>
    void handleReply(MessageKind messageKind, const Read& read) {
        if (read && !kind) {
            kind = messageKind;
            seqNo = read->seqNo;
        }
    }
    template <typename Read>
    void handleUpdate(swim::State state, const Read& read) {
        if (read && read->node == m_name) {
            subjectUpdate = TraceUpdate{state, read->incarnation};
        }
    }
    template <typename Read>
    void handleDead(const Read& read) {
        if (read) {
            handleUpdate(read->node == read->from ? swim::State::Left : swim::State::Dead, read);
        }
    }

    std::string_view m_name;
};

}  // namespace

TraceCollector::TraceCollector(const Cluster& cluster, HostId subject)
    : m_cluster(cluster),
      m_subject(subject),
      m_states(cluster, subject),
      m_startedAt(cluster.now()),
      m_segmentCount(cluster.traffic().streamMessages),
      m_security(cluster.options().security.toWireSecurity()) {
    cluster.forEachMessage([this](const MessageView& message) { onMessageSent(message); });
}

TraceMessage TraceCollector::makeTraceMessage(const MessageView& view) {
    TraceMessage message;
    message.serial = view.serial;
    message.kind = view.kind;
    message.from = view.from;
    message.to = view.to;
    message.sent = view.sent;
    message.arrival = view.arrival;
    message.size = static_cast<std::uint32_t>(view.size);
    message.aboutSubject = view.from == m_subject || view.to == m_subject;
    if (view.kind != MessageKind::Stream) {
        readDatagram(view, message);
    } else if (view.bytes.empty() && view.size > 0) {
        // A push/pull that is passed in memory has no bytes to decode. It carries the sender's
        // whole member list, so read the traced node's state from that list instead.
        const TraceStateChange row = m_states.lookUpState(view.from);
        if (row.state) {
            message.update = TraceUpdate{*row.state, row.incarnation};
        }
    }
    return message;
}

void TraceCollector::readDatagram(const MessageView& view, TraceMessage& message) {
    PacketSummary summary(m_states.subjectName());
    m_decoder.decode(view.bytes, m_security, summary);
    message.kind = summary.kind.value_or(view.kind);
    message.probeSeqNo = summary.seqNo;
    message.update = summary.subjectUpdate;
    if (summary.namesTarget) {
        message.aboutSubject = true;
        m_probes.insert({view.from, summary.seqNo});
        if (m_probes.size() > kMaxTraceMessages) {
            m_probes.erase(m_probes.begin());
        }
    } else if (message.kind == MessageKind::Ack || message.kind == MessageKind::Nack) {
        message.aboutSubject = message.aboutSubject || m_probes.contains({view.to, summary.seqNo});
    }
}

void TraceCollector::storeMessage(TraceMessage message) {
    ++m_changes;
    const bool about = message.aboutSubject || message.update.has_value();
    MessageBuffer& buffer = about ? m_subjectMessages : m_otherMessages;
    if (buffer.messages.size() >= kMaxTraceMessages / 2) {
        ++buffer.omitted;
        return;
    }
    if (message.serial != 0 && !message.lost) {
        m_inFlight[message.serial] = {about, buffer.discarded + buffer.messages.size()};
    }
    buffer.messages.push_back(message);
}

TraceMessage* TraceCollector::takeInFlight(std::uint64_t serial) {
    const auto found = m_inFlight.find(serial);
    if (found == m_inFlight.end()) {
        return nullptr;
    }
    const BufferRef ref = found->second;
    m_inFlight.erase(found);
    MessageBuffer& buffer = ref.aboutSubject ? m_subjectMessages : m_otherMessages;
    return ref.number < buffer.discarded ? nullptr
                                         : &buffer.messages[ref.number - buffer.discarded];
}

void TraceCollector::onMessageSent(const MessageView& message) {
    storeMessage(makeTraceMessage(message));
}

void TraceCollector::onMessageLost(const MessageView& view) {
    ++m_changes;
    if (view.serial == 0) {
        TraceMessage message = makeTraceMessage(view);
        message.arrival.reset();
        message.lost = true;
        return storeMessage(message);
    }
    if (TraceMessage* message = takeInFlight(view.serial)) {
        message->arrival = m_cluster.now();
        message->lost = true;
    }
}

void TraceCollector::onMessageArrived(const MessageView& view) {
    ++m_changes;
    m_states.markDirty(view.to);
    if (TraceMessage* message = takeInFlight(view.serial)) {
        message->arrival = m_cluster.now();
    }
}

void TraceCollector::onEvent(const events::EventRecord& record) {
    m_states.markDirty(record.observer);
}

void TraceCollector::onFaultApplied(base::Instant, const Fault&) {
    m_states.scanAllHosts();
}

void TraceCollector::update() {
    m_states.update();
    collectTcpSegments();
}

void TraceCollector::collectTcpSegments() {
    const std::uint64_t segments = m_cluster.traffic().streamMessages;
    if (segments == m_segmentCount) {
        return;
    }
    m_segmentCount = segments;
    if (m_segmentsAt != m_cluster.now()) {
        m_segmentsAt = m_cluster.now();
        m_currentSegments.clear();
    }
    std::vector<TraceMessage> before = m_currentSegments;
    m_cluster.forEachMessage([this, &before](const MessageView& view) {
        if (view.serial != 0 || view.sent != m_segmentsAt) {
            return;
        }
        const TraceMessage message = makeTraceMessage(view);
        const auto known = std::find(before.begin(), before.end(), message);
        if (known != before.end()) {
            before.erase(known);
            return;
        }
        m_currentSegments.push_back(message);
        storeMessage(message);
    });
}

void TraceCollector::discardBefore(base::Instant when) {
    for (MessageBuffer* buffer : {&m_subjectMessages, &m_otherMessages}) {
        while (!buffer->messages.empty() &&
               std::max(buffer->messages.front().sent,
                        buffer->messages.front().arrival.value_or(base::Instant{})) < when) {
            buffer->messages.pop_front();
            ++buffer->discarded;
        }
        buffer->omitted = 0;
    }
    m_states.discardBefore(when);
    m_startedAt = std::max(m_startedAt, when);
}

void TraceCollector::fillTrace(MessageTrace& trace) const {
    const base::Instant from = trace.window.from;
    trace.messages.clear();
    for (const MessageBuffer* buffer : {&m_subjectMessages, &m_otherMessages}) {
        for (const TraceMessage& message : buffer->messages) {
            if (message.sent <= trace.until && message.arrival.value_or(message.sent) >= from) {
                trace.messages.push_back(message);
            }
        }
    }
    std::stable_sort(trace.messages.begin(), trace.messages.end(),
                     [](const TraceMessage& a, const TraceMessage& b) { return a.sent < b.sent; });
    trace.omittedMessages = m_subjectMessages.omitted + m_otherMessages.omitted;
    m_states.fillTrace(trace);
}

}  // namespace swimscope::sim
