#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <ranges>
#include <span>
#include <utility>
#include <vector>

namespace swimscope::swim {

/// The entries of a broadcast queue that have the same transmit count, ordered longest first and
/// then newest first. The bucket has one bin for each message length, and each bin is sorted by
/// entry ID. New entries have the highest ID, and requeued entries arrive in descending ID order.
/// Entries can therefore be added and taken at the ends of a bin in constant time.
class BroadcastBucket {
public:
    /// Entry IDs increase with each broadcast and restart whenever the queue is empty. They wrap
    /// around after 10^12 entries if that never happens. At the wraparound, the newest entries are
    /// temporarily treated as the oldest.
    static constexpr int kIdBits = 40;
    static constexpr std::uint32_t kMaxSlots = (1u << (64 - kIdBits)) - 1;
    struct Item {
        std::uint64_t id : kIdBits = 0;
        std::uint32_t slot : 64 - kIdBits = 0;
    };

    BroadcastBucket() = default;
    // Without noexcept, a growing vector would copy every item.
    BroadcastBucket(BroadcastBucket&&) noexcept = default;
    BroadcastBucket& operator=(BroadcastBucket&&) noexcept = default;

    bool empty() const { return m_size == 0; }
    void add(std::size_t length, Item item);
    /// Removes an item, which must be present.
    void remove(std::size_t length, Item item);
    /// Adds items with the same message length, given in descending ID order. Equivalent to calling
    /// add() for each item, but faster if no existing entry of that length has an ID between
    /// theirs. The benchmark drawPacket takes at least 30% longer if entries are requeued one by
    /// one.
    void addRun(std::size_t length, std::span<const Item> items);

    struct Run {
        std::size_t length = 0;
        /// Number of entries taken; 0 if no entry fits.
        std::size_t count = 0;
    };
    /// Moves the next entries to transmit into `out`. All of them have the same length. Takes as
    /// many as fit in `space` bytes, counting `overhead` extra bytes for each, but no more than
    /// `max`.
    Run takeRun(std::size_t space, std::size_t overhead, std::size_t max, std::vector<Item>& out);
    /// Returns the storage index (slot) of the entry that would be transmitted last. The bucket
    /// must not be empty.
    std::uint32_t lastSlot() const;
    /// Returns the storage index (slot) of an entry with the longest message. The bucket must not
    /// be empty.
    std::uint32_t longestEntrySlot() const;

    /// Visits the slots in transmit order.
    template <typename Visit>
    void forEach(Visit visit) const {
        for (const auto& bin : std::views::reverse(m_bins)) {
            for (const auto& item : std::views::reverse(bin.items)) {
                if (item.slot != kTombstone) {
                    visit(item.slot);
                }
            }
        }
    }

private:
    static constexpr std::uint32_t kTombstone = kMaxSlots;

    struct Bin {
        Bin(std::size_t messageLength, std::deque<Item> storage)
            : length(messageLength), items(std::move(storage)) {}
        Bin(Bin&&) noexcept = default;
        Bin& operator=(Bin&&) noexcept = default;

        std::size_t length;
        /// Sorted by ascending ID. Items removed from the middle leave tombstones, but neither end
        /// is a tombstone.
        std::deque<Item> items;
        std::size_t tombstones = 0;
    };
    using Bins = std::vector<Bin>;

    Bins::iterator findBin(std::size_t length);
    /// Returns the bin (list of entries) for messages of `length` bytes, creating it if necessary.
    Bins::iterator findOrCreateBin(std::size_t length);
    static void insertSorted(std::deque<Item>& items, Item item);
    /// Trims tombstones from both ends, and removes the bin if it is empty.
    void compact(Bins::iterator bin);

    /// Sorted by ascending length.
    Bins m_bins;
    /// Storage of the most recently emptied bin, kept for reuse.
    std::deque<Item> m_spare;
    std::size_t m_size = 0;
};

}  // namespace swimscope::swim
