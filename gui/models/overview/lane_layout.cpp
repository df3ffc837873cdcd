#include "gui/models/overview/lane_layout.h"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string_view>
#include <utility>

#include "gui/models/common/text_format.h"
#include "gui/models/nodes/node_order.h"
#include "gui/models/overview/wall_time_scale.h"

namespace swimscope::gui {
namespace {

using diagnosis::MemberState;

constexpr std::size_t kMaxGroupTags = 100;
constexpr std::size_t kMaxSuggestedGroups = 12;
/// Without groups, healthy lanes displace no problem, so this many are scrolled, not collapsed.
constexpr std::size_t kMaxScrolledLanes = 60;

constexpr std::array kLaneStatesByUrgency{MemberState::Alive,    MemberState::Unknown,
                                          MemberState::Left,     MemberState::Suspect,
                                          MemberState::Disputed, MemberState::Dead};

std::size_t laneUrgency(MemberState state) {
    return static_cast<std::size_t>(std::ranges::find(kLaneStatesByUrgency, state) -
                                    kLaneStatesByUrgency.begin());
}

struct NodeInRange {
    LaneRow row;
    /// The highest laneUrgency() in the range, or 0 for a healthy node. The culprit of a
    /// finding that lasts until the end of the range ranks above all other nodes.
    std::size_t urgency = 0;
};

struct LaneGroup {
    QString name;
    std::vector<NodeInRange> nodes;
    std::size_t urgency = 0;
    int problemCount = 0;
};

/// The value is true if a finding about the node lasts until the end of the range.
using LaneCulprits = std::map<std::string_view, bool>;

LaneCulprits findCulprits(const recording::Summary& summary, const recording::TimeRange& range) {
    LaneCulprits culprits;
    for (const recording::FindingSpan& span : summary.findings) {
        const diagnosis::Finding& finding = span.finding;
        if (overlaps(span.time, range) && finding.severity != diagnosis::Severity::Info) {
            for (const std::string& node : finding.nodes) {
                culprits[node] |= !span.isResolved || span.time.until > range.until;
            }
        }
    }
    return culprits;
}

NodeInRange clipLane(const recording::NodeLane& lane, const recording::TimeRange& range,
                     const LaneCulprits& culprits) {
    const bool isCulprit = culprits.contains(lane.name);
    const QString name = TextFormat::nodeName(lane.name);
    NodeInRange node{{.key = QLatin1String("node ") + name, .name = name},
                     isCulprit ? laneUrgency(MemberState::Suspect) : 0};
    for (const recording::StateInterval& interval : lane.intervals) {
        if (overlaps(interval.time, range)) {
            node.row.intervals.push_back(interval);
            // Every node is unknown while the connection is lost, so only the last state counts.
            if (interval.state != MemberState::Unknown || &interval == &lane.intervals.back()) {
                node.urgency = std::max(node.urgency, laneUrgency(interval.state));
            }
        }
    }
    if (isCulprit && culprits.at(lane.name)) {
        node.urgency += kLaneStatesByUrgency.size();
    }
    node.row.problemCount = node.urgency > 0 ? 1 : 0;
    return node;
}

std::vector<LaneGroup> collectLaneGroups(const recording::Summary& summary,
                                         const LaneOptions& options) {
    std::map<std::string_view, std::vector<base::WallTime>> suspicions;
    for (const recording::SummarySuspicion& suspicion : summary.suspicions) {
        if (options.range.contains(suspicion.at)) {
            suspicions[suspicion.node].push_back(suspicion.at);
        }
    }
    std::map<std::string_view, std::vector<const recording::SummaryEvent*>> marks;
    for (const recording::SummaryEvent& event : summary.events) {
        if (options.range.contains(event.at) &&
            std::ranges::count(kMarkedChanges, event.kind) > 0) {
            marks[event.node].push_back(&event);
        }
    }
    const LaneCulprits culprits = findCulprits(summary, options.range);
    std::map<std::optional<std::string_view>, LaneGroup> byValue;
    for (const recording::NodeLane& lane : summary.nodes) {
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
            group.name = TextFormat::nodeName(tag->first + '=' + tag->second);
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
        return a.name.isEmpty() != b.name.isEmpty() ? b.name.isEmpty()
                                                    : compareNatural(a.name, b.name) < 0;
    });
    for (LaneGroup& group : groups) {
        std::ranges::stable_sort(group.nodes, [&](const NodeInRange& a, const NodeInRange& b) {
            return problemsFirst && a.urgency != b.urgency
                       ? a.urgency > b.urgency
                       : compareNatural(a.row.name, b.row.name) < 0;
        });
    }
}

std::vector<recording::StateInterval> mergeWorstStates(std::span<const NodeInRange> nodes) {
    using StateCounts = std::array<int, kLaneStatesByUrgency.size()>;
    std::map<base::WallTime, StateCounts> changes;
    for (const NodeInRange& node : nodes) {
        for (const recording::StateInterval& interval : node.row.intervals) {
            ++changes[interval.time.from][laneUrgency(interval.state)];
            --changes[interval.time.until][laneUrgency(interval.state)];
        }
    }
    std::vector<recording::StateInterval> merged;
    StateCounts counts{};
    std::optional<MemberState> previous;
    for (const auto& [time, change] : changes) {
        std::optional<MemberState> worst;
        for (std::size_t i = 0; i < counts.size(); ++i) {
            counts[i] += change[i];
            if (counts[i] > 0) {
                worst = kLaneStatesByUrgency[i];
            }
        }
        if (previous) {
            merged.back().time.until = time;
        }
        if (worst && worst != previous) {
            merged.push_back({{time, time}, *worst});
        }
        previous = worst;
    }
    return merged;
}

LaneRow summarizeLanes(LaneRow::Kind kind, const QString& name, std::span<const NodeInRange> nodes,
                       const LaneOptions& options, bool isExpandedByDefault) {
    LaneRow row{.kind = kind,
                .key = QLatin1String(kind == LaneRow::Kind::Group ? "group " : "rest ") + name,
                .name = name,
                .nodeCount = static_cast<int>(nodes.size())};
    row.isExpanded = options.expanded.value(row.key, isExpandedByDefault);
    for (const NodeInRange& node : nodes) {
        row.problemCount += node.row.problemCount;
    }
    if (!row.isExpanded) {
        row.intervals = mergeWorstStates(nodes);
        for (const NodeInRange& node : nodes) {
            std::ranges::copy(node.row.suspicions, std::back_inserter(row.suspicions));
            std::ranges::copy(node.row.marks, std::back_inserter(row.marks));
        }
        std::ranges::stable_sort(row.marks, {}, &recording::SummaryEvent::at);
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
            rows += lanes + (lanes > 0 && std::cmp_less(lanes, group.nodes.size()) ? 1 : 0);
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
    for (NodeInRange& node : group.nodes) {
        if (node.urgency > 0 && maxProblems-- > 0) {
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

}  // namespace

std::vector<LaneRow> layOutLanes(const recording::Summary& summary, const LaneOptions& options) {
    std::vector<LaneGroup> groups = collectLaneGroups(summary, options);
    sortLaneGroups(groups, options.problemsFirst);
    const bool hasHeaders = !options.groupTag.empty();
    std::size_t rowCount = hasHeaders ? groups.size() : 0;
    for (const LaneGroup& group : groups) {
        rowCount += group.nodes.size();
    }
    const bool showsAll = std::cmp_less_equal(rowCount, options.capacity) ||
                          (!hasHeaders && options.problemsFirst && rowCount <= kMaxScrolledLanes);
    const int maxProblems = chooseMaxProblemLanes(groups, options);

    std::vector<LaneRow> rows;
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

std::vector<std::string> listGroupTags(const recording::Summary& summary) {
    std::set<std::string_view> names;
    for (const recording::NodeLane& lane : summary.nodes) {
        for (const auto& tag : lane.tags) {
            if (names.size() < kMaxGroupTags) {
                names.insert(tag.first);
            }
        }
    }
    return {names.begin(), names.end()};
}

std::string suggestGroupTag(const recording::Summary& summary) {
    for (const char* name : {"zone", "az", "dc", "datacenter", "region", "rack", "role"}) {
        std::set<std::string_view> values;
        for (const recording::NodeLane& lane : summary.nodes) {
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

}  // namespace swimscope::gui
