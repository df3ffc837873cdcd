#pragma once

#include <QString>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "engine/monitor/diagnosis/status/cluster_status_ref.h"
#include "engine/monitor/diagnosis/summary/headline.h"
#include "gui/models/common/node_name.h"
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

/// The member lists of all observers, and the results of comparing them.
struct MemberViews {
    diagnosis::ViewMatrix matrix;
    /// One entry per node of `matrix`, in the same order.
    diagnosis::MemberStatuses members;
    /// The observers of each partition group.
    std::vector<std::vector<std::string>> partitions;
};

/// The member view matrix in display order. Disputed rows come first, as do the observers that
/// differ most from the majority. A snapshot is immutable, so a worker thread can build the next
/// one while the GUI thread shows the current one.
struct MemberViewsSnapshot {
    MemberViews views;
    diagnosis::ResponseCount responses;
    /// Indices into the view matrix. `rows` contains the node index of each row, and
    /// `columns` contains the observer index of each column. Every observer is also a node, and
    /// `observerNodeIndices` contains its node index for each column. The rows of one partition
    /// group are adjacent, and so are its columns.
    std::vector<std::size_t> rows;
    std::vector<std::size_t> columns;
    std::vector<std::optional<std::size_t>> observerNodeIndices;
    /// The node indices in natural name order.
    std::vector<std::size_t> nodesByName;
    /// Partition groups: two or more, or empty if the cluster is not partitioned.
    std::vector<PartitionBlock> groups;
    /// Number of leading rows that are disputed or belong to a partition group.
    int disputedRowCount = 0;
    WallClock clock;

    const diagnosis::ViewMatrix& matrix() const { return views.matrix; }
    std::size_t nodeAt(int row) const { return rows[static_cast<std::size_t>(row)]; }
    std::size_t observerAt(int column) const { return columns[static_cast<std::size_t>(column)]; }
    NodeName rowName(int row) const;
    NodeName columnName(int column) const;
    /// Returns true if any member list contains the node.
    bool containsNode(const NodeName& name) const;
    int findColumn(const NodeName& name) const;
    diagnosis::ViewCell cell(int row, int column) const;
    /// Returns the observer's entry, or null if it does not list the node. Cheaper than cell().
    const poller::ViewRow* entry(int row, int column) const;
    bool isSelf(int row, int column) const;
    /// Returns true if the entry differs from the observer's previous member list.
    bool hasEntryChanged(int row, int column) const;
    /// Returns the reason why the observer's response is incomplete, if there is one.
    std::optional<QString> partialResponseReason(int column) const;
    bool isPartialResponse(int column) const { return matrix().view(observerAt(column))->partial; }
    /// Returns true if the column's observer has stopped responding, so its view no longer counts.
    bool isStale(int column) const { return !matrix().isResponding(observerAt(column)); }
    /// Returns the aggregated status of the row's node.
    const diagnosis::MemberStatus& memberStatus(int row) const {
        return views.members[nodeAt(row)];
    }
    /// Returns the time of the observer's last response.
    base::WallTime responseTime(int column) const;
};

/// Sorts the rows and columns for display. This visits every cell of the disputed rows,
/// which is too slow for the GUI thread with thousands of nodes. `orderHint` is `nodesByName` of an
/// earlier snapshot, which saves the sorting while the names are the same.
std::shared_ptr<MemberViewsSnapshot> buildMemberViewsSnapshot(
    const diagnosis::ClusterStatusRef& status, const WallClock& clock,
    const std::vector<std::size_t>& orderHint = {});

}  // namespace swimscope::gui
