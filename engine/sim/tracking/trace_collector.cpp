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

bool isSameState(const TraceStateChange& first, const TraceStateChange& other) {
    return first.state == other.state && first.incarnation == other.incarnation;
}

/// Returns the entries within the time window, ordered by time. The result begins with the entry
/// that was current for each host at the start of the window.
template <typename Entry, typename HostGetter>
std::vector<Entry> sliceWindow(const std::vector<Entry>& all, base::Instant from,
                               base::Instant until, HostGetter hostOf) {
    std::map<HostId, Entry> first;
    std::vector<Entry> later;
    for (const Entry& entry : all) {
        if (entry.at <= from) {
            first.insert_or_assign(hostOf(entry), entry);
        } else if (entry.at <= until) {
            later.push_back(entry);
        }
    }
    std::vector<Entry> result;
    for (auto& [host, entry] : first) {
        entry.at = from;
        result.push_back(entry);
    }
    result.insert(result.end(), later.begin(), later.end());
    return result;
}

}  // namespace

TraceCollector::TraceCollector(const Cluster& cluster, HostId subject)
    : m_cluster(cluster),
      m_subject(subject),
      m_startedAt(cluster.now()),
      m_segmentCount(cluster.traffic().streamMessages),
      m_security(cluster.options().security.toWireSecurity()) {
    resolveSubjectName();
    cluster.forEachMessage([this](const MessageView& message) { onMessageSent(message); });
    recordHostStatusChanges();
    updateAllStates();
}

/// Looks up the name of the traced node if it is not known yet. That node may be added to the
/// cluster after recording has started.
void TraceCollector::resolveSubjectName() {
    if (m_name.empty() && indexOf(m_subject) < m_cluster.size()) {
        m_name = m_cluster.host(m_subject).name();
    }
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
        const TraceStateChange row = lookUpState(view.from);
        if (row.state) {
            message.update = TraceUpdate{*row.state, row.incarnation};
        }
    }
    return message;
}

void TraceCollector::readDatagram(const MessageView& view, TraceMessage& message) {
    PacketSummary summary(m_name);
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
    m_dirty.push_back(view.to);
    if (TraceMessage* message = takeInFlight(view.serial)) {
        message->arrival = m_cluster.now();
    }
}

void TraceCollector::onEvent(const events::EventRecord& record) {
    m_dirty.push_back(record.observer);
}

void TraceCollector::onFaultApplied(base::Instant, const Fault&) {
    recordHostStatusChanges();
    updateAllStates();
}

void TraceCollector::update() {
    for (const HostId host : m_dirty) {
        if (!isAttachedMachine(host)) {
            updateState(host);
        }
    }
    m_dirty.clear();
    collectTcpSegments();
    if (m_cluster.now() >= m_nextFullScan) {
        recordHostStatusChanges();
        updateAllStates();
    }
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

TraceStateChange TraceCollector::lookUpState(HostId id) const {
    TraceStateChange entry{m_cluster.now(), id, std::nullopt, 0};
    if (isAttachedMachine(id) || !m_cluster.host(id).isRunning()) {
        return entry;
    }
    const swim::MemberTable& table = m_cluster.host(id).node().table();
    if (const swim::Slot slot = table.find(m_name); slot != swim::MemberTable::kNone) {
        entry.state = table.state(slot);
        entry.incarnation = table.incarnation(slot);
    }
    return entry;
}

void TraceCollector::updateState(HostId host) {
    const TraceStateChange now = lookUpState(host);
    const std::size_t index = indexOf(host);
    if (index < m_lastStates.size() && isSameState(m_lastStates[index], now)) {
        return;
    }
    if (index >= m_lastStates.size()) {
        m_lastStates.resize(index + 1);
    }
    m_lastStates[index] = now;
    if (m_stateChanges.size() < kMaxTraceChanges) {
        m_stateChanges.push_back(now);
        ++m_changes;
    }
}

void TraceCollector::updateAllStates() {
    resolveSubjectName();
    m_nextFullScan = m_cluster.now() + kCoverageInterval;
    for (std::size_t i = 0; i < m_cluster.size(); ++i) {
        updateState(static_cast<HostId>(i + 1));
    }
}

void TraceCollector::recordHostStatusChanges() {
    for (std::size_t i = 0; i < m_cluster.size(); ++i) {
        const auto host = static_cast<HostId>(i + 1);
        const HostStatus now = hostStatus(m_cluster, host);
        if (i < m_lastStatuses.size() && m_lastStatuses[i] == now) {
            continue;
        }
        m_lastStatuses.resize(std::max(m_lastStatuses.size(), i + 1));
        m_lastStatuses[i] = now;
        if (m_statusChanges.size() < kMaxTraceChanges) {
            m_statusChanges.push_back({m_cluster.now(), host, now});
            ++m_changes;
        }
    }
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
    m_stateChanges = sliceWindow(m_stateChanges, when, base::Instant::max(),
                                 [](const TraceStateChange& item) { return item.observer; });
    m_statusChanges = sliceWindow(m_statusChanges, when, base::Instant::max(),
                                  [](const TraceStatusChange& item) { return item.host; });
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
    trace.stateChanges = sliceWindow(m_stateChanges, from, trace.until,
                                     [](const TraceStateChange& item) { return item.observer; });
    trace.statusChanges = sliceWindow(m_statusChanges, from, trace.until,
                                      [](const TraceStatusChange& item) { return item.host; });
}

}  // namespace swimscope::sim
