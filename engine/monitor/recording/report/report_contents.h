#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "engine/monitor/recording/timeline/recorded_incident.h"
#include "engine/monitor/recording/timeline/state_periods.h"
#include "engine/monitor/recording/timeline/wall_time_scale.h"

namespace swimscope::recording::report {

/// Limits on the size of a report.
inline constexpr std::size_t kMaxReportedNodes = 200;
inline constexpr std::size_t kMaxFindingsPerIncident = 50;
/// Shared equally among the incidents.
inline constexpr std::size_t kMaxCollapsedFindings = 1000;
inline constexpr std::size_t kMaxReportedEvents = 100;
inline constexpr std::size_t kMaxReportedLeaderChanges = 20;
inline constexpr int kMaxLanes = 40;

/// What happened to one node in the time range.
struct NodeHistory {
    const NodeLane* lane = nullptr;
    /// The periods in which the node was not alive, except a leave that precedes the range.
    /// Empty if the node has only left gracefully.
    std::vector<StatePeriod> problems{};
    std::vector<base::WallTime> suspicions{};
    /// The numbers of the reported incidents that list the node.
    std::vector<std::size_t> incidents{};
    /// True if any finding lists the node, including a finding that the report omits.
    bool hasFinding = false;

    bool isAffected() const { return !problems.empty() || !suspicions.empty() || hasFinding; }
};

/// The selection and order of a report's contents. It points into the summary.
struct ReportContents {
    explicit ReportContents(const Summary& source);

    const Summary& summary;
    /// See numberIncidents().
    std::vector<RecordedIncident> incidents;
    /// The severities of all incidents, including those beyond kMaxNumberedIncidents.
    std::vector<diagnosis::Severity> severities;
    /// All nodes, the most severely affected first.
    std::vector<NodeHistory> nodes;
    std::size_t affectedCount = 0;
    /// The parts of the range in which Swimscope was not running or had no connection. Sorted.
    std::vector<TimeRange> gaps;
    /// Not limited to the range, because a finding can extend beyond it.
    ObservationGaps findingGaps;
};

/// Returns the part of `time` that is in `range`.
TimeRange clip(TimeRange time, TimeRange range);
/// Returns the ID of the element that has the details of the incident with this number.
std::string incidentAnchor(std::size_t number);

}  // namespace swimscope::recording::report
