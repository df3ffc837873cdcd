#pragma once

#include <QWidget>

#include "gui/models/nodes/node_record.h"

class QLabel;

namespace swimscope::gui {

class RttChart;

/// Our own pings to one member: the last minute as a chart, and its figures. Hidden where nothing
/// is measured.
class RoundTripSection final : public QWidget {
    Q_OBJECT

public:
    explicit RoundTripSection(QWidget* parent = nullptr);
    /// `now` in milliseconds since the epoch.
    void showNode(const NodeRecord& record, qint64 now);

private:
    static QString formatStatistics(const NodeRecord& record);

    QLabel* m_statistics;
    RttChart* m_chart;
};

}  // namespace swimscope::gui
