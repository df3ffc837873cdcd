#pragma once

#include <cstdint>
#include <functional>
#include <limits>
#include <map>
#include <utility>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/node/swim/gossip/broadcast_bucket.h"
#include "engine/node/swim/queue_sample.h"
#include "engine/node/swim/shared_bytes.h"

namespace swimscope::swim {

/// Queue of broadcasts to retransmit, like memberlist's TransmitLimitedQueue (protocol.md 5.8).
/// Entries are ordered by fewest transmissions, then longest message, then newest. A broadcast
/// replaces an older one with the same subject, and is dropped when it reaches the retransmit
/// limit. There is one bucket per transmit count, so selection never scans ineligible entries.
class BroadcastQueue {
public:
    /// Caller-chosen ID for tracking the transmissions of an entry through takeTicketUpdates(). 0
    /// disables tracking.
    using Ticket = std::uint64_t;

    struct TicketUpdate {
        Ticket ticket = 0;
        std::uint32_t transmits = 0;
        /// True if the tracked broadcast has left the queue, so that no further update follows.
        bool finished = false;
        /// True if the entry was replaced or evicted before it reached the retransmit limit.
        bool replaced = false;
    };

    /// ID of the node that a broadcast is about. memberlist uses the node name for this purpose.
    /// The ID must be less than kNoSubject.
    using Subject = std::uint32_t;
    /// Subject for a broadcast that is not about a node, like memberlist's UniqueBroadcast. Such a
    /// broadcast never replaces another and is never replaced.
    static constexpr Subject kNoSubject = BroadcastBucket::kMaxSlots;

    /// Appends the encoded broadcast about the given node. The message must have exactly the length
    /// that was passed to queueLazy().
    using Encoder = std::function<void(Subject, base::Bytes&)>;

    BroadcastQueue() = default;
    explicit BroadcastQueue(Encoder encodeEntry) : m_encoder(std::move(encodeEntry)) {}

    /// Queues a broadcast, replacing any older one about the same node (`subject`).
    void queue(Subject subject, SharedBytes bytes, Ticket ticket = 0);
    /// Like queue(), but stores only the length and calls the Encoder for each transmission, to
    /// save memory. The Encoder's output for the subject must not change while the entry is queued.
    void queueLazy(Subject subject, std::size_t length, Ticket ticket = 0);
    /// Drops the broadcast about a node (`subject`), if one is queued.
    void cancel(Subject subject);
    /// Frees the ID of a node (`subject`) for reuse by another node. A queued broadcast about the
    /// old node remains but can no longer be replaced.
    void releaseSubject(Subject subject);

    /// Returns true if the new broadcast supersedes the `older` one.
    using InvalidationPredicate = std::function<bool(base::BytesView older)>;
    /// Queues a broadcast that is not about a particular node. `invalidates` is called for each
    /// broadcast that was queued earlier with this function, and those for which it returns true
    /// are dropped. Broadcasts added with queue() or queueLazy() are not affected. The predicate
    /// may be empty.
    void queuePlain(SharedBytes bytes, const InvalidationPredicate& invalidates, Ticket ticket = 0);

    /// Appends up to `maxCount` messages that fit in `limit` bytes, counting `overhead` bytes for
    /// each. Increments their transmit counts and removes the entries that reach `transmitLimit`.
    /// The appended views are valid until the queue is next modified.
    void takeForTransmit(std::size_t overhead, std::size_t limit, std::uint32_t transmitLimit,
                         std::size_t maxCount, std::vector<base::BytesView>& out);

    /// Drops the lowest-priority entries until at most `max` entries and `maxBytes` bytes remain.
    void prune(std::size_t max, std::size_t maxBytes = std::numeric_limits<std::size_t>::max());
    /// Drops entries longer than `length` bytes, which would never fit in a packet.
    void dropOversized(std::size_t length);
    /// Drops all entries. Those that the caller tracks with a ticket are reported as finished.
    void reset();

    /// Reserves memory for `entries` entries.
    void reserve(std::size_t entries);
    std::size_t size() const { return m_size; }
    /// Returns the total size of all queued messages.
    std::size_t bytes() const { return m_bytes; }
    bool empty() const { return m_size == 0; }
    /// Adds the queue's size to `sample`, and appends messages until `sample` has `maxEntries`.
    void addToSample(QueueSample& sample, std::size_t maxEntries) const;

    /// Prefetches the buckets that the next takeForTransmit() reads first. See Node::prefetch().
    void prefetch() const;

    /// Replaces the contents of `out` with the progress that tracked broadcasts (those with a
    /// ticket) have made since the last call.
    void takeTicketUpdates(std::vector<TicketUpdate>& out);

private:
    struct Entry {
        /// Null if the message is encoded at each transmission.
        SharedBytes message;
        std::uint64_t id : BroadcastBucket::kIdBits = 0;
        Subject subject : 64 - BroadcastBucket::kIdBits = kNoSubject;
        std::uint32_t transmitCount : 30 = 0;
        std::uint32_t plain : 1 = 0;
        std::uint32_t hasTicket : 1 = 0;
        std::uint32_t length = 0;
    };
    /// If `bytes` is null, the message is encoded at each transmission.
    void queue(Subject subject, SharedBytes bytes, std::size_t length, Ticket ticket);
    std::uint32_t allocate(Entry entry);
    void setMessage(std::uint32_t slot, SharedBytes bytes, std::size_t length, Ticket ticket);
    /// Encodes the message of an entry that was queued with queueLazy(), replacing the contents of
    /// `out`.
    void encodeEntry(std::uint32_t slot, base::Bytes& out) const;
    void drop(std::uint32_t slot);
    void insert(std::uint32_t slot);
    BroadcastBucket& ensureBucket(std::size_t transmits);
    /// Increments the transmit count of an entry that was taken from its bucket and appends its
    /// message to `out`. Drops the entry after its last transmission.
    void markTransmitted(std::uint32_t slot, bool isLastTransmit,
                         std::vector<base::BytesView>& out);
    void erase(std::uint32_t slot);
    /// Updates the totals after entries were removed from their bucket.
    void subtractFromTotals(std::size_t entries, std::size_t bytes);
    void retireEntry(std::uint32_t slot, bool replaced);
    void recordTicketUpdate(std::uint32_t slot, bool finished, bool replaced);

    Encoder m_encoder;
    /// Indexed by slot.
    std::vector<Entry> m_entries;
    /// Maps an entry's storage index (slot) to the ID with which the caller tracks its progress.
    /// Few entries are tracked.
    std::map<std::uint32_t, Ticket> m_tickets;
    std::vector<std::uint32_t> m_free;
    /// Indexed by transmit count.
    std::vector<BroadcastBucket> m_buckets;
    /// All buckets before this index are empty.
    std::size_t m_firstBucket = 0;
    /// Indexed by the ID of the node that a broadcast is about. Stores the entry's slot plus one,
    /// or 0 if nothing is queued about that node.
    std::vector<std::uint32_t> m_bySubject;
    std::size_t m_size = 0;
    std::size_t m_bytes = 0;
    /// Upper bound on the length of any entry.
    std::size_t m_longest = 0;
    std::uint64_t m_lastId = 0;
    std::vector<TicketUpdate> m_updates;
    /// Keeps finished messages alive while the caller of takeForTransmit() uses their views.
    std::vector<SharedBytes> m_retired;
    /// Reusable buffers for lazily encoded messages, indexed by position in the output.
    std::vector<base::Bytes> m_encoded;
};

}  // namespace swimscope::swim
