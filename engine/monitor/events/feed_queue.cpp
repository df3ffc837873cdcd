#include "engine/monitor/events/feed_queue.h"

#include <algorithm>
#include <map>
#include <utility>

#include "engine/monitor/events/journal_writer.h"

namespace swimscope::events {

namespace {

bool isNonessential(const FeedRecord& record) {
    if (const auto* entry = record.as<JournalEntry>()) {
        return entry->isRoutine;
    }
    if (const auto* round = record.as<PollRound>()) {
        return !round->done;
    }
    return record.as<Ping>() || record.as<PollerMetrics>() || record.as<NodeMetrics>();
}

bool isDroppedOnOverflow(const FeedRecord& record) {
    if (const auto* message = record.as<MessageRecord>()) {
        return !message->isOutgoing();
    }
    if (const auto* result = record.as<CommandResult>()) {
        return !result->final;
    }
    if (const auto* entry = record.as<JournalEntry>()) {
        return entry->kind == JournalKind::RecordsDropped;
    }
    return record.as<Measurement>() && !record.as<PollRound>();
}

bool isSessionStart(const FeedRecord& record) {
    return record.asChangeOf(SessionUpdate::Part::Start) != nullptr;
}

/// Keeps the last `limit` elements.
template <typename Element>
void prependList(std::vector<Element> earlier, std::vector<Element>& list, std::size_t limit) {
    std::ranges::move(list, std::back_inserter(earlier));
    list = std::move(earlier);
    if (list.size() > limit) {
        list.erase(list.begin(), list.end() - static_cast<std::ptrdiff_t>(limit));
    }
}

}  // namespace

FeedQueue::FeedQueue(std::size_t capacity, std::size_t maxBytes, std::function<void()> onWake)
    : m_capacity(capacity), m_maxBytes(maxBytes), m_onWake(std::move(onWake)) {}

void FeedQueue::put(FeedRecord record) {
    std::unique_lock lock(m_mutex);
    if (record.as<StatusUpdate>()) {
        putStatus(std::move(record));
    } else {
        putOther(std::move(record));
    }
    const bool wasPending = std::exchange(m_isWakePending, true);
    lock.unlock();
    if (!wasPending && m_onWake) {
        m_onWake();
    }
}

bool FeedQueue::take(FeedBatch& batch) {
    batch = FeedBatch();
    const std::lock_guard lock(m_mutex);
    m_isWakePending = false;
    m_status.reset();
    m_bytes = 0;
    m_droppedResults = 0;
    m_droppedBefore += m_pending.dropped;
    std::swap(batch, m_pending);
    return !batch.records.empty();
}

std::uint64_t FeedQueue::droppedCount() {
    const std::lock_guard lock(m_mutex);
    return m_droppedBefore + m_pending.dropped;
}

void FeedQueue::putStatus(FeedRecord record) {
    std::vector<FeedRecord>& records = m_pending.records;
    if (m_status) {
        const auto previous = records.begin() + static_cast<std::ptrdiff_t>(*m_status);
        auto& earlier = std::get<StatusUpdate>(previous->value);
        auto& update = std::get<StatusUpdate>(record.value);
        const bool hasFindingEvents = !update.findingEvents.empty();
        prependList(std::move(earlier.findingEvents), update.findingEvents, m_capacity / 2);
        prependList(std::move(earlier.changes), update.changes, m_capacity / 2);
        if (!hasFindingEvents && std::none_of(previous, records.end(), isSessionStart)) {
            *previous = std::move(record);
            return;
        }
        // A status must not move ahead of the entries of its findings, or of a re-attach, at which
        // the consumer discards its status.
        records.erase(previous);
    }
    m_status = records.size();
    records.push_back(std::move(record));
}

void FeedQueue::putOther(FeedRecord record) {
    // A single record may exceed the byte limit, so the room is made before the next one.
    if (m_pending.records.size() >= m_capacity || m_bytes > m_maxBytes) {
        dropNonessentialRecords();
        // With less room, nearly every call would scan the queue.
        if (exceeds(7)) {
            handleOverflow(record.instant, record.wallTime);
        }
    }
    const auto* message = record.as<MessageRecord>();
    const bool hasRoom = m_bytes == 0 || m_bytes + estimateSize(record) <= m_maxBytes / 2;
    if (message && !hasRoom && message->payload->size() > kTruncatedPayloadSize) {
        auto truncated = std::make_shared<MessageRecord>(*message);
        truncated->truncatePayload(kTruncatedPayloadSize);
        record.value = MessageRef(std::move(truncated));
    }
    m_bytes += estimateSize(record);
    m_pending.records.push_back(std::move(record));
}

bool FeedQueue::exceeds(std::size_t eighths) const {
    return m_pending.records.size() > m_capacity * eighths / 8 ||
           m_bytes > m_maxBytes / 8 * eighths;
}

std::size_t FeedQueue::drop(std::size_t eighths,
                            const std::function<bool(const FeedRecord&)>& canDrop) {
    std::vector<FeedRecord>& records = m_pending.records;
    std::size_t dropped = 0;
    for (std::size_t i = 0; i < records.size(); ++i) {
        const bool needsRoom = records.size() - dropped > m_capacity * eighths / 8 ||
                               m_bytes > m_maxBytes / 8 * eighths;
        if (records[i].as<StatusUpdate>()) {
            m_status = i - dropped;
        } else if (needsRoom && canDrop(records[i])) {
            m_bytes -= estimateSize(records[i]);
            ++dropped;
            continue;
        }
        if (dropped > 0) {
            records[i - dropped] = std::move(records[i]);
        }
    }
    records.resize(records.size() - dropped);
    m_pending.dropped += dropped;
    return dropped;
}

void FeedQueue::dropNonessentialRecords() {
    std::map<MessageId, const MessageRecord*> latest;
    for (const FeedRecord& record : m_pending.records) {
        if (const auto* message = record.as<MessageRecord>()) {
            latest[message->id] = message;
        }
    }
    drop(0, [&latest](const FeedRecord& record) {
        const auto* message = record.as<MessageRecord>();
        return message ? message->isUpdate && latest[message->id] != message
                       : isNonessential(record);
    });
}

void FeedQueue::handleOverflow(base::Instant instant, base::WallTime wallTime) {
    drop(0, isDroppedOnOverflow);
    drop(4, [](const FeedRecord& record) {
        return record.as<JournalEntry>() || record.as<Measurement>();
    });
    drop(4, [](const FeedRecord& record) {
        return record.as<Suspicion>() || record.as<MessageRecord>();
    });
    m_droppedResults +=
        drop(4, [](const FeedRecord& record) { return record.as<CommandResult>() != nullptr; });
    // Only a hostile remote engine sends this many session updates.
    drop(4, [](const FeedRecord&) { return true; });

    JournalEntry entry{
        .kind = JournalKind::RecordsDropped,
        .severity = JournalSeverity::Warning,
        .text = base::phrase("Some events were dropped because they were read too slowly"),
        .source = base::verbatim("Swimscope")};
    if (m_droppedResults > 0) {
        entry.text = base::phrase(
            "Some events were dropped because they were read too slowly (command results: {0})",
            m_droppedResults);
    }
    JournalSequence().stamp(entry, wallTime);
    // The next record can be an entry with the same time.
    --entry.id;
    m_pending.records.push_back({instant, wallTime, std::move(entry)});
    m_bytes += estimateSize(m_pending.records.back());
}

}  // namespace swimscope::events
