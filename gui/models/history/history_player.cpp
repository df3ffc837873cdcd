#include "gui/models/history/history_player.h"

#include <algorithm>

#include "gui/models/history/history_model.h"

namespace swimscope::gui {

HistoryPlayer::HistoryPlayer(HistoryModel& history, QObject* parent)
    : QObject(parent), m_history(history) {
    m_timer.setInterval(std::chrono::milliseconds(100));
    connect(&m_timer, &QTimer::timeout, this,
            [this] { advance(std::chrono::milliseconds(m_elapsed.restart())); });
    connect(&history, &HistoryModel::cursorChanged, this, [this] {
        if (!m_history.cursor()) {
            pause();
        }
    });
}

void HistoryPlayer::play() {
    if (!m_history.isAvailable()) {
        return;
    }
    if (!m_history.cursor() || *m_history.cursor() >= m_history.info().extent->until) {
        m_history.seek(m_history.range().from);
    }
    m_elapsed.start();
    m_timer.start();
    Q_EMIT playingChanged();
}

void HistoryPlayer::pause() {
    if (isPlaying()) {
        m_timer.stop();
        Q_EMIT playingChanged();
    }
}

void HistoryPlayer::advance(std::chrono::milliseconds elapsed) {
    if (!m_history.cursor()) {
        return;
    }
    base::WallTime time = *m_history.cursor() + elapsed * m_speed;
    const std::vector<recording::TimeRange>& observed = m_history.outline()->observed;
    const auto next = std::ranges::lower_bound(observed, time, {}, &recording::TimeRange::until);
    if (next != observed.end()) {
        time = std::max(time, next->from);
    }
    if (time < m_history.info().extent->until) {
        m_history.seek(time);
        return;
    }
    pause();
    m_history.goLive();
}

}  // namespace swimscope::gui

#include "moc_history_player.cpp"
