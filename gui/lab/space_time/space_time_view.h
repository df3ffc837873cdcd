#pragma once

#include <QElapsedTimer>
#include <QTimer>
#include <QWidget>
#include <memory>

#include "engine/sim/frame/lab_frame.h"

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
/// per node) and the message kinds. While visible, it requests the messages in the window (a trace)
/// from the lab as the run advances. Kept as one class because each trace request depends on all of
/// these controls.
class SpaceTimeView final : public QWidget {
    Q_OBJECT

public:
    explicit SpaceTimeView(LabModel& model, QWidget* parent = nullptr);
    SpaceTimeChart& chart() { return *m_chart; }
    sim::HostId subject() const { return m_subject; }
    /// Returns true if the time window follows the run's current time.
    bool isFollowingPlayhead() const { return m_followingPlayhead; }

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    QWidget* makeToolBar();
    QWidget* makeEmptyState();
    void populateSubjects();
    void onSubjectSelected(int row);
    void onWindowDurationSelected(int row);
    void onFrame();
    void onSelectionChanged();
    void onWindowRequested(base::Instant from, base::Duration width);
    void onTraceLayoutChanged();
    void goToCurrentTime();
    void goToLastSuspicion();
    /// Asks the simulator for the messages to display with the current settings, at most twice per
    /// second.
    void scheduleTraceRequest();
    void requestTrace();
    bool isTraceOutdated() const;
    base::Instant windowStart() const;
    void applyTrace(const std::shared_ptr<const sim::MessageTrace>& trace);
    void updateEmptyState();
    void showStatus();
    void retranslate();
    void retranslateLanes();

    LabModel& m_model;
    QLabel* m_subjectLabel;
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

    sim::HostId m_subject = sim::kNoHost;
    base::Instant m_from{};
    base::Duration m_width = std::chrono::seconds(3);
    bool m_followingPlayhead = true;
    std::shared_ptr<const sim::MessageTrace> m_lastTrace;
    /// Virtual time of the run at the last trace request.
    base::Instant m_requestedAt{};
    sim::BranchId m_requestedBranch = sim::kNoBranch;
    QElapsedTimer m_sinceRequest;
    QTimer m_requestTimer;
};

}  // namespace swimscope::gui
