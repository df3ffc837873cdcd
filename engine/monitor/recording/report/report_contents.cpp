#include "engine/monitor/recording/report/report_contents.h"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <map>
#include <tuple>
#include <utility>

#include "engine/monitor/recording/timeline/incident_bands.h"
#include "engine/monitor/recording/timeline/lane_layout.h"

namespace swimscope::recording::report {

namespace {

/// Returns the periods in which the state of every listed node was unknown.
std::vector<TimeRange> findUnknownPeriods(const Summary& summary) {
    std::vector<TimeRange> unknown;
    std::vector<TimeRange> known;
    for (const NodeLane& lane : summary.nodes) {
        for (const StateInterval& interval : lane.intervals) {
            auto& periods = interval.state == MemberState::Unknown ? unknown : known;
            periods.push_back(interval.time);
        }
    }
    std::ranges::copy(subtractPeriods(summary.range, std::move(unknown)),
                      std::back_inserter(known));
    return subtractPeriods(summary.range, std::move(known));
}

std::vector<TimeRange> findUnobservedParts(const Summary& summary) {
    std::vector<TimeRange> parts = subtractPeriods(summary.range, summary.observed);
    std::ranges::copy(findUnknownPeriods(summary), std::back_inserter(parts));
    // The states become unknown only after timeouts, but this finding starts at the last response.
    for (const FindingSpan& span : summary.findings) {
        if (span.finding.cause == diagnosis::CauseCode::ConnectionLost) {
            parts.push_back(span.time);
        }
    }
    const std::vector<TimeRange> observed = subtractPeriods(summary.range, std::move(parts));
    std::vector<TimeRange> gaps = subtractPeriods(summary.range, observed);
    // A session needs a moment for its first status, which is not worth reporting.
    std::erase_if(gaps, [](TimeRange gap) { return gap.length() < std::chrono::seconds(1); });
    return gaps;
}

std::vector<StatePeriod> findProblems(const NodeLane& lane) {
    std::vector<StatePeriod> periods = listStatePeriods(lane.intervals);
    if (!periods.empty() && periods.front().state == MemberState::Left) {
        periods.erase(periods.begin());
    }
    std::erase_if(periods,
                  [](const StatePeriod& period) { return period.state == MemberState::Alive; });
    const auto isLeave = [](const StatePeriod& period) {
        return period.state == MemberState::Left;
    };
    if (std::ranges::all_of(periods, isLeave)) {
        return {};
    }
    return periods;
}

auto rankNode(const NodeHistory& node) {
    std::size_t worst = 0;
    for (const StatePeriod& period : node.problems) {
        worst = std::max(worst, rankState(period.state));
    }
    return std::tuple(worst, node.hasFinding, node.suspicions.size());
}

}  // namespace

ReportContents::ReportContents(const Summary& source)
    : summary(source),
      incidents(listIncidents(source, source.range)),
      gaps(findUnobservedParts(source)),
      findingGaps(subtractPeriods({base::WallTime::min(), base::WallTime::max()}, source.observed),
                  source.findings) {
    for (const RecordedIncident& incident : incidents) {
        severities.push_back(incident.severity);
    }
    incidents = numberIncidents(std::move(incidents));
    std::map<const FindingSpan*, std::size_t> numbers;
    for (std::size_t i = 0; i < incidents.size(); ++i) {
        for (const FindingSpan* span : incidents[i].spans) {
            numbers[span] = i + 1;
        }
    }
    for (const NodeLane& lane : summary.nodes) {
        nodes.push_back({&lane, findProblems(lane)});
    }
    std::map<std::string_view, NodeHistory*> byName;
    for (NodeHistory& node : nodes) {
        byName[node.lane->name] = &node;
    }
    for (const SummarySuspicion& suspicion : summary.suspicions) {
        if (const auto node = byName.find(suspicion.node); node != byName.end()) {
            node->second->suspicions.push_back(suspicion.at);
        }
    }
    for (const FindingSpan& span : summary.findings) {
        const auto numbered = numbers.find(&span);
        for (const std::string& name : span.finding.nodes) {
            if (const auto node = byName.find(name); node != byName.end()) {
                node->second->hasFinding = true;
                std::vector<std::size_t>& listed = node->second->incidents;
                if (numbered != numbers.end() &&
                    std::ranges::count(listed, numbered->second) == 0) {
                    listed.push_back(numbered->second);
                }
            }
        }
    }
    std::ranges::stable_sort(nodes, std::greater(), rankNode);
    affectedCount =
        static_cast<std::size_t>(std::ranges::count_if(nodes, &NodeHistory::isAffected));
}

TimeRange clip(TimeRange time, TimeRange range) {
    return {std::clamp(time.from, range.from, range.until),
            std::clamp(time.until, range.from, range.until)};
}

std::string incidentAnchor(std::size_t number) {
    return "incident-" + std::to_string(number);
}

}  // namespace swimscope::recording::report
