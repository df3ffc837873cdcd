#include "engine/events/event_digest.h"

#include <algorithm>

#include "engine/events/event_queue.h"

namespace swimscope::events {

namespace {

template <typename... Events, typename Variant>
bool holdsAnyOf(const Variant* event) {
    return event != nullptr && (std::holds_alternative<Events>(*event) || ...);
}

/// Returns true if the event makes earlier events of its kind obsolete.
bool describesState(const SessionEvent& event) {
    return holdsAnyOf<SessionStarted, ConnectionState, PollingState, PollerMetrics, NodeMetrics,
                      LocalNodeSample, StatusUpdated, diagnosis::SuspectedNode>(&event) ||
           holdsAnyOf<poller::FetchSucceeded>(std::get_if<poller::PollerEvent>(&event));
}

bool isRoutineEvent(const SessionEvent& event) {
    return std::holds_alternative<poller::PollerEvent>(event) ||
           holdsAnyOf<swim::ProbeAnswered, swim::ProbeFailed, swim::PushPullDone,
                      swim::PeerInputRejected>(std::get_if<swim::Event>(&event));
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
    Log& log = isRoutineEvent(record.event) ? m_routine : m_notable;
    log.records.push_back({++m_count, record});
    log.bytes += estimateSize(record);
    while (log.records.size() > m_capacity || log.bytes > m_maxBytes) {
        log.bytes -= estimateSize(log.records.front().record);
        log.records.pop_front();
    }
}

std::vector<EventRecord> EventDigest::records() const {
    std::vector<const Numbered*> kept;
    for (const auto& state : m_states) {
        kept.push_back(&state.second);
    }
    for (const Log* log : {&m_routine, &m_notable}) {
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
