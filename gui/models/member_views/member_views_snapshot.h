#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "engine/diagnosis/cluster_status.h"
#include "gui/models/common/wall_clock.h"

namespace swimscope::gui {

/// The rectangular part of the member view matrix that belongs to one partition group. Its columns
/// are the group's nodes as observers, and its rows are the same nodes as observed nodes.
struct PartitionBlock {
    int firstColumn = 0;
    int columns = 0;
    int firstRow = 0;
    int rows = 0;
};

/// The member view matrix in display order. Disputed rows come first, as do the observers that
/// differ most from the majority. A snapshot is immutable, so a worker thread can build the next
/// one while the GUI thread shows the current one.
struct MemberViewsSnapshot {
    /// Never null.
    diagnosis::ClusterStatusRef status = std::make_shared<const diagnosis::ClusterStatus>();
    /// Indices into the view matrix of `status`. `rows` contains the node index of each row, and
    /// `columns` contains the observer index of each column. Every observer is also a node, and
    /// `observerNodeIndices` contains its node index for each column. The rows of one partition
    /// group are adjacent, and so are its columns.
    std::vector<std::size_t> rows;
    std::vector<std::size_t> columns;
    std::vector<std::optional<std::size_t>> observerNodeIndices;
    /// Partition groups: two or more, or empty if the cluster is not partitioned.
    std::vector<PartitionBlock> groups;
    /// Number of leading rows on which observers disagree.
    int disputedRowCount = 0;
    /// Number of cells that differ from the majority state.
    std::int64_t disagreeingCellCount = 0;
    /// Lab only: the total number of nodes, and whether there are too many to show them all.
    std::size_t nodes = 0;
    bool isTruncated = false;
    WallClock clock;
};

/// Sorts the rows and columns of `status` for display. This visits every cell of the disputed rows,
/// which is too slow for the GUI thread with thousands of nodes.
std::shared_ptr<MemberViewsSnapshot> buildMemberViewsSnapshot(diagnosis::ClusterStatusRef status,
                                                              const WallClock& clock);

}  // namespace swimscope::gui
