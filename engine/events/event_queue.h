#pragma once

#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <utility>

#include "engine/events/event_batch.h"

namespace swimscope::events {

/// Estimates the heap memory used by an event, in bytes. Ignores small fields such as names.
std::size_t estimateSize(const EventRecord& record);

/// Bounded, thread-safe queue that carries events from the engine thread to the consumer. Both the
/// number of events and their total size are limited. As the queue fills, it keeps only the latest
/// RTT sample per node, truncates payloads to kTruncatedPayloadSize, and drops nonessential events
/// such as RTT samples and reports of rejected input. State changes, messages and command results
/// are preserved. If the queue still overflows, it counts its events as dropped and replaces them
/// with one MemberListing, from which the consumer can resynchronize. The status and the latest
/// finding events, up to half the capacity, survive an overflow.
class EventQueue {
public:
    using Snapshot = std::function<MemberListing()>;

    /// Size in bytes to which payloads are truncated when the queue runs out of space.
    static constexpr std::size_t kTruncatedPayloadSize = 512;

    /// Creates a queue for up to `capacity` events and `maxBytes` bytes. After an overflow,
    /// `snapshot` builds the member list that replaces the lost events. It runs on the engine
    /// thread and must not call into the queue. `onWake` runs on the producer thread at most once
    /// per batch and must only wake an event loop.
    EventQueue(std::size_t capacity, std::size_t maxBytes, Snapshot snapshot,
               std::function<void()> onWake);

    /// Appends an event. Call from the engine thread.
    void put(EventRecord record);
    /// Swaps the pending events into `batch`. Returns false if there are none. Call from a single
    /// consumer thread.
    bool take(EventBatch& batch);
    /// Returns the total number of dropped events. Thread-safe.
    std::uint64_t droppedCount();

private:
    void putLocked(EventRecord record);
    bool mergeRttSample(EventRecord& record);
    bool replaceStatus(EventRecord& record);
    void truncatePayload(EventRecord& record) const;
    bool isFull(std::size_t incomingBytes) const;
    void dropNonessentialEvents();
    void handleOverflow(const EventRecord& last);

    const std::size_t m_capacity;
    const std::size_t m_maxBytes;
    Snapshot m_snapshot;
    std::function<void()> m_onWake;
    std::mutex m_mutex;
    EventBatch m_pending;
    /// Total size of the pending events according to estimateSize().
    std::size_t m_bytes = 0;
    /// Index of each node's pending RTT sample. Maintained once the queue is half full.
    std::map<std::string, std::size_t> m_samples;
    /// Index of the pending StatusUpdated event, which the next one replaces.
    std::optional<std::size_t> m_status;
    std::uint64_t m_droppedBefore = 0;
    bool m_wakePending = false;
};

}  // namespace swimscope::events
