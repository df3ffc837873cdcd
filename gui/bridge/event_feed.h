#pragma once

#include <cstddef>
#include <vector>

#include "engine/events/event_batch.h"
#include "engine/session/session.h"

namespace swimscope::gui {

/// Buffers session events and passes them to the models in batches, one batch per event loop
/// iteration, so that a flood of events does not block input and painting. Further events wait in
/// the session's queue. That queue is bounded and reports any events that it drops.
class EventFeed {
public:
    /// Number of events per batch. The models process this many in a few tens of milliseconds. With
    /// smaller batches, most of the time would be spent repainting.
    static constexpr std::size_t kBatchSize = 2000;

    /// Appends the events that the session has produced since the last call.
    void fetchEvents(session::Session& session);
    bool isEmpty() const { return m_next == m_records.size(); }
    /// Returns true if the session's final event has been received. It may still be buffered.
    bool hasEnded() const { return m_ended; }
    /// Removes and returns up to kBatchSize of the oldest events.
    std::vector<events::EventRecord> takeBatch();
    void clear() { *this = EventFeed(); }

private:
    events::EventBatch m_fetched;
    std::vector<events::EventRecord> m_records;
    std::size_t m_next = 0;
    bool m_ended = false;
};

}  // namespace swimscope::gui
