#pragma once

#include <QStackedWidget>
#include <QTimer>

class QLabel;
class QProgressBar;

namespace swimscope::gui {

class LabModel;

/// Shows the lab's virtual time. During a long seek, shows its progress and a cancel button.
class PlaybackClock final : public QStackedWidget {
    Q_OBJECT

public:
    explicit PlaybackClock(LabModel& model, QWidget* parent = nullptr);

private:
    QWidget* makeSeekProgress();
    void fitWidthToFont();
    void onFrame();

    LabModel& m_model;
    QLabel* m_time;
    QProgressBar* m_progress;
    /// Delays the progress bar so that it does not flash during quick seeks.
    QTimer m_progressDelay;
};

}  // namespace swimscope::gui
