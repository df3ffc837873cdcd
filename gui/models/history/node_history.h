#pragma once

#include <optional>
#include <vector>

#include "gui/models/history/history_model.h"
#include "gui/models/nodes/node_record.h"

namespace swimscope::gui {

/// The recorded history of one node within the shared time range.
struct NodeHistory {
    /// Returns the history of HistoryModel::focusedNode(), whose record is `record`, or nullopt if
    /// it has not been recorded.
    static std::optional<NodeHistory> ofFocusedNode(const HistoryModel& history,
                                                    const NodeRecord& record);

    recording::TimeRange range;
    std::optional<base::WallTime> cursor{};
    std::vector<recording::TimeRange> gaps{};
    std::vector<recording::StateInterval> intervals{};
    std::vector<base::WallTime> suspicions{};
    /// The samples of the record, which the node table shows. The recorded buckets extend them into
    /// the past and, in a replay, into the future.
    std::vector<RttSample> rtt{};
};

}  // namespace swimscope::gui
