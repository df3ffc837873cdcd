#pragma once

#include <optional>
#include <vector>

#include "gui/models/history/history_model.h"
#include "gui/models/nodes/node_record.h"

namespace swimscope::gui {

/// The recorded history of one node within the shared time range.
struct NodeHistory {
    /// Returns the history of HistoryModel::focusedNode(), or nullopt if it has not been recorded.
    static std::optional<NodeHistory> ofFocusedNode(const HistoryModel& history);

    recording::TimeRange range;
    std::optional<recording::WallTime> cursor{};
    std::vector<recording::TimeRange> gaps{};
    std::vector<recording::StateInterval> intervals{};
    std::vector<recording::WallTime> suspicions{};
    /// The median of each time bucket. A bucket without any answer is a lost sample.
    std::vector<RttSample> rtt{};
    /// `samples` counts pings, `median` is the median of `rtt`, and `p99` is the highest p99 of any
    /// bucket. `min` is unset.
    RttSummary rttSummary{};
};

}  // namespace swimscope::gui
