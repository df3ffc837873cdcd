#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "engine/sim/checks/invariant.h"

namespace swimscope::sim {

/// What the events of all nodes have said about all rows. Rows stand in blocks of 64 neighbours
/// that exist only where there was an event, so that watching ten thousand nodes that agree from
/// the start costs next to nothing, and one that joins a thousand others fills a few blocks.
class RowTracker {
public:
    struct Entry {
        /// The row as it was; nothing when there was none.
        std::optional<TrackedRow> row;
        /// The row has had an event in this life of the observer.
        bool hasHistory = false;
    };

    Entry find(HostId observer, std::uint32_t generation, HostId subject) const;
    /// Puts a row (nothing: it is gone) and returns what was there. A new life of the observer
    /// forgets all of the one before.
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
