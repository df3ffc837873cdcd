#pragma once

#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <utility>

#include "engine/events/event_batch.h"

namespace swimscope::events {

/// The one queue between the engine thread and whoever watches, and the one mutex. Bounded, in
/// reports and in bytes: transitions, messages and outcomes are kept; RTT samples of one node merge
/// into the latest, samples and rejections go first; payloads beyond the budget of bytes are cut to
/// kTruncatedPayloadSize; if what must be kept would still overflow, everything becomes one resync
/// Roster and the loss is counted.
class EventQueue {
public:
    using Snapshot = std::function<MemberListing()>;

    /// What is left of a payload for which there is no room.
    static constexpr std::size_t kTruncatedPayloadSize = 512;

    /// `capacity` reports of `maxBytes`; `snapshot` makes the resync roster on the engine thread
    /// and must not call back; `onWake` is called at most once per drained batch, on the putting
    /// thread, and must only wake a loop.
    EventQueue(std::size_t capacity, std::size_t maxBytes, Snapshot snapshot,
               std::function<void()> onWake);

    /// Engine thread.
    void put(EventRecord record);
    /// Any one thread: swaps the waiting reports into `batch`; false when there are none.
    bool take(EventBatch& batch);
    /// All reports ever dropped. Any thread.
    std::uint64_t dropped();

private:
    using SampleKey = std::pair<ObserverId, std::string>;

    void store(EventRecord record);
    bool merge(EventRecord& record);
    bool replaceStatus(EventRecord& record);
    void truncatePayload(EventRecord& record) const;
    bool isFull(std::size_t incomingBytes) const;
    void dropSamples();
    void overflow(const EventRecord& last);

    const std::size_t m_capacity;
    const std::size_t m_maxBytes;
    Snapshot m_snapshot;
    std::function<void()> m_onWake;
    std::mutex m_mutex;
    EventBatch m_pending;
    /// Of the waiting reports, as sizeOf() counts.
    std::size_t m_bytes = 0;
    /// Where the waiting RTT sample of a node is, once the queue is half full.
    std::map<SampleKey, std::size_t> m_samples;
    /// Where the status waits that the next one replaces.
    std::optional<std::size_t> m_status;
    std::uint64_t m_droppedBefore = 0;
    bool m_wakePending = false;
};

}  // namespace swimscope::events
