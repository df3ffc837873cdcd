#include "engine/monitor/recording/timeline/lane_layout.h"

#include <algorithm>
#include <array>
#include <map>
#include <numeric>
#include <optional>
#include <set>
#include <span>
#include <string_view>
#include <utility>

#include "engine/common/base/natural_order.h"
#include "engine/monitor/recording/timeline/leader_periods.h"
#include "engine/monitor/recording/timeline/wall_time_scale.h"

namespace swimscope::recording {
namespace {

constexpr double kMinSliceShare = 0.15;
constexpr std::size_t kMaxGroupTags = 100;
constexpr std::size_t kMaxSuggestedGroups = 12;
/// Without groups, healthy lanes displace no problem, so this many are scrolled, not collapsed.
constexpr std::size_t kMaxScrolledLanes = 60;

constexpr std::array kLaneStatesByUrgency{MemberState::Alive,    MemberState::Unknown,
                                          MemberState::Left,     MemberState::Suspect,
                                          MemberState::Disputed, MemberState::Dead};

struct NodeInRange {
    LaneRow row;
    /// The highest rankState() in the range, or 0 for a healthy node. The culprit of a
    /// finding that lasts until the end of the range ranks above all other nodes.
    std::size_t urgency = 0;
};

struct LaneGroup {
    std::string name;
    std::vector<NodeInRange> nodes;
    std::size_t urgency = 0;
    int problemCount = 0;
};

using LaneCulprits = std::map<std::string_view, std::vector<const FindingSpan*>>;

LaneCulprits findCulprits(const Summary& summary, const TimeRange& range) {
    LaneCulprits culprits;
    for (const FindingSpan& span : summary.findings) {
        if (overlaps(span.time, range) && span.finding.severity != diagnosis::Severity::Info) {
            for (const std::string& node : span.finding.nodes) {
                culprits[node].push_back(&span);
            }
        }
    }
    return culprits;
}

NodeInRange clipLane(const NodeLane& lane, const TimeRange& range, const LaneCulprits& culprits) {
    NodeInRange node{{.key = "node " + lane.name, .name = lane.name}};
    if (const auto found = culprits.find(lane.name); found != culprits.end()) {
        node.row.findings = found->second;
        node.urgency = rankState(MemberState::Suspect);
    }
    for (const StateInterval& interval : lane.intervals) {
        if (overlaps(interval.time, range)) {
            node.row.intervals.push_back(interval);
            // Every node is unknown while the connection is lost, so only the last state counts.
            if (interval.state != MemberState::Unknown || &interval == &lane.intervals.back()) {
                node.urgency = std::max(node.urgency, rankState(interval.state));
            }
        }
    }
    const auto lastsToTheEnd = [&range](const FindingSpan* span) {
        return !span->isResolved || span->time.until > range.until;
    };
    if (std::ranges::any_of(node.row.findings, lastsToTheEnd)) {
        node.urgency += kLaneStatesByUrgency.size();
    }
    node.row.problemCount = node.urgency > 0 ? 1 : 0;
    return node;
}

std::vector<LaneGroup> collectLaneGroups(const Summary& summary, const LaneOptions& options) {
    std::map<std::string_view, std::vector<base::WallTime>> suspicions;
    for (const SummarySuspicion& suspicion : summary.suspicions) {
        if (options.range.contains(suspicion.at)) {
            suspicions[suspicion.node].push_back(suspicion.at);
        }
    }
    std::map<std::string_view, std::vector<const SummaryEvent*>> marks;
    for (const SummaryEvent& event : summary.events) {
        if (options.range.contains(event.at) &&
            std::ranges::count(kMarkedChanges, event.kind) > 0) {
            marks[event.node].push_back(&event);
        }
    }
    const LaneCulprits culprits = findCulprits(summary, options.range);
    std::map<std::optional<std::string_view>, LaneGroup> byValue;
    for (const NodeLane& lane : summary.nodes) {
        NodeInRange node = clipLane(lane, options.range, culprits);
        if (node.row.intervals.empty()) {
            continue;
        }
        if (const auto found = suspicions.find(lane.name); found != suspicions.end()) {
            node.row.suspicions = std::move(found->second);
        }
        if (const auto found = marks.find(lane.name); found != marks.end()) {
            node.row.marks = std::move(found->second);
        }
        const auto tag = lane.tags.find(options.groupTag);
        const bool hasTag = !options.groupTag.empty() && tag != lane.tags.end();
        LaneGroup& group = hasTag ? byValue[tag->second] : byValue[std::nullopt];
        if (hasTag && group.nodes.empty()) {
            group.name = tag->first + '=' + tag->second;
        }
        group.urgency = std::max(group.urgency, node.urgency);
        group.problemCount += node.row.problemCount;
        group.nodes.push_back(std::move(node));
    }
    std::vector<LaneGroup> groups;
    for (auto& entry : byValue) {
        groups.push_back(std::move(entry.second));
    }
    return groups;
}

void sortLaneGroups(std::vector<LaneGroup>& groups, bool problemsFirst) {
    std::ranges::stable_sort(groups, [&](const LaneGroup& a, const LaneGroup& b) {
        if (problemsFirst && a.urgency != b.urgency) {
            return a.urgency > b.urgency;
        }
        return a.name.empty() != b.name.empty() ? b.name.empty()
                                                : base::compareNatural(a.name, b.name) < 0;
    });
    for (LaneGroup& group : groups) {
        std::ranges::stable_sort(group.nodes, [&](const NodeInRange& a, const NodeInRange& b) {
            return problemsFirst && a.urgency != b.urgency
                       ? a.urgency > b.urgency
                       : base::compareNatural(a.row.name, b.row.name) < 0;
        });
    }
}

std::vector<StateShares> sumStates(std::span<const NodeInRange> nodes) {
    using Counts = decltype(StateShares::counts);
    std::map<base::WallTime, Counts> changes;
    for (const NodeInRange& node : nodes) {
        for (const StateInterval& interval : node.row.intervals) {
            ++changes[interval.time.from][static_cast<std::size_t>(interval.state)];
            --changes[interval.time.until][static_cast<std::size_t>(interval.state)];
        }
    }
    std::vector<StateShares> sums;
    Counts counts{};
    for (const auto& [time, change] : changes) {
        if (counts != Counts{}) {
            sums.back().time.until = time;
        }
        std::ranges::transform(counts, change, counts.begin(), std::plus());
        if (counts != Counts{} && change != Counts{}) {
            sums.push_back({{time, time}, counts});
        }
    }
    return sums;
}

LaneRow summarizeLanes(LaneRow::Kind kind, const std::string& name,
                       std::span<const NodeInRange> nodes, const LaneOptions& options,
                       bool isExpandedByDefault) {
    LaneRow row{.kind = kind,
                .key = (kind == LaneRow::Kind::Group ? "group " : "rest ") + name,
                .name = name,
                .nodeCount = static_cast<int>(nodes.size())};
    const auto choice = options.expanded.find(row.key);
    row.isExpanded = choice == options.expanded.end() ? isExpandedByDefault : choice->second;
    for (const NodeInRange& node : nodes) {
        row.problemCount += node.row.problemCount;
    }
    if (!row.isExpanded) {
        row.shares = sumStates(nodes);
        for (const NodeInRange& node : nodes) {
            std::ranges::copy(node.row.suspicions, std::back_inserter(row.suspicions));
            std::ranges::copy(node.row.marks, std::back_inserter(row.marks));
        }
        std::ranges::stable_sort(row.marks, {}, &SummaryEvent::at);
        std::ranges::sort(row.suspicions);
    }
    return row;
}

/// Returns how many problem lanes each group can show within the capacity, at least one.
int chooseMaxProblemLanes(const std::vector<LaneGroup>& groups, const LaneOptions& options) {
    int limit = std::max(options.capacity, 1);
    for (; limit > 1; --limit) {
        int rows = options.groupTag.empty() ? 0 : static_cast<int>(groups.size());
        for (const LaneGroup& group : groups) {
            const int lanes = std::min(group.problemCount, limit);
            const bool hasRemainder = lanes > 0 && std::cmp_less(lanes, group.nodes.size());
            rows += lanes;
            if (hasRemainder) {
                ++rows;
            }
        }
        if (rows <= options.capacity) {
            break;
        }
    }
    return limit;
}

/// Appends the lanes of up to `maxProblems` nodes with problems, and a Remainder for the others.
void appendProblemLanes(std::vector<LaneRow>& rows, LaneGroup& group, int maxProblems,
                        const LaneOptions& options) {
    std::vector<NodeInRange> rest;
    int problemLanes = 0;
    for (NodeInRange& node : group.nodes) {
        if (node.urgency > 0 && problemLanes < maxProblems) {
            ++problemLanes;
            rows.push_back(std::move(node.row));
        } else {
            rest.push_back(std::move(node));
        }
    }
    if (rest.size() > 1) {
        rows.push_back(summarizeLanes(LaneRow::Kind::Remainder, group.name, rest, options, false));
        if (!rows.back().isExpanded) {
            return;
        }
    }
    for (NodeInRange& node : rest) {
        rows.push_back(std::move(node.row));
    }
}

std::vector<LaneRow> layOutLeaderLanes(const Summary& summary, const TimeRange& range) {
    std::vector<LaneRow> rows;
    for (const LeaderLane& lane : summary.leaders) {
        LaneRow& row = rows.emplace_back(LaneRow{.kind = LaneRow::Kind::Leader,
                                                 .key = "leader " + lane.site,
                                                 .name = lane.site,
                                                 .nodeCount = 0});
        for (const LeaderInterval& interval : lane.intervals) {
            const bool isKnown = interval.isOutage || !interval.leader.empty();
            if (overlaps(interval.time, range) && (isKnown || isProlongedUnknown(interval))) {
                row.leaders.push_back(interval);
            }
        }
    }
    return rows;
}

}  // namespace

std::size_t rankState(MemberState state) {
    return static_cast<std::size_t>(std::ranges::find(kLaneStatesByUrgency, state) -
                                    kLaneStatesByUrgency.begin());
}

std::vector<LaneSlice> sliceLane(const StateShares& shares) {
    const double total = std::accumulate(shares.counts.begin(), shares.counts.end(), 0.0);
    std::vector<LaneSlice> slices;
    double height = 0;
    for (const MemberState state : kLaneStatesByUrgency) {
        if (const int count = shares.counts[static_cast<std::size_t>(state)]; count > 0) {
            slices.push_back({state, height, std::max(count / total, kMinSliceShare)});
            height += slices.back().height;
        }
    }
    for (LaneSlice& slice : slices) {
        slice.top /= height;
        slice.height /= height;
    }
    return slices;
}

std::vector<LaneRow> layOutLanes(const Summary& summary, LaneOptions options) {
    std::vector<LaneRow> rows = layOutLeaderLanes(summary, options.range);
    options.capacity -= static_cast<int>(rows.size());
    std::vector<LaneGroup> groups = collectLaneGroups(summary, options);
    sortLaneGroups(groups, options.problemsFirst);
    const bool hasHeaders = !options.groupTag.empty();
    std::size_t rowCount = hasHeaders ? groups.size() : 0;
    for (const LaneGroup& group : groups) {
        rowCount += group.nodes.size();
    }
    const bool canScroll = !hasHeaders && options.problemsFirst && rowCount <= kMaxScrolledLanes;
    const bool showsAll = std::cmp_less_equal(rowCount, options.capacity) || canScroll;
    const int maxProblems = chooseMaxProblemLanes(groups, options);

    for (LaneGroup& group : groups) {
        if (hasHeaders) {
            rows.push_back(summarizeLanes(LaneRow::Kind::Group, group.name, group.nodes, options,
                                          showsAll || group.urgency > 0));
            if (!rows.back().isExpanded) {
                continue;
            }
        }
        if (showsAll || (hasHeaders && group.urgency == 0)) {
            for (NodeInRange& node : group.nodes) {
                rows.push_back(std::move(node.row));
            }
        } else {
            appendProblemLanes(rows, group, maxProblems, options);
        }
    }
    return rows;
}

std::vector<std::string> listGroupTags(const Summary& summary) {
    std::set<std::string_view> names;
    for (const NodeLane& lane : summary.nodes) {
        for (const auto& tag : lane.tags) {
            if (names.size() < kMaxGroupTags) {
                names.insert(tag.first);
            }
        }
    }
    return {names.begin(), names.end()};
}

std::string suggestGroupTag(const Summary& summary) {
    for (const char* name : kPlacementTags) {
        std::set<std::string_view> values;
        for (const NodeLane& lane : summary.nodes) {
            if (const auto tag = lane.tags.find(name); tag != lane.tags.end()) {
                values.insert(tag->second);
            }
        }
        if (values.size() > 1 &&
            values.size() <= std::min(kMaxSuggestedGroups, summary.nodes.size() / 2)) {
            return name;
        }
    }
    return {};
}

}  // namespace swimscope::recording
