#pragma once

#include <functional>
#include <mutex>
#include <optional>

#include "engine/monitor/events/feed.h"

namespace swimscope::events {

/// Bounded, thread-safe queue that carries a feed from the engine thread to one consumer. It keeps
/// only the latest status. As the queue fills, it takes these steps in order:
///
/// 1. It truncates payloads beyond half of the byte limit.
/// 2. It drops routine entries, samples and the records of a message that a later one replaces.
/// 3. It drops the incoming messages and most measurements, and adds a JournalKind::RecordsDropped
///    entry.
/// 4. While the rest fills half of the queue, it drops the oldest entries, then suspicions and
///    messages, and then results. The entry has the number of these results.
class FeedQueue {
public:
    static constexpr std::size_t kTruncatedPayloadSize = 512;

    /// `onWake` runs on the producer's thread at most once per batch, and must only wake an event
    /// loop.
    FeedQueue(std::size_t capacity, std::size_t maxBytes, std::function<void()> onWake);

    void put(FeedRecord record);
    /// Moves the pending records into `batch`. Returns false if there are none.
    bool take(FeedBatch& batch);
    /// Returns the total number of dropped records.
    std::uint64_t droppedCount();

private:
    void putStatus(FeedRecord record);
    void putOther(FeedRecord record);
    /// Returns true if the records use more than `eighths` eighths of either limit.
    bool exceeds(std::size_t eighths) const;
    /// Drops the records that match `canDrop`, oldest first, until at most `eighths` are in use.
    /// Returns their number.
    std::size_t drop(std::size_t eighths, const std::function<bool(const FeedRecord&)>& canDrop);
    void dropNonessentialRecords();
    void handleOverflow(base::Instant instant, base::WallTime wallTime);

    const std::size_t m_capacity;
    const std::size_t m_maxBytes;
    const std::function<void()> m_onWake;

    std::mutex m_mutex;
    FeedBatch m_pending;
    /// Total size of the pending records according to estimateSize().
    std::size_t m_bytes = 0;
    /// Index of the pending status.
    std::optional<std::size_t> m_status;
    std::size_t m_droppedResults = 0;
    std::uint64_t m_droppedBefore = 0;
    bool m_isWakePending = false;
};

}  // namespace swimscope::events
