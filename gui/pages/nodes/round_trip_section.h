#pragma once

#include <QWidget>

#include "engine/common/base/time.h"
#include "gui/models/history/node_history.h"

class QLabel;

namespace swimscope::gui {

class TimeSeriesChart;

/// Shows the local node's pings to one node: a chart of recent round-trip times and summary
/// statistics. Hidden if nothing is measured.
class RoundTripSection final : public QWidget {
    Q_OBJECT

public:
    explicit RoundTripSection(QWidget* parent = nullptr);
    /// Shows the samples of `recorded`, or without a recording the last minutes of `record`.
    void showNode(const NodeRecord& record, const std::optional<NodeHistory>& recorded,
                  base::WallTime now);

private:
    static QString formatStatistics(const RttSummary& summary, std::optional<double> lossPercent);

    QLabel* m_title;
    QLabel* m_latest;
    QLabel* m_statistics;
    TimeSeriesChart* m_chart;
};

}  // namespace swimscope::gui
