#include "gui/models/history/node_history.h"

#include <algorithm>

#include "engine/monitor/recording/timeline/wall_time_scale.h"

namespace swimscope::gui {
namespace {

std::vector<RttSample> mergeRtt(const HistoryModel& history,
                                const std::vector<RttSample>& samples) {
    const recording::TimeRange range = history.range();
    // The recording lags behind the session, so the newest samples are later than its end.
    const bool showsEnd = range.until >= history.info().extent->until;
    std::vector<RttSample> merged;
    for (RttSample sample : samples) {
        if (showsEnd) {
            sample.at = std::min(sample.at, range.until);
        }
        if (range.contains(sample.at)) {
            merged.push_back(sample);
        }
    }
    for (const recording::RttRollup& rollup : history.focusedNodeRtt()) {
        const base::WallTime middle = rollup.time.from + rollup.time.length() / 2;
        const bool hasSamples =
            !samples.empty() && samples.front().at <= middle && samples.back().at >= middle;
        if (hasSamples || !overlaps(rollup.time, range)) {
            continue;
        }
        merged.push_back({std::clamp(middle, range.from, range.until),
                          rollup.answered > 0 ? std::optional(rollup.p50) : std::nullopt,
                          rollup.p99});
    }
    std::ranges::stable_sort(merged, {}, &RttSample::at);
    return merged;
}

}  // namespace

std::optional<NodeHistory> NodeHistory::ofFocusedNode(const HistoryModel& history,
                                                      const NodeRecord& record) {
    if (!history.focusedNode()) {
        return std::nullopt;
    }
    const recording::Summary& summary = *history.summary();
    const auto lane = std::ranges::find(summary.nodes, history.focusedNode()->wireBytes(),
                                        &recording::NodeLane::name);
    if (!history.isAvailable() || lane == summary.nodes.end()) {
        return std::nullopt;
    }
    NodeHistory node{history.range(), history.cursor(), history.gaps()};
    for (const recording::StateInterval& interval : lane->intervals) {
        if (overlaps(interval.time, node.range)) {
            node.intervals.push_back(interval);
        }
    }
    for (const recording::SummarySuspicion& suspicion : summary.suspicions) {
        if (suspicion.node == lane->name && node.range.contains(suspicion.at)) {
            node.suspicions.push_back(suspicion.at);
        }
    }
    node.rtt = mergeRtt(history, record.rtt);
    return node;
}

}  // namespace swimscope::gui
