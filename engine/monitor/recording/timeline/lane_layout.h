#pragma once

#include <array>
#include <map>
#include <string>
#include <vector>

#include "engine/monitor/recording/summary.h"

namespace swimscope::recording {

/// The number of nodes in each state during a period.
struct StateShares {
    TimeRange time;
    /// By MemberState.
    std::array<int, diagnosis::kMemberStates.size()> counts{};

    bool operator==(const StateShares&) const = default;
};

/// A part of a lane's height, as fractions from its top.
struct LaneSlice {
    MemberState state;
    double top = 0;
    double height = 0;
};
/// Divides a lane among the states in proportion to their counts, the most severe at the bottom. A
/// state that occurs gets enough height to be visible.
std::vector<LaneSlice> sliceLane(const StateShares& shares);

/// Returns a higher number for a more severe state, and 0 for Alive.
std::size_t rankState(MemberState state);

/// One row of a timeline.
struct LaneRow {
    enum class Kind {
        Node,
        /// The header of all nodes with the same tag value.
        Group,
        /// Stands for the nodes of a group that have no room for a lane of their own.
        Remainder,
        /// The Raft leaders of a datacenter or region.
        Leader,
    };
    Kind kind = Kind::Node;
    /// Identifies the row across layouts.
    std::string key;
    /// The unescaped name of a node or site, "zone=a" for a group, and empty for the group of nodes
    /// without the tag.
    std::string name;
    /// The number of nodes that the row stands for, and how many of them had a problem.
    int nodeCount = 1;
    int problemCount = 0;
    /// True if the nodes of a Group or Remainder follow in their own rows.
    bool isExpanded = false;
    /// The states of a Node within the range.
    std::vector<StateInterval> intervals{};
    /// The states of a collapsed Group or Remainder within the range.
    std::vector<StateShares> shares{};
    /// The warnings and critical findings about a Node. They point into the summary.
    std::vector<const FindingSpan*> findings{};
    /// The times at which the row's nodes were suspected, sorted.
    std::vector<base::WallTime> suspicions{};
    /// The restarts and tag changes of the row's nodes, sorted by time. They point into the
    /// summary.
    std::vector<const SummaryEvent*> marks{};
    /// The periods of a Leader row, sorted by time. A short period with an unknown leader is
    /// omitted.
    std::vector<LeaderInterval> leaders{};

    bool isExpandable() const { return kind == Kind::Group || kind == Kind::Remainder; }
};

/// The changes that the states of a lane do not show.
inline constexpr std::array kMarkedChanges{diagnosis::Change::Kind::Restarted,
                                           diagnosis::Change::Kind::TagsChanged};

struct LaneOptions {
    TimeRange range;
    /// The tag whose values form the groups. Empty for no groups.
    std::string groupTag{};
    /// If false, groups and nodes are sorted by name only.
    bool problemsFirst = true;
    /// The number of rows that fit without scrolling.
    int capacity = 0;
    /// The rows that the user has expanded (true) or collapsed (false), by LaneRow::key.
    std::map<std::string, bool> expanded{};
};

/// Returns the Leader rows, and then the rows for the nodes that existed in the range. If they
/// exceed the capacity, healthy nodes are collapsed, and so are the problems of one group that
/// would displace other groups.
std::vector<LaneRow> layOutLanes(const Summary& summary, LaneOptions options);

/// The well-known tags that state where a node runs and what it does, in order of preference.
inline constexpr std::array kPlacementTags{"zone",   "az",   "dc",  "datacenter",
                                           "region", "rack", "role"};

/// Returns the tag names of all nodes, sorted, at most 100.
std::vector<std::string> listGroupTags(const Summary& summary);
/// Returns one of kPlacementTags that divides the nodes into a few groups. Returns an
/// empty string if there is none.
std::string suggestGroupTag(const Summary& summary);

}  // namespace swimscope::recording
