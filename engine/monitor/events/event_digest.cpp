#include "engine/monitor/events/event_digest.h"

#include <algorithm>

namespace swimscope::events {

namespace {

template <typename... Events, typename Variant>
bool holdsAnyOf(const Variant* event) {
    return event != nullptr && (std::holds_alternative<Events>(*event) || ...);
}

/// Returns true if the event makes earlier events of its kind obsolete.
bool describesState(const SessionEvent& event) {
    return holdsAnyOf<SessionStarted, ConnectionState, PollingState, CaptureState, PollerMetrics,
                      NodeMetrics, LocalNodeSample, StatusEvaluated, diagnosis::SuspectedNode>(
               &event) ||
           holdsAnyOf<poller::FetchSucceeded>(std::get_if<poller::PollerEvent>(&event));
}

bool isRoutineEvent(const SessionEvent& event) {
    if (const auto* local = std::get_if<swim::Event>(&event)) {
        return !std::holds_alternative<swim::CommandResult>(*local);
    }
    return holdsAnyOf<poller::PollerEvent, app_protocols::AppEvent, SessionNotice>(&event);
}

}  // namespace

void EventDigest::add(const EventRecord& record) {
    if (describesState(record.event)) {
        const auto* suspected = std::get_if<diagnosis::SuspectedNode>(&record.event);
        const std::pair key(record.event.index(), suspected ? suspected->node : std::string());
        if (suspected && suspected->suspicions.empty()) {
            m_states.erase(key);
        } else {
            m_states.insert_or_assign(key, Numbered{++m_count, record});
        }
        return;
    }
    if (std::holds_alternative<JournalEntry>(record.event)) {
        append(m_journal, record);
    } else {
        append(isRoutineEvent(record.event) ? m_routine : m_notable, record);
    }
}

void EventDigest::append(Log& log, const EventRecord& record) {
    if (EventRecord* earlier = findEarlierMessage(record)) {
        log.bytes -= estimateSize(earlier->event);
        earlier->event = record.event;
    } else {
        log.records.push_back({++m_count, record});
    }
    log.bytes += estimateSize(record.event);
    while (log.records.size() > m_capacity || log.bytes > m_maxBytes) {
        log.bytes -= estimateSize(log.records.front().record.event);
        log.records.pop_front();
    }
}

EventRecord* EventDigest::findEarlierMessage(const EventRecord& record) {
    const auto* update = std::get_if<MessageRef>(&record.event);
    if (!update || !(*update)->isUpdate) {
        return nullptr;
    }
    for (Numbered& kept : m_notable.records) {
        const auto* message = std::get_if<MessageRef>(&kept.record.event);
        if (message && (*message)->id == (*update)->id) {
            return &kept.record;
        }
    }
    return nullptr;
}

std::vector<EventRecord> EventDigest::records() const {
    std::vector<const Numbered*> kept;
    for (const auto& state : m_states) {
        kept.push_back(&state.second);
    }
    for (const Log* log : {&m_routine, &m_notable, &m_journal}) {
        for (const Numbered& numbered : log->records) {
            kept.push_back(&numbered);
        }
    }
    std::ranges::sort(kept, {}, &Numbered::number);
    std::vector<EventRecord> all;
    all.reserve(kept.size());
    for (const Numbered* numbered : kept) {
        all.push_back(numbered->record);
    }
    return all;
}

}  // namespace swimscope::events
