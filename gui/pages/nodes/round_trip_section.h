#pragma once

#include <QWidget>

#include "gui/models/history/node_history.h"

class QLabel;

namespace swimscope::gui {

class RttChart;

/// Shows the local node's pings to one node: a chart of recent round-trip times and summary
/// statistics. Hidden if nothing is measured.
class RoundTripSection final : public QWidget {
    Q_OBJECT

public:
    explicit RoundTripSection(QWidget* parent = nullptr);
    /// Shows the RTTs of `recorded` if it has any, and otherwise the samples of `record`. `now` is
    /// in milliseconds since the epoch.
    void showNode(const NodeRecord& record, const std::optional<NodeHistory>& recorded, qint64 now);

private:
    static QString formatStatistics(const RttSummary& summary);

    QLabel* m_statistics;
    RttChart* m_chart;
};

}  // namespace swimscope::gui
