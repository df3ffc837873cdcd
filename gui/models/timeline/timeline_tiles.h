#pragma once

#include <QCoreApplication>
#include <QString>
#include <optional>

#include "engine/diagnosis/cluster_status.h"
#include "engine/recording/summary.h"
#include "gui/models/common/node_name.h"

namespace swimscope::gui {

/// The content of one summary tile of the Timeline.
struct TimelineTile {
    QString title;
    QString value;
    QString detail{};
    /// Info unless the value shows a problem.
    diagnosis::Severity severity = diagnosis::Severity::Info;
    /// The node that `detail` names.
    std::optional<NodeName> node{};

    bool operator==(const TimelineTile&) const = default;
};

/// Computes the tiles. A function returns nullopt if its tile does not apply to the cluster.
class TimelineTiles {
    Q_DECLARE_TR_FUNCTIONS(TimelineTiles)

public:
    /// Shows the alive nodes, the total, and the counts of the other states.
    static TimelineTile nodes(const diagnosis::ClusterStatus& status);
    static std::optional<TimelineTile> servers(const diagnosis::ClusterStatus& status);
    static TimelineTile memberViews(const diagnosis::ClusterStatus& status);
    /// Shows the last RTTs that were measured up to `time`.
    static std::optional<TimelineTile> rtt(const recording::Summary& summary, base::WallTime time);
};

}  // namespace swimscope::gui
