#pragma once

#include <QWidget>
#include <memory>

#include "gui/lab/space_time/trace_requester.h"

class QComboBox;
class QLabel;
class QPushButton;
class QStackedWidget;
class QToolButton;

namespace swimscope::gui {

class LabModel;
class SpaceTimeChart;
class SpaceTimeSidePanel;

/// The space-time diagram with controls for the node to focus on, the time window, the lanes (one
/// per node) and the message kinds. Messages are requested from the lab only while it is visible.
class SpaceTimeView final : public QWidget {
    Q_OBJECT

public:
    explicit SpaceTimeView(LabModel& model, QWidget* parent = nullptr);
    SpaceTimeChart& chart() { return *m_chart; }
    const TraceRequester& requester() const { return m_requester; }

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    QWidget* makeToolBar();
    QWidget* makeEmptyState();
    void populateSubjects();
    void onWindowDurationSelected(int row);
    void onFrame();
    void onSelectionChanged();
    void onTraceLayoutChanged();
    void goToCurrentTime();
    void goToLastSuspicion();
    void showRequestedWindow();
    void applyTrace(const std::shared_ptr<const sim::MessageTrace>& trace);
    void updateEmptyState();
    void showStatus();
    void updateLaneChoices();

    LabModel& m_model;
    QComboBox* m_subjects;
    QComboBox* m_lanes;
    QComboBox* m_windows;
    QToolButton* m_present;
    QStackedWidget* m_stack;
    SpaceTimeChart* m_chart;
    SpaceTimeSidePanel* m_side;
    QLabel* m_status;
    QLabel* m_empty;
    QPushButton* m_run;

    TraceRequester m_requester;
    std::shared_ptr<const sim::MessageTrace> m_lastTrace;
};

}  // namespace swimscope::gui
