#pragma once

#include <QWidget>
#include <optional>
#include <vector>

#include "engine/base/time.h"

class QLabel;
class QListWidget;
class QPushButton;

namespace swimscope::gui {

class TimeSeriesChart;
class LabModel;
class SpaceTimeChart;
class SpaceTimeLegend;

/// Side panel of the space-time diagram, with a list of events, a chart of suspicion over time and
/// the legend.
class SpaceTimeSidePanel final : public QWidget {
    Q_OBJECT

public:
    static constexpr int kMaxSteps = 100;

    SpaceTimeSidePanel(LabModel& model, SpaceTimeChart& chart, QWidget* parent = nullptr);
    /// Updates the panel after the diagram's lanes and arrows have been rebuilt.
    void onTraceLayoutChanged();
    void onFrame();
    /// Returns the time at which the node on which the diagram focuses was last suspected, or
    /// nullopt if it has not been suspected so far.
    std::optional<base::Instant> lastSuspicionTime() const;

Q_SIGNALS:
    /// Emitted when the user asks to jump to the last suspicion.
    void goToLastSuspicionRequested();

private:
    /// One row of the event list.
    struct EventRow {
        base::Instant at{};
        QString text;
        /// Index into TraceLayout::arrows, or -1 if the row is a state change.
        int arrow = -1;
    };
    std::vector<EventRow> collectEventRows() const;
    void updateEventList();

    LabModel& m_model;
    SpaceTimeChart& m_chart;
    QLabel* m_summary;
    QPushButton* m_lastSuspicionButton;
    QListWidget* m_list;
    QLabel* m_chartTitle;
    QLabel* m_count;
    TimeSeriesChart* m_suspicionChart;
    QLabel* m_legendTitle;
    SpaceTimeLegend* m_legend;
    std::vector<EventRow> m_eventRows;
};

}  // namespace swimscope::gui
