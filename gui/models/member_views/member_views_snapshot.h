#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "engine/diagnosis/cluster_status.h"
#include "gui/models/common/wall_clock.h"

namespace swimscope::gui {

/// Observers that agree with each other: a range of columns, and the rows about themselves.
struct PartitionBlock {
    int firstColumn = 0;
    int columns = 0;
    int firstRow = 0;
    int rows = 0;
};

/// Who believes what of whom, in the order of the screen: rows that observers differ about come
/// first, and so do the observers that differ from most. Immutable once made: one thread makes the
/// next while another shows this one.
struct MemberViewsSnapshot {
    /// Never null.
    diagnosis::ClusterStatusRef status = std::make_shared<const diagnosis::ClusterStatus>();
    /// Indices into the status's opinions: members, observers, and of each column the observer's
    /// own row. Observers stand by island, and in both orders those of an island together.
    std::vector<std::size_t> rows;
    std::vector<std::size_t> columns;
    std::vector<std::optional<std::size_t>> columnRows;
    /// Two or more; a whole cluster has none.
    std::vector<PartitionBlock> groups;
    /// Rows below which everybody agrees.
    int disagreeingRows = 0;
    /// Cells that are not what most observers hold.
    std::int64_t disagreeingCells = 0;
    /// Of a lab: how many nodes it has, and that they are too many for all to be shown.
    std::size_t nodes = 0;
    bool isTruncated = false;
    WallClock clock;
};

/// Puts a status in order. Costs a look at every cell of the rows that observers differ about: too
/// much for the GUI thread with some thousand members.
std::shared_ptr<MemberViewsSnapshot> buildMemberViewsSnapshot(diagnosis::ClusterStatusRef status,
                                                              const WallClock& clock);

}  // namespace swimscope::gui
