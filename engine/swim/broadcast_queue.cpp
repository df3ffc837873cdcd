#include "engine/swim/broadcast_queue.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "engine/base/check.h"
#include "engine/base/memory.h"

namespace swimscope::swim {

namespace {

/// Entries that one bucket gave to a draw and that go on to the next.
struct Drawn {
    std::size_t transmits = 0;
    std::size_t length = 0;
    /// Among all that were drawn.
    std::size_t begin = 0;
    std::size_t count = 0;
};

}  // namespace

void BroadcastQueue::reserve(std::size_t entries) {
    base::reserveToFill(m_entries, entries);
    base::reserveToFill(m_messages, entries);
    base::reserveToFill(m_told, entries);
    m_bySubject.resize(std::max(m_bySubject.size(), entries + 1));
}

std::uint32_t BroadcastQueue::allocate(Entry entry) {
    std::uint32_t slot = 0;
    if (m_free.empty()) {
        slot = static_cast<std::uint32_t>(m_entries.size());
        base::check(slot < BroadcastBucket::kMaxSlots);
        m_entries.emplace_back();
        m_messages.emplace_back();
        m_told.emplace_back();
    } else {
        slot = m_free.back();
        m_free.pop_back();
    }
    m_entries[slot] = entry;
    return slot;
}

void BroadcastQueue::setMessage(std::uint32_t slot, SharedBytes bytes, std::size_t length,
                                Ticket ticket) {
    m_messages[slot] = std::move(bytes);
    if (m_told[slot].hasTicket != 0) {
        m_tickets.erase(slot);
    }
    m_told[slot] = Told{0, /*plain=*/false, ticket != 0, static_cast<std::uint32_t>(length)};
    if (ticket != 0) {
        m_tickets.emplace(slot, ticket);
    }
}

void BroadcastQueue::write(std::uint32_t slot, base::Bytes& out) const {
    out.clear();
    m_write(m_entries[slot].subject, out);
    base::check(out.size() == lengthOf(slot));
}

void BroadcastQueue::drop(std::uint32_t slot) {
    Entry& entry = m_entries[slot];
    if (entry.subject != kNobody) {
        m_bySubject[entry.subject] = 0;
    }
    m_plainEntries -= m_told[slot].plain;
    m_tickets.erase(slot);
    entry = Entry{};
    m_messages[slot] = nullptr;
    m_free.push_back(slot);
}

void BroadcastQueue::release(Subject subject) {
    if (subject < m_bySubject.size() && m_bySubject[subject] != 0) {
        const std::uint32_t slot = m_bySubject[subject] - 1;
        if (m_messages[slot] == nullptr) {
            m_messages[slot] = SharedBytes::make();
            write(slot, m_messages[slot].edit());
        }
        m_entries[slot].subject = kNobody;
        m_bySubject[subject] = 0;
    }
}

void BroadcastQueue::insert(std::uint32_t slot) {
    const std::size_t length = lengthOf(slot);
    bucketOf(m_told[slot].times).add(length, {m_entries[slot].id, slot});
    ++m_size;
    m_bytes += length;
    m_longest = std::max(m_longest, length);
}

BroadcastBucket& BroadcastQueue::bucketOf(std::size_t transmits) {
    if (m_buckets.size() <= transmits) {
        m_buckets.resize(transmits + 1);
    }
    m_firstBucket = std::min(m_firstBucket, transmits);
    return m_buckets[transmits];
}

void BroadcastQueue::uncount(std::size_t entries, std::size_t bytes) {
    m_bytes -= bytes;
    m_size -= entries;
    if (m_size == 0) {
        // Ids start again whenever the queue is empty, even for a moment inside a draw.
        m_lastId = 0;
    }
}

void BroadcastQueue::erase(std::uint32_t slot) {
    const std::size_t length = lengthOf(slot);
    m_buckets[m_told[slot].times].remove(length, {m_entries[slot].id, slot});
    uncount(1, length);
}

void BroadcastQueue::note(std::uint32_t slot, bool finished, bool replaced) {
    if (m_told[slot].hasTicket != 0) {
        m_notes.push_back(Note{m_tickets.at(slot), m_told[slot].times, finished, replaced});
    }
}

void BroadcastQueue::finish(std::uint32_t slot, bool replaced) {
    note(slot, /*finished=*/true, replaced);
    drop(slot);
}

void BroadcastQueue::queue(Subject subject, SharedBytes bytes, Ticket ticket) {
    const std::size_t length = bytes->size();
    queue(subject, std::move(bytes), length, ticket);
}

void BroadcastQueue::queueUnwritten(Subject subject, std::size_t length, Ticket ticket) {
    queue(subject, nullptr, length, ticket);
}

void BroadcastQueue::queue(Subject subject, SharedBytes bytes, std::size_t length, Ticket ticket) {
    const std::uint64_t id = ++m_lastId;
    if (subject != kNobody && subject >= m_bySubject.size()) {
        m_bySubject.resize(subject + std::size_t{1});
    }
    std::uint32_t slot = 0;
    if (subject != kNobody && m_bySubject[subject] != 0) {
        // The newer news takes the place of the older.
        slot = m_bySubject[subject] - 1;
        erase(slot);
        note(slot, /*finished=*/true, /*replaced=*/true);
        m_entries[slot].id = id;
    } else {
        slot = allocate(Entry{id, subject});
        if (subject != kNobody) {
            m_bySubject[subject] = slot + 1;
        }
    }
    setMessage(slot, std::move(bytes), length, ticket);
    insert(slot);
}

void BroadcastQueue::queuePlain(SharedBytes bytes, const Invalidates& invalidates, Ticket ticket) {
    const std::uint64_t id = ++m_lastId;
    if (invalidates && m_plainEntries > 0) {
        std::vector<std::uint32_t> worthless;
        for (const BroadcastBucket& bucket : m_buckets) {
            bucket.forEach([&](std::uint32_t slot) {
                if (m_told[slot].plain && invalidates(*m_messages[slot])) {
                    worthless.push_back(slot);
                }
            });
        }
        for (const std::uint32_t slot : worthless) {
            erase(slot);
            finish(slot, /*replaced=*/true);
        }
    }
    ++m_plainEntries;
    const std::size_t length = bytes->size();
    const std::uint32_t slot = allocate(Entry{id, kNobody});
    setMessage(slot, std::move(bytes), length, ticket);
    m_told[slot].plain = true;
    insert(slot);
}

void BroadcastQueue::tell(std::span<const BroadcastBucket::Item> run, bool forTheLastTime,
                          std::vector<base::BytesView>& out) {
    // In a simulation of thousands every queue is cold: the entries are fetched side by side.
    for (const BroadcastBucket::Item& item : run) {
        base::prefetch(&m_messages[item.slot]);
        base::prefetch(&m_told[item.slot]);
    }
    for (const BroadcastBucket::Item& item : run) {
        if (m_messages[item.slot] != nullptr) {
            out.emplace_back(*m_messages[item.slot]);
        } else {
            m_written.resize(std::max(m_written.size(), out.size() + 1));
            base::Bytes& bytes = m_written[out.size()];
            write(item.slot, bytes);
            out.emplace_back(bytes);
        }
        m_told[item.slot].times = m_told[item.slot].times + 1;
        note(item.slot, forTheLastTime, /*replaced=*/false);
        if (forTheLastTime) {
            m_lastWords.push_back(std::move(m_messages[item.slot]));
            drop(item.slot);
        }
    }
}

void BroadcastQueue::draw(std::size_t overhead, std::size_t limit, std::uint32_t transmitLimit,
                          std::size_t maxCount, std::vector<base::BytesView>& out) {
    m_lastWords.clear();
    if (m_size == 0) {
        return;
    }
    while (m_firstBucket < m_buckets.size() && m_buckets[m_firstBucket].empty()) {
        ++m_firstBucket;
    }
    // What was taken is put back only after the draw, so that it is not taken twice. One draw at a
    // time: the queues of a thread share the storage for it.
    thread_local std::vector<BroadcastBucket::Item> drawn;
    thread_local std::vector<Drawn> runs;
    drawn.clear();
    runs.clear();
    std::size_t used = 0;
    for (std::size_t transmits = m_firstBucket;
         transmits < m_buckets.size() && drawn.size() < maxCount && limit > used + overhead;) {
        const std::size_t begin = drawn.size();
        const BroadcastBucket::Run run =
            m_buckets[transmits].takeRun(limit - used, overhead, maxCount - drawn.size(), drawn);
        if (run.count == 0) {
            ++transmits;
            continue;
        }
        used += run.count * (overhead + run.length);
        uncount(run.count, run.count * run.length);
        const bool forTheLastTime = transmits + 1 >= transmitLimit;
        tell(std::span(drawn).subspan(begin), forTheLastTime, out);
        if (!forTheLastTime) {
            runs.push_back({transmits + 1, run.length, begin, run.count});
        }
    }
    for (const Drawn& run : runs) {
        bucketOf(run.transmits).addRun(run.length, std::span(drawn).subspan(run.begin, run.count));
        m_size += run.count;
        m_bytes += run.count * run.length;
    }
}

void BroadcastQueue::dropLonger(std::size_t length) {
    if (m_longest <= length) {
        return;
    }
    m_longest = length;
    for (BroadcastBucket& bucket : m_buckets) {
        while (!bucket.empty() && lengthOf(bucket.longest()) > length) {
            const std::uint32_t slot = bucket.longest();
            erase(slot);
            finish(slot, /*replaced=*/true);
        }
    }
}

void BroadcastQueue::prune(std::size_t max, std::size_t maxBytes) {
    while (m_size > max || m_bytes > maxBytes) {
        while (m_buckets.back().empty()) {
            m_buckets.pop_back();
        }
        const std::uint32_t slot = m_buckets.back().last();
        erase(slot);
        finish(slot, /*replaced=*/true);
    }
}

void BroadcastQueue::fetch() const {
    // A draw rarely gets further, and puts back into the bucket after it.
    constexpr std::size_t kBuckets = 6;
    const std::size_t end = std::min(m_firstBucket + kBuckets, m_buckets.size());
    for (std::size_t i = m_firstBucket; i < end; ++i) {
        base::prefetch(&m_buckets[i]);
    }
}

void BroadcastQueue::reset() {
    prune(0);
}

void BroadcastQueue::takeNotes(std::vector<Note>& out) {
    out.clear();
    if (!m_notes.empty()) {
        out.swap(m_notes);
    }
}

}  // namespace swimscope::swim
