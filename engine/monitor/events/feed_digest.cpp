#include "engine/monitor/events/feed_digest.h"

#include <algorithm>

namespace swimscope::events {

namespace {

constexpr const char* kStatusKey = "status";

/// Returns the key under which the record replaces earlier ones, or an empty string.
std::string findStateKey(const FeedRecord& record) {
    if (const auto* suspicion = record.as<Suspicion>()) {
        return "suspicion " + suspicion->node;
    }
    if (const auto* session = record.as<SessionUpdate>()) {
        return "session " + std::to_string(static_cast<int>(session->changed));
    }
    const bool isMetrics = record.as<PollerMetrics>() || record.as<NodeMetrics>();
    if (isMetrics || record.as<PolledList>() || record.as<LocalNodeSample>()) {
        return "measurement " + std::to_string(record.as<Measurement>()->index());
    }
    return record.as<JournalHistory>() ? "history" : "";
}

}  // namespace

MessageRef keepLongerPayload(const MessageRef& update, const MessageRecord& earlier) {
    if (update->omitted <= earlier.omitted) {
        return update;
    }
    auto merged = std::make_shared<MessageRecord>(*update);
    merged->payload = earlier.payload;
    merged->omitted = earlier.omitted;
    return merged;
}

void FeedDigest::add(const FeedRecord& record) {
    const std::uint64_t position = ++m_count;
    const std::string key = findStateKey(record);
    const auto* suspicion = record.as<Suspicion>();
    const auto* entry = record.as<JournalEntry>();
    if (const auto* update = record.as<StatusUpdate>()) {
        m_states[kStatusKey] = {position,
                                {record.instant, record.wallTime, StatusUpdate{update->status}}};
    } else if (suspicion && suspicion->hasEnded()) {
        m_states.erase(key);
    } else if (!key.empty()) {
        m_states[key] = {position, record};
    } else if (const auto* message = record.as<MessageRecord>()) {
        store(m_messages, m_messagePositions.emplace(message->id, position).first->second, record);
    } else if (record.as<Measurement>() || (entry && entry->isRoutine)) {
        store(m_routine, position, record);
    } else {
        store(m_notable, position, record);
    }
}

void FeedDigest::store(Log& log, std::uint64_t position, const FeedRecord& record) {
    const auto [stored, isNew] = log.records.try_emplace(position, record);
    if (!isNew) {
        // Only the update of a message reuses a position.
        log.bytes -= estimateSize(stored->second);
        stored->second.value =
            keepLongerPayload(*record.as<MessageRef>(), *stored->second.as<MessageRecord>());
    }
    log.bytes += estimateSize(stored->second);
    while (log.records.size() > m_capacity || log.bytes > m_maxBytes) {
        const FeedRecord& oldest = log.records.begin()->second;
        if (const auto* message = oldest.as<MessageRecord>()) {
            m_messagePositions.erase(message->id);
        }
        log.bytes -= estimateSize(oldest);
        log.records.erase(log.records.begin());
    }
}

std::vector<FeedRecord> FeedDigest::records() const {
    std::vector<std::pair<std::uint64_t, const FeedRecord*>> kept;
    for (const auto& [key, state] : m_states) {
        kept.emplace_back(state.first, &state.second);
        if (key == kStatusKey) {
            kept.emplace_back(0, &state.second);
        }
    }
    for (const Log* log : {&m_routine, &m_notable, &m_messages}) {
        for (const auto& [position, record] : log->records) {
            kept.emplace_back(position, &record);
        }
    }
    std::ranges::sort(kept);
    std::vector<FeedRecord> all;
    all.reserve(kept.size());
    for (const auto& [position, record] : kept) {
        all.push_back(*record);
    }
    return all;
}

}  // namespace swimscope::events
