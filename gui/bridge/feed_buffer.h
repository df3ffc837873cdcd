#pragma once

#include <cstddef>
#include <vector>

#include "engine/monitor/events/feed.h"
#include "engine/monitor/session/session.h"

namespace swimscope::gui {

/// Buffers a session's feed and passes it to the models in batches, one batch per event loop
/// iteration, so that a flood of records does not block input and painting. Further records wait in
/// the session's queue. That queue is bounded and reports any records that it drops.
class FeedBuffer {
public:
    /// Number of records per batch. The models process this many in a few tens of milliseconds.
    /// With smaller batches, most of the time would be spent repainting.
    static constexpr std::size_t kBatchSize = 2000;

    /// Appends the records that the session has produced since the last call.
    void fetchFeed(session::Session& session);
    bool isEmpty() const { return m_next == m_records.size(); }
    /// Returns true if the session's final record has been received. It may still be buffered.
    bool hasEnded() const { return m_ended; }
    /// Removes and returns up to kBatchSize of the oldest records.
    std::vector<events::FeedRecord> takeBatch();
    void clear() { *this = FeedBuffer(); }

private:
    events::FeedBatch m_fetched;
    std::vector<events::FeedRecord> m_records;
    std::size_t m_next = 0;
    bool m_ended = false;
};

}  // namespace swimscope::gui
