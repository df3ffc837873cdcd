#pragma once

#include <QFrame>
#include <QString>

#include "gui/lab/timeline/time_requests.h"

class QComboBox;
class QLabel;
class QPushButton;
class QToolButton;

namespace swimscope::gui {

class LabModel;
class PlaybackClock;
class TimeSlider;

/// The lab's playback bar: run, pause, step, clock, timeline, speed, branches (alternative
/// histories) and undo. A live lab runs in real time, so the controls are disabled there and a
/// tooltip explains why. The bar's shortcuts apply to the whole page.
class TimeBar final : public QFrame {
    Q_OBJECT

public:
    explicit TimeBar(LabModel& model, QWidget* page = nullptr);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void makePlaybackControls();
    void makeSpeedControls();
    void makeBranchControls();
    void buildLayout();
    void bindKeys(QWidget& page);
    void onFrame();
    void showRunButton();
    void showSpeed();
    void showBranches();
    void updateEnabledState();
    TimeRequests::Unit stepUnit() const;
    /// Describes the action that the next undo would revert. Returns an empty string if there is
    /// none.
    QString lastActionText() const;
    /// Returns true if the bar is wide enough for text labels.
    bool isWide() const;
    void adaptToWidth();

    LabModel& m_model;
    TimeRequests m_requests;
    QToolButton* m_back;
    QPushButton* m_run;
    QToolButton* m_forward;
    QComboBox* m_unit;
    PlaybackClock* m_clock;
    TimeSlider* m_slider;
    QLabel* m_speedLabel;
    QComboBox* m_speed;
    QLabel* m_actualSpeed;
    QToolButton* m_undo;
    QToolButton* m_redo;
    QPushButton* m_branches;
    bool m_showsPause = false;
};

}  // namespace swimscope::gui
