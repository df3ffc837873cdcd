#pragma once

#include <QFrame>
#include <QString>

#include "gui/lab/timeline/time_requests.h"

class QComboBox;
class QLabel;
class QProgressBar;
class QPushButton;
class QStackedWidget;
class QTimer;
class QToolButton;

namespace swimscope::gui {

class BranchList;
class LabModel;
class TimeSlider;

/// The lab's bottom row: run, pause and step, the time and the line of it, speed, branches, undo.
/// On real sockets all of it is off and says why. Its keys hold on the whole page that it is on. It
/// is one class because what can be pressed follows from one moment of the run.
class TimeBar final : public QFrame {
    Q_OBJECT

public:
    explicit TimeBar(LabModel& model, QWidget* page = nullptr);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void makePlaybackControls();
    void makeClock();
    void makeSpeedControls();
    void makeBranchControls();
    void buildLayout();
    void bindKeys(QWidget& page);
    void onFrame();
    void showTime();
    void showSeeking();
    void showSpeed();
    void showBranches();
    void updateEnabledState();
    TimeRequests::Unit unit() const;
    /// What the next undo takes back, as a line of a script; empty for nothing.
    QString lastActionText() const;
    void adaptToWidth();
    void retranslate();

    LabModel& m_model;
    TimeRequests m_requests;
    QToolButton* m_back;
    QPushButton* m_run;
    QToolButton* m_forward;
    QComboBox* m_unit;
    QStackedWidget* m_clock;
    QLabel* m_time;
    QProgressBar* m_progress;
    QToolButton* m_cancel;
    /// A jump that is over at once is no news.
    QTimer* m_progressDelay;
    TimeSlider* m_slider;
    QLabel* m_speedLabel;
    QComboBox* m_speed;
    QLabel* m_actualSpeed;
    QToolButton* m_undo;
    QToolButton* m_redo;
    QPushButton* m_branches;
    BranchList* m_list;
    bool m_showsPause = false;
    /// Words have room.
    bool m_wide = true;
};

}  // namespace swimscope::gui
