#include "engine/node/swim/gossip/broadcast_queue.h"

#include <algorithm>
#include <utility>

#include "engine/common/base/check.h"
#include "engine/common/base/prefetch.h"

namespace swimscope::swim {

namespace {

/// The queue has one bucket per transmit count. This is a sequence of entries that were taken from
/// one bucket for transmission and will be requeued in the next.
struct TakenRun {
    std::size_t transmits = 0;
    std::size_t length = 0;
    /// Index of the first entry in the list of taken entries.
    std::size_t begin = 0;
    std::size_t count = 0;
};

}  // namespace

void BroadcastQueue::reserve(std::size_t entries) {
    m_entries.reserve(entries);
    m_bySubject.reserve(entries + 1);
}

std::uint32_t BroadcastQueue::allocate(Entry entry) {
    std::uint32_t slot = 0;
    if (m_free.empty()) {
        slot = static_cast<std::uint32_t>(m_entries.size());
        base::check(slot < BroadcastBucket::kMaxSlots);
        m_entries.emplace_back();
    } else {
        slot = m_free.back();
        m_free.pop_back();
    }
    m_entries[slot] = std::move(entry);
    return slot;
}

void BroadcastQueue::setMessage(std::uint32_t slot, SharedBytes bytes, std::size_t length,
                                Ticket ticket) {
    Entry& entry = m_entries[slot];
    if (entry.hasTicket != 0) {
        m_tickets.erase(slot);
    }
    entry.message = std::move(bytes);
    entry.length = static_cast<std::uint32_t>(length);
    entry.transmitCount = 0;
    entry.hasTicket = ticket != 0;
    if (ticket != 0) {
        m_tickets.emplace(slot, ticket);
    }
}

void BroadcastQueue::encodeEntry(std::uint32_t slot, base::Bytes& out) const {
    out.clear();
    m_encoder(m_entries[slot].subject, out);
    base::check(out.size() == m_entries[slot].length);
}

void BroadcastQueue::drop(std::uint32_t slot) {
    Entry& entry = m_entries[slot];
    if (entry.subject != kNoSubject) {
        m_bySubject[entry.subject] = 0;
    }
    m_tickets.erase(slot);
    entry = Entry{};
    m_free.push_back(slot);
}

void BroadcastQueue::releaseSubject(Subject subject) {
    if (subject < m_bySubject.size() && m_bySubject[subject] != 0) {
        const std::uint32_t slot = m_bySubject[subject] - 1;
        if (m_entries[slot].message == nullptr) {
            m_entries[slot].message = SharedBytes::make();
            encodeEntry(slot, m_entries[slot].message.edit());
        }
        m_entries[slot].subject = kNoSubject;
        m_bySubject[subject] = 0;
    }
}

void BroadcastQueue::insert(std::uint32_t slot) {
    const Entry& entry = m_entries[slot];
    ensureBucket(entry.transmitCount).add(entry.length, {entry.id, slot});
    ++m_size;
    m_bytes += entry.length;
    m_longest = std::max<std::size_t>(m_longest, entry.length);
}

BroadcastBucket& BroadcastQueue::ensureBucket(std::size_t transmits) {
    if (m_buckets.size() <= transmits) {
        m_buckets.resize(transmits + 1);
    }
    m_firstBucket = std::min(m_firstBucket, transmits);
    return m_buckets[transmits];
}

void BroadcastQueue::subtractFromTotals(std::size_t entries, std::size_t bytes) {
    m_bytes -= bytes;
    m_size -= entries;
    if (m_size == 0) {
        // Entry IDs only order the entries by age, so restart them whenever the queue is empty.
        // This also happens inside takeForTransmit() if all entries have been taken out and not yet
        // requeued.
        m_lastId = 0;
    }
}

void BroadcastQueue::erase(std::uint32_t slot) {
    const std::size_t length = m_entries[slot].length;
    m_buckets[m_entries[slot].transmitCount].remove(length, {m_entries[slot].id, slot});
    subtractFromTotals(1, length);
}

void BroadcastQueue::recordTicketUpdate(std::uint32_t slot, bool finished, bool replaced) {
    if (m_entries[slot].hasTicket != 0) {
        m_updates.push_back(
            TicketUpdate{m_tickets.at(slot), m_entries[slot].transmitCount, finished, replaced});
    }
}

void BroadcastQueue::retireEntry(std::uint32_t slot, bool replaced) {
    recordTicketUpdate(slot, /*finished=*/true, replaced);
    drop(slot);
}

void BroadcastQueue::queue(Subject subject, SharedBytes bytes, Ticket ticket) {
    const std::size_t length = bytes->size();
    queue(subject, std::move(bytes), length, ticket);
}

void BroadcastQueue::queueLazy(Subject subject, std::size_t length, Ticket ticket) {
    queue(subject, nullptr, length, ticket);
}

void BroadcastQueue::queue(Subject subject, SharedBytes bytes, std::size_t length, Ticket ticket) {
    const std::uint64_t id = ++m_lastId;
    if (subject != kNoSubject && subject >= m_bySubject.size()) {
        m_bySubject.resize(subject + std::size_t{1});
    }
    std::uint32_t slot = 0;
    if (subject != kNoSubject && m_bySubject[subject] != 0) {
        // Reuse the slot of the broadcast that is being replaced.
        slot = m_bySubject[subject] - 1;
        erase(slot);
        recordTicketUpdate(slot, /*finished=*/true, /*replaced=*/true);
        m_entries[slot].id = id;
    } else {
        slot = allocate(Entry{nullptr, id, subject});
        if (subject != kNoSubject) {
            m_bySubject[subject] = slot + 1;
        }
    }
    setMessage(slot, std::move(bytes), length, ticket);
    insert(slot);
}

void BroadcastQueue::queuePlain(SharedBytes bytes, const InvalidationPredicate& invalidates,
                                Ticket ticket) {
    const std::uint64_t id = ++m_lastId;
    if (invalidates) {
        std::vector<std::uint32_t> invalidated;
        for (const BroadcastBucket& bucket : m_buckets) {
            bucket.forEach([&](std::uint32_t slot) {
                if (m_entries[slot].plain && invalidates(*m_entries[slot].message)) {
                    invalidated.push_back(slot);
                }
            });
        }
        for (const std::uint32_t slot : invalidated) {
            erase(slot);
            retireEntry(slot, /*replaced=*/true);
        }
    }
    const std::size_t length = bytes->size();
    const std::uint32_t slot = allocate(Entry{nullptr, id, kNoSubject});
    setMessage(slot, std::move(bytes), length, ticket);
    m_entries[slot].plain = true;
    insert(slot);
}

void BroadcastQueue::markTransmitted(std::uint32_t slot, bool isLastTransmit,
                                     std::vector<base::BytesView>& out) {
    Entry& entry = m_entries[slot];
    if (entry.message != nullptr) {
        out.emplace_back(*entry.message);
    } else {
        m_encoded.resize(std::max(m_encoded.size(), out.size() + 1));
        base::Bytes& bytes = m_encoded[out.size()];
        encodeEntry(slot, bytes);
        out.emplace_back(bytes);
    }
    ++entry.transmitCount;
    recordTicketUpdate(slot, isLastTransmit, /*replaced=*/false);
    if (isLastTransmit) {
        m_retired.push_back(std::move(entry.message));
        drop(slot);
    }
}

void BroadcastQueue::takeForTransmit(std::size_t overhead, std::size_t limit,
                                     std::uint32_t transmitLimit, std::size_t maxCount,
                                     std::vector<base::BytesView>& out) {
    m_retired.clear();
    if (m_size == 0) {
        return;
    }
    while (m_firstBucket < m_buckets.size() && m_buckets[m_firstBucket].empty()) {
        ++m_firstBucket;
    }
    // Taken entries are collected here and requeued only at the end, so that no entry is selected
    // twice for one packet. All queues on a thread share these buffers, so this function is not
    // reentrant.
    thread_local std::vector<BroadcastBucket::Item> taken;
    thread_local std::vector<TakenRun> runs;
    taken.clear();
    runs.clear();
    std::size_t used = 0;
    for (std::size_t transmits = m_firstBucket;
         transmits < m_buckets.size() && taken.size() < maxCount && limit > used + overhead;) {
        const std::size_t begin = taken.size();
        const BroadcastBucket::Run run =
            m_buckets[transmits].takeRun(limit - used, overhead, maxCount - taken.size(), taken);
        if (run.count == 0) {
            ++transmits;
            continue;
        }
        used += run.count * (overhead + run.length);
        subtractFromTotals(run.count, run.count * run.length);
        const bool isLastTransmit = transmits + 1 >= transmitLimit;
        for (std::size_t i = begin; i < taken.size(); ++i) {
            markTransmitted(taken[i].slot, isLastTransmit, out);
        }
        if (!isLastTransmit) {
            runs.push_back({transmits + 1, run.length, begin, run.count});
        }
    }
    for (const TakenRun& run : runs) {
        ensureBucket(run.transmits)
            .addRun(run.length, std::span(taken).subspan(run.begin, run.count));
        m_size += run.count;
        m_bytes += run.count * run.length;
    }
}

void BroadcastQueue::cancel(Subject subject) {
    if (subject < m_bySubject.size() && m_bySubject[subject] != 0) {
        const std::uint32_t slot = m_bySubject[subject] - 1;
        erase(slot);
        retireEntry(slot, /*replaced=*/true);
    }
}

void BroadcastQueue::dropOversized(std::size_t length) {
    if (m_longest <= length) {
        return;
    }
    m_longest = length;
    for (BroadcastBucket& bucket : m_buckets) {
        while (!bucket.empty() && m_entries[bucket.longestEntrySlot()].length > length) {
            const std::uint32_t slot = bucket.longestEntrySlot();
            erase(slot);
            retireEntry(slot, /*replaced=*/true);
        }
    }
}

void BroadcastQueue::prune(std::size_t max, std::size_t maxBytes) {
    while (m_size > max || m_bytes > maxBytes) {
        while (m_buckets.back().empty()) {
            m_buckets.pop_back();
        }
        const std::uint32_t slot = m_buckets.back().lastSlot();
        erase(slot);
        retireEntry(slot, /*replaced=*/true);
    }
}

void BroadcastQueue::addToSample(QueueSample& sample, std::size_t maxEntries) const {
    sample.size += m_size;
    for (const BroadcastBucket& bucket : m_buckets) {
        bucket.forEach([&](std::uint32_t slot) {
            if (sample.entries.size() >= maxEntries) {
                return;
            }
            const Entry& entry = m_entries[slot];
            base::Bytes message;
            if (entry.message != nullptr) {
                message = *entry.message;
            } else {
                encodeEntry(slot, message);
            }
            sample.entries.push_back({std::move(message), entry.transmitCount});
        });
    }
}

void BroadcastQueue::prefetch() const {
    // Number of buckets (one per transmit count) to prefetch. A transmission rarely accesses more,
    // even counting the bucket that receives the requeued entries.
    constexpr std::size_t kBuckets = 6;
    const std::size_t end = std::min(m_firstBucket + kBuckets, m_buckets.size());
    for (std::size_t i = m_firstBucket; i < end; ++i) {
        base::prefetch(&m_buckets[i]);
    }
}

void BroadcastQueue::reset() {
    prune(0);
}

void BroadcastQueue::takeTicketUpdates(std::vector<TicketUpdate>& out) {
    out.clear();
    if (!m_updates.empty()) {
        out.swap(m_updates);
    }
}

}  // namespace swimscope::swim
