#include "engine/node/swim/gossip/broadcast_bucket.h"

#include <algorithm>
#include <utility>

namespace swimscope::swim {

namespace {

bool isOlder(const BroadcastBucket::Item& item, std::uint64_t id) {
    return item.id < id;
}

}  // namespace

BroadcastBucket::Bins::iterator BroadcastBucket::findBin(std::size_t length) {
    return std::lower_bound(m_bins.begin(), m_bins.end(), length,
                            [](const Bin& bin, std::size_t target) { return bin.length < target; });
}

BroadcastBucket::Bins::iterator BroadcastBucket::findOrCreateBin(std::size_t length) {
    auto bin = findBin(length);
    if (bin == m_bins.end() || bin->length != length) {
        bin = m_bins.insert(bin, Bin(length, std::move(m_spare)));
        m_spare.clear();
    }
    return bin;
}

void BroadcastBucket::insertSorted(std::deque<Item>& items, Item item) {
    if (items.empty() || items.back().id <= item.id) {
        items.push_back(item);
    } else if (item.id <= items.front().id) {
        items.push_front(item);
    } else {
        items.insert(std::lower_bound(items.begin(), items.end(), item.id, isOlder), item);
    }
}

void BroadcastBucket::add(std::size_t length, Item item) {
    insertSorted(findOrCreateBin(length)->items, item);
    ++m_size;
}

void BroadcastBucket::addRun(std::size_t length, std::span<const Item> items) {
    if (items.empty()) {
        return;
    }
    std::deque<Item>& bin = findOrCreateBin(length)->items;
    m_size += items.size();
    // The fast paths below work only if the IDs are strictly descending. Otherwise the items are
    // inserted one by one, which keeps items with equal IDs in insertion order.
    const auto notDescending = [](const Item& a, const Item& b) { return a.id <= b.id; };
    if (std::adjacent_find(items.begin(), items.end(), notDescending) == items.end()) {
        // The bin contains the entries of one message length in ascending ID order. Append the
        // items that are newer than all of those, oldest first.
        std::size_t above = 0;
        while (above < items.size() && (bin.empty() || items[above].id > bin.back().id)) {
            ++above;
        }
        for (std::size_t i = above; i > 0; --i) {
            bin.push_back(items[i - 1]);
        }
        items = items.subspan(above);
        // If all remaining items are older than every queued entry of this length, prepend them.
        // This happens when newer items were requeued earlier in this round.
        if (!items.empty() && items.front().id < bin.front().id) {
            for (const Item& item : items) {
                bin.push_front(item);
            }
            return;
        }
    }
    for (const Item& item : items) {
        insertSorted(bin, item);
    }
}

void BroadcastBucket::remove(std::size_t length, Item item) {
    const auto bin = findBin(length);
    auto& items = bin->items;
    auto found = std::lower_bound(items.begin(), items.end(), item.id, isOlder);
    while (found->slot != item.slot) {
        ++found;
    }
    found->slot = kTombstone;
    ++bin->tombstones;
    --m_size;
    compact(bin);
}

void BroadcastBucket::compact(Bins::iterator bin) {
    auto& items = bin->items;
    while (!items.empty() && items.back().slot == kTombstone) {
        items.pop_back();
        --bin->tombstones;
    }
    while (!items.empty() && items.front().slot == kTombstone) {
        items.pop_front();
        --bin->tombstones;
    }
    if (items.empty()) {
        m_spare = std::move(items);
        m_bins.erase(bin);
    } else if (bin->tombstones * 2 > items.size()) {
        std::erase_if(items, [](const Item& item) { return item.slot == kTombstone; });
        bin->tombstones = 0;
    }
}

BroadcastBucket::Run BroadcastBucket::takeRun(std::size_t space, std::size_t overhead,
                                              std::size_t max, std::vector<Item>& out) {
    if (space <= overhead) {
        return {};
    }
    auto bin = findBin(space - overhead);
    if (bin == m_bins.end() || bin->length != space - overhead) {
        if (bin == m_bins.begin()) {
            return {};
        }
        --bin;
    }
    Run run{bin->length, 0};
    // Avoid dividing by zero for empty messages without overhead.
    const std::size_t fitting = run.length == 0 ? 1 : space / (overhead + run.length);
    const std::size_t target = std::min(max, fitting);
    auto& items = bin->items;
    for (; run.count < target && !items.empty(); items.pop_back()) {
        if (items.back().slot == kTombstone) {
            --bin->tombstones;
        } else {
            out.push_back(items.back());
            ++run.count;
        }
    }
    m_size -= run.count;
    compact(bin);
    return run;
}

std::uint32_t BroadcastBucket::lastSlot() const {
    return m_bins.front().items.front().slot;
}

std::uint32_t BroadcastBucket::longestEntrySlot() const {
    return m_bins.back().items.back().slot;
}

}  // namespace swimscope::swim
