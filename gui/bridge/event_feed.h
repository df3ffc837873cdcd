#pragma once

#include <cstddef>
#include <vector>

#include "engine/events/event_batch.h"
#include "engine/session/session.h"

namespace swimscope::gui {

/// What a session has reported, on its way to the models: a slice for each turn of the event loop,
/// so that a flood leaves keys, painting and signals their turns. What waits behind it stays in the
/// session's mailbox, which is bounded and says when it lost something.
class EventFeed {
public:
    /// Some hundredths of a second's work for the models. Of smaller ones painting what is shown of
    /// each would take most of the time.
    static constexpr std::size_t kSliceSize = 2000;

    /// Adds what the session has reported since the last call.
    void fill(session::Session& session);
    bool isEmpty() const { return m_next == m_records.size(); }
    /// The session has said its last word, which may still wait here.
    bool hasEnded() const { return m_ended; }
    /// The next of them, in order.
    std::vector<events::EventRecord> takeSlice();
    void clear() { *this = EventFeed(); }

private:
    events::EventBatch m_batch;
    std::vector<events::EventRecord> m_records;
    std::size_t m_next = 0;
    bool m_ended = false;
};

}  // namespace swimscope::gui
