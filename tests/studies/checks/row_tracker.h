#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "tests/studies/checks/invariant.h"

namespace swimscope::sim {

/// Reconstructs the member lists of all nodes from their events. Rows are stored in blocks of 64
/// that are allocated on the first event. Tracking 10,000 nodes that start converged therefore
/// costs almost nothing, and one node joining 1,000 peers fills only a few blocks.
class RowTracker {
public:
    struct Entry {
        /// The stored row, or nullopt if the member was not listed.
        std::optional<TrackedRow> row;
        /// True if the observer's current process has emitted an event for this row.
        bool hasHistory = false;
    };

    Entry find(HostId observer, std::uint32_t generation, HostId subject) const;
    /// Stores a row (nullopt removes it) and returns the previous entry. `generation` is the
    /// observer's start count. When it changes, the observer has restarted, and all of its old rows
    /// are discarded.
    Entry exchange(HostId observer, std::uint32_t generation, HostId subject,
                   std::optional<TrackedRow> row);

private:
    static constexpr std::size_t kBlockSize = 64;
    struct Block {
        std::array<TrackedRow, kBlockSize> rows;
        std::uint64_t present = 0;
        std::uint64_t hasHistory = 0;

        Entry at(std::size_t offset) const;
    };
    struct ObserverRows {
        std::uint32_t generation = 0;
        std::vector<std::unique_ptr<Block>> blocks;
    };

    std::vector<ObserverRows> m_observers;
};

}  // namespace swimscope::sim
