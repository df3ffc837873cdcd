#pragma once

#include <QHash>
#include <QString>
#include <array>
#include <string>
#include <vector>

#include "engine/recording/summary.h"

namespace swimscope::gui {

/// One row of the Overview's timeline.
struct LaneRow {
    enum class Kind {
        Node,
        /// The header of all nodes with the same tag value.
        Group,
        /// Stands for the nodes of a group that have no room for a lane of their own.
        Remainder,
    };
    Kind kind = Kind::Node;
    /// Identifies the row across layouts.
    QString key;
    /// The display name of a node, "zone=a" for a group, and empty for the group of nodes without
    /// the tag.
    QString name;
    /// The number of nodes that the row stands for, and how many of them had a problem.
    int nodeCount = 1;
    int problemCount = 0;
    /// True if the nodes of a Group or Remainder follow in their own rows.
    bool isExpanded = false;
    /// The states within the range. A collapsed row has the worst state of its nodes at each time,
    /// and an expanded row has none.
    std::vector<recording::StateInterval> intervals{};
    /// The times at which the row's nodes were suspected, sorted.
    std::vector<base::WallTime> suspicions{};
    /// The restarts and tag changes of the row's nodes, sorted by time. They point into the
    /// summary.
    std::vector<const recording::SummaryEvent*> marks{};
};

/// The changes that the states of a lane do not show.
inline constexpr std::array kMarkedChanges{diagnosis::Change::Kind::Restarted,
                                           diagnosis::Change::Kind::TagsChanged};

struct LaneOptions {
    recording::TimeRange range;
    /// The tag whose values form the groups. Empty for no groups.
    std::string groupTag{};
    /// If false, groups and nodes are sorted by name only.
    bool problemsFirst = true;
    /// The number of rows that fit without scrolling.
    int capacity = 0;
    /// The rows that the user has expanded (true) or collapsed (false), by LaneRow::key.
    QHash<QString, bool> expanded{};
};

/// Returns the rows for the nodes that existed in the range. If they exceed the capacity, healthy
/// nodes are collapsed, and so are the problems of one group that would displace other groups.
std::vector<LaneRow> layOutLanes(const recording::Summary& summary, const LaneOptions& options);

/// Returns the tag names of all nodes, sorted, at most 100.
std::vector<std::string> listGroupTags(const recording::Summary& summary);
/// Returns a well-known tag, such as "zone", that divides the nodes into a few groups. Returns an
/// empty string if there is none.
std::string suggestGroupTag(const recording::Summary& summary);

}  // namespace swimscope::gui
