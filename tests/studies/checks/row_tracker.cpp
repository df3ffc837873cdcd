#include "tests/studies/checks/row_tracker.h"

namespace swimscope::sim {

RowTracker::Entry RowTracker::Block::at(std::size_t offset) const {
    const std::uint64_t bit = std::uint64_t{1} << offset;
    return {(present & bit) != 0 ? std::optional(rows[offset]) : std::nullopt,
            (hasHistory & bit) != 0};
}

RowTracker::Entry RowTracker::find(HostId observer, std::uint32_t generation,
                                   HostId subject) const {
    const std::size_t observerRows = indexOf(observer);
    const std::size_t block = indexOf(subject) / kBlockSize;
    if (observerRows >= m_observers.size() || m_observers[observerRows].generation != generation ||
        block >= m_observers[observerRows].blocks.size() ||
        m_observers[observerRows].blocks[block] == nullptr) {
        return {};
    }
    return m_observers[observerRows].blocks[block]->at(indexOf(subject) % kBlockSize);
}

RowTracker::Entry RowTracker::exchange(HostId observer, std::uint32_t generation, HostId subject,
                                       std::optional<TrackedRow> row) {
    if (m_observers.size() <= indexOf(observer)) {
        m_observers.resize(indexOf(observer) + 1);
    }
    ObserverRows& observerRows = m_observers[indexOf(observer)];
    if (observerRows.generation != generation) {
        observerRows.generation = generation;
        observerRows.blocks.clear();
    }
    const std::size_t index = indexOf(subject) / kBlockSize;
    if (observerRows.blocks.size() <= index) {
        observerRows.blocks.resize(index + 1);
    }
    if (observerRows.blocks[index] == nullptr) {
        observerRows.blocks[index] = std::make_unique<Block>();
    }
    Block& block = *observerRows.blocks[index];
    const std::size_t offset = indexOf(subject) % kBlockSize;
    const std::uint64_t bit = std::uint64_t{1} << offset;
    const Entry before = block.at(offset);
    block.hasHistory |= bit;
    block.present = row ? block.present | bit : block.present & ~bit;
    block.rows[offset] = row.value_or(TrackedRow{});
    return before;
}

}  // namespace swimscope::sim
