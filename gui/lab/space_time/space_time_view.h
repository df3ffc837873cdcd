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

/// The space-time diagram with what it shows: about whom, how long, which nodes, which messages.
/// Asks for a trace while it is seen, and again as the run goes on. It is one class because what is
/// asked for depends on all that is chosen.
class SpaceTimeView final : public QWidget {
    Q_OBJECT

public:
    explicit SpaceTimeView(LabModel& model, QWidget* parent = nullptr);
    SpaceTimeChart& chart() { return *m_chart; }
    sim::HostId subject() const { return m_subject; }
    /// The window moves with the run.
    bool isFollowing() const { return m_following; }

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    QWidget* makeToolBar();
    QWidget* makeEmptyState();
    void populateSubjects();
    void chooseSubject(int row);
    void chooseWindow(int row);
    void onFrame();
    void onSelection();
    void onWindow(base::Instant from, base::Duration width);
    void onDigest();
    void goToPresent();
    void goToLastSuspicion();
    /// What is wanted now, but not more than twice a second.
    void scheduleTraceRequest();
    void requestTrace();
    bool isOutdated() const;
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
    bool m_following = true;
    std::shared_ptr<const sim::MessageTrace> m_lastTrace;
    /// Where the run was when we asked last.
    base::Instant m_requestedAt{};
    sim::BranchId m_requestedBranch = sim::kNoBranch;
    QElapsedTimer m_sinceRequest;
    QTimer m_requestTimer;
};

}  // namespace swimscope::gui
