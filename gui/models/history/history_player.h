#pragma once

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>
#include <chrono>

namespace swimscope::gui {

class HistoryModel;

/// Moves the cursor of a HistoryModel forward in real time or faster. It skips gaps, and goes live
/// at the end of the recording. GUI thread only.
class HistoryPlayer final : public QObject {
    Q_OBJECT

public:
    explicit HistoryPlayer(HistoryModel& history, QObject* parent = nullptr);

    bool isPlaying() const { return m_timer.isActive(); }
    /// Plays from the cursor. At the end of the recording, plays from the start of the range.
    void play();
    void pause();
    /// Sets the number of recorded seconds per real second.
    void setSpeed(int speed) { m_speed = speed; }
    /// Moves the cursor as if `elapsed` real time had passed. A timer calls this while playing.
    void advance(std::chrono::milliseconds elapsed);

Q_SIGNALS:
    void playingChanged();

private:
    HistoryModel& m_history;
    QTimer m_timer;
    QElapsedTimer m_elapsed;
    int m_speed = 1;
};

}  // namespace swimscope::gui
