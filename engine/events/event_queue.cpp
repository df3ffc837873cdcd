#include "engine/events/event_queue.h"

#include <algorithm>

namespace swimscope::events {

namespace {

/// Returns the record's RTT sample, or null. Results of user-requested pings are not samples and
/// are never merged.
const swim::ProbeAnswered* asRttSample(const EventRecord& record) {
    const auto* event = std::get_if<swim::Event>(&record.event);
    const auto* probe = event ? std::get_if<swim::ProbeAnswered>(event) : nullptr;
    return probe && probe->kind != swim::ProbeKind::Application ? probe : nullptr;
}

/// Identifies poller events that may be dropped: ping results, rejected input, intermediate
/// progress and duplicate gossip.
struct IsDroppablePollerEvent {
    bool operator()(const poller::PingCompleted&) const { return true; }
    bool operator()(const poller::InputRejected&) const { return true; }
    bool operator()(const poller::PollProgress& progress) const { return !progress.done; }
    bool operator()(const poller::GossipReceived& gossip) const { return !gossip.isFirst; }
    template <typename SessionEvent>
    bool operator()(const SessionEvent&) const {
        return false;
    }
};

/// Returns true if the event can be dropped without leaving the consumer in an inconsistent state.
bool isDroppable(const EventRecord& record) {
    if (const auto* pollerEvent = std::get_if<poller::PollerEvent>(&record.event)) {
        return std::visit(IsDroppablePollerEvent(), *pollerEvent);
    }
    if (std::holds_alternative<PollerMetrics>(record.event)) {
        return true;
    }
    const auto* traffic = std::get_if<NodeMetrics>(&record.event);
    if (asRttSample(record) || (traffic && traffic->id == 0)) {
        return true;
    }
    const auto* event = std::get_if<swim::Event>(&record.event);
    return event && (std::holds_alternative<swim::PushPullDone>(*event) ||
                     std::holds_alternative<swim::PeerInputRejected>(*event));
}

bool isFindingEvent(const EventRecord& record) {
    return std::holds_alternative<diagnosis::FindingEvent>(record.event);
}

/// Points to an event's payload and to its count of truncated bytes.
struct Payload {
    base::Bytes* bytes = nullptr;
    std::size_t* omitted = nullptr;
};

Payload findPayload(EventRecord& record) {
    if (auto* sent = std::get_if<MessageSent>(&record.event)) {
        return {&sent->payload, &sent->omitted};
    }
    auto* event = std::get_if<app_protocols::AppEvent>(&record.event);
    if (event == nullptr) {
        return {};
    }
    if (auto* message = std::get_if<app_protocols::AppMessage>(event)) {
        return {&message->bytes, &message->omitted};
    }
    if (auto* response = std::get_if<app_protocols::QueryResponse>(event)) {
        return {&response->payload, &response->omitted};
    }
    if (auto* query = std::get_if<app_protocols::QueryReceived>(event)) {
        return {&query->payload, &query->omitted};
    }
    auto* user = std::get_if<app_protocols::UserEvent>(event);
    return user == nullptr ? Payload{} : Payload{&user->payload, &user->omitted};
}

}  // namespace

std::size_t estimateSize(const EventRecord& record) {
    if (const auto* listing = std::get_if<MemberListing>(&record.event)) {
        return listing->members.size() * sizeof(swim::Member);
    }
    if (const auto* arrived = asBulkJoin(record)) {
        return arrived->members.size() * sizeof(swim::Member);
    }
    if (const auto* change = std::get_if<diagnosis::Change>(&record.event)) {
        return change->newcomers.size() * sizeof(wire::IdentityRef);
    }
    if (const auto* update = std::get_if<RecipientsUpdated>(&record.event)) {
        return update->nodes.size() * sizeof(RecipientResult);
    }
    if (const auto* update = std::get_if<SpreadUpdated>(&record.event)) {
        return estimateSize(*update->spread);
    }
    if (const auto* local = std::get_if<LocalNodeSample>(&record.event)) {
        return local->queue.size() * sizeof(QueuedBroadcast);
    }
    if (const auto* notice = std::get_if<SessionNotice>(&record.event)) {
        return notice->text.text().size();
    }
    if (const auto* sample = asRttSample(record)) {
        return sample->payload.size();
    }
    if (const auto* pollerEvent = std::get_if<poller::PollerEvent>(&record.event)) {
        const auto* answered = std::get_if<poller::FetchSucceeded>(pollerEvent);
        return answered == nullptr ? 0
                                   : answered->view->rows.size() * sizeof(poller::ViewRow) +
                                         answered->view->stateBytes();
    }
    const Payload payload = findPayload(const_cast<EventRecord&>(record));
    return payload.bytes == nullptr ? 0 : payload.bytes->size();
}

EventQueue::EventQueue(std::size_t capacity, std::size_t maxBytes, Snapshot snapshot,
                       std::function<void()> onWake)
    : m_capacity(std::max<std::size_t>(capacity, 2)),
      m_maxBytes(maxBytes),
      m_snapshot(std::move(snapshot)),
      m_onWake(std::move(onWake)) {}

void EventQueue::put(EventRecord record) {
    bool wake = false;
    {
        const std::lock_guard lock(m_mutex);
        putLocked(std::move(record));
        wake = !m_wakePending;
        m_wakePending = true;
    }
    if (wake && m_onWake) {
        m_onWake();
    }
}

bool EventQueue::take(EventBatch& batch) {
    batch = EventBatch();
    const std::lock_guard lock(m_mutex);
    m_wakePending = false;
    m_samples.clear();
    m_status.reset();
    m_bytes = 0;
    m_droppedBefore += m_pending.dropped;
    std::swap(batch, m_pending);
    return !batch.records.empty();
}

std::uint64_t EventQueue::droppedCount() {
    const std::lock_guard lock(m_mutex);
    return m_droppedBefore + m_pending.dropped;
}

/// Stores a StatusUpdated event, replacing any pending one. Returns false for other events.
bool EventQueue::replaceStatus(EventRecord& record) {
    if (!std::holds_alternative<StatusUpdated>(record.event)) {
        return false;
    }
    if (m_status) {
        const auto previous = m_pending.records.begin() + static_cast<std::ptrdiff_t>(*m_status);
        if (std::none_of(previous, m_pending.records.end(), isFindingEvent)) {
            *previous = std::move(record);
            return true;
        }
        // A status must not move ahead of the events of its findings.
        m_pending.records.erase(previous);
        m_samples.clear();
    }
    m_status = m_pending.records.size();
    m_pending.records.push_back(std::move(record));
    return true;
}

void EventQueue::putLocked(EventRecord record) {
    if (replaceStatus(record)) {
        return;
    }
    // Merge the RTT samples of a node only once the queue is half full. Until then, keep every
    // sample, because the charts plot them.
    const bool halfFull = m_pending.records.size() >= m_capacity / 2;
    if (halfFull && mergeRttSample(record)) {
        return;
    }
    truncatePayload(record);
    if (isFull(estimateSize(record))) {
        dropNonessentialEvents();
        // If dropping nonessential events freed less than an eighth of the queue, treat it as an
        // overflow, which replaces the queued events with a member list snapshot. Otherwise the
        // queue would soon be full again, and nearly every put() would scan it for events to drop.
        if (isFull(estimateSize(record) + m_maxBytes / 8) ||
            m_pending.records.size() + m_capacity / 8 > m_capacity) {
            handleOverflow(record);
            return;
        }
    }
    m_bytes += estimateSize(record);
    m_pending.records.push_back(std::move(record));
}

bool EventQueue::isFull(std::size_t incomingBytes) const {
    // Always admit one event, because a member list alone may exceed the byte limit.
    const bool overByteLimit = m_bytes > 0 && m_bytes + incomingBytes > m_maxBytes;
    return overByteLimit || m_pending.records.size() >= m_capacity;
}

/// Truncates the event's payload if storing it would fill more than half of the queue's byte limit.
/// This leaves the other half for further events, so a burst of large messages does not overflow
/// the queue.
void EventQueue::truncatePayload(EventRecord& record) const {
    const Payload payload = findPayload(record);
    if (payload.bytes == nullptr || payload.bytes->size() <= kTruncatedPayloadSize) {
        return;
    }
    const bool hasRoom = m_bytes == 0 || m_bytes + payload.bytes->size() <= m_maxBytes / 2;
    if (hasRoom) {
        return;
    }
    *payload.omitted += payload.bytes->size() - kTruncatedPayloadSize;
    *payload.bytes = base::toBytes(base::BytesView(*payload.bytes).first(kTruncatedPayloadSize));
}

bool EventQueue::mergeRttSample(EventRecord& record) {
    const auto* sample = asRttSample(record);
    if (!sample) {
        return false;
    }
    const auto [slot, fresh] = m_samples.emplace(sample->node, m_pending.records.size());
    if (fresh) {
        return false;
    }
    EventRecord& older = m_pending.records[slot->second];
    m_bytes += estimateSize(record);
    m_bytes -= estimateSize(older);
    older = std::move(record);
    ++m_pending.dropped;
    return true;
}

void EventQueue::dropNonessentialEvents() {
    m_pending.dropped += std::erase_if(m_pending.records, isDroppable);
    m_bytes = 0;
    m_status.reset();
    for (std::size_t i = 0; i < m_pending.records.size(); ++i) {
        const EventRecord& record = m_pending.records[i];
        m_bytes += estimateSize(record);
        if (std::holds_alternative<StatusUpdated>(record.event)) {
            m_status = i;
        }
    }
    m_samples.clear();
}

void EventQueue::handleOverflow(const EventRecord& last) {
    m_pending.dropped += m_pending.records.size() + 1;
    std::optional<EventRecord> status;
    if (m_status) {
        status = std::move(m_pending.records[*m_status]);
    }
    std::vector<EventRecord>& kept = m_pending.records;
    kept.push_back(last);
    std::erase_if(kept, std::not_fn(isFindingEvent));
    kept.erase(kept.begin(),
               kept.end() - static_cast<std::ptrdiff_t>(std::min(kept.size(), m_capacity / 2)));
    m_pending.dropped -= kept.size();
    m_samples.clear();
    MemberListing listing = m_snapshot ? m_snapshot() : MemberListing{};
    listing.lost = true;
    m_pending.records.push_back({0, last.instant, last.wallTime, std::move(listing)});
    m_bytes = estimateSize(m_pending.records.back());
    m_status.reset();
    if (status) {
        m_status = m_pending.records.size();
        m_pending.records.push_back(*std::move(status));
    }
}

}  // namespace swimscope::events
