#include "gui/models/status/session_clock.h"

#include <QDateTime>
#include <utility>

namespace swimscope::gui {

qint64 SessionClock::liveTime() const {
    return m_endTime.value_or(QDateTime::currentMSecsSinceEpoch());
}

QString SessionClock::replayReason() const {
    return isReplaying() ? tr("Not available while viewing the past") : QString();
}

void SessionClock::start() {
    m_endTime.reset();
}

void SessionClock::stop() {
    m_endTime = QDateTime::currentMSecsSinceEpoch();
}

void SessionClock::setReplayTime(std::optional<qint64> time) {
    if (std::exchange(m_replayTime, time).has_value() != time.has_value()) {
        Q_EMIT replayingChanged();
    }
}

}  // namespace swimscope::gui

#include "moc_session_clock.cpp"
