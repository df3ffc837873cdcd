#pragma once

#include <QCoreApplication>
#include <QString>
#include <optional>

#include "engine/recording/summary.h"

namespace swimscope::gui {

/// The content of one summary tile of the Overview.
struct OverviewTile {
    QString title;
    QString value;
    QString detail{};
    /// Info unless the value shows a problem.
    diagnosis::Severity severity = diagnosis::Severity::Info;
    /// The display name of the node that `detail` names, or an empty string.
    QString node{};

    bool operator==(const OverviewTile&) const = default;
};

/// Computes the tiles. A function returns nullopt if its tile does not apply to the cluster.
class OverviewTiles {
    Q_DECLARE_TR_FUNCTIONS(OverviewTiles)

public:
    /// Counts the alive nodes among those that have neither left nor been replaced.
    static OverviewTile nodes(const diagnosis::ClusterStatus& status);
    static std::optional<OverviewTile> servers(const diagnosis::ClusterStatus& status);
    static OverviewTile memberViews(const diagnosis::ClusterStatus& status);
    /// Shows the last RTTs that were measured up to `time`.
    static std::optional<OverviewTile> rtt(const recording::Summary& summary, base::WallTime time);
    static OverviewTile suspicions(const recording::Summary& summary,
                                   const recording::TimeRange& range);
};

}  // namespace swimscope::gui
