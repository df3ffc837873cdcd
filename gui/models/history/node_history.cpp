#include "gui/models/history/node_history.h"

#include <algorithm>

#include "gui/models/overview/wall_time_scale.h"

namespace swimscope::gui {
namespace {

void addRecordedRtt(NodeHistory& node, const std::vector<recording::RttRollup>& rollups) {
    using Milliseconds = std::chrono::duration<double, std::milli>;
    RttSummary& summary = node.rttSummary;
    std::vector<double> medians;
    double lost = 0;
    for (const recording::RttRollup& rollup : rollups) {
        if (!overlaps(rollup.time, node.range)) {
            continue;
        }
        const recording::WallTime middle = rollup.time.from + rollup.time.length() / 2;
        RttSample& sample = node.rtt.emplace_back();
        sample.at = toEpochTime(std::clamp(middle, node.range.from, node.range.until));
        summary.samples += std::size_t{rollup.answered} + rollup.lost;
        lost += rollup.lost;
        if (rollup.answered > 0) {
            sample.rttMs = medians.emplace_back(Milliseconds(rollup.p50).count());
            summary.p99 = std::max(summary.p99.value_or(0), Milliseconds(rollup.p99).count());
        }
    }
    if (!medians.empty()) {
        std::ranges::sort(medians);
        summary.median = medians[(medians.size() - 1) / 2];
        summary.lossPercent = 100 * lost / static_cast<double>(summary.samples);
    }
}

}  // namespace

std::optional<NodeHistory> NodeHistory::ofFocusedNode(const HistoryModel& history) {
    const recording::Summary& summary = *history.summary();
    const auto lane =
        std::ranges::find(summary.nodes, history.focusedNode(), &recording::NodeLane::name);
    if (!history.isAvailable() || lane == summary.nodes.end()) {
        return std::nullopt;
    }
    NodeHistory node{history.range(), history.cursor(), findGaps(history.outline()->observed)};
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
    addRecordedRtt(node, history.focusedNodeRtt());
    return node;
}

}  // namespace swimscope::gui
