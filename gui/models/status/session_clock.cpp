#include "gui/models/status/session_clock.h"

#include <QDateTime>
#include <utility>

namespace swimscope::gui {

qint64 SessionClock::liveTime() const {
    return m_endTime.value_or(readTime());
}

QString SessionClock::replayReason() const {
    return isReplaying() ? tr("Not available while viewing the past") : QString();
}

qint64 SessionClock::readTime() const {
    return m_timeSource ? m_timeSource() : QDateTime::currentMSecsSinceEpoch();
}

void SessionClock::setTimeSource(std::function<qint64()> source) {
    m_timeSource = std::move(source);
}

void SessionClock::start() {
    m_endTime.reset();
}

void SessionClock::stop() {
    m_endTime = readTime();
}

void SessionClock::setReplayTime(std::optional<qint64> time) {
    if (std::exchange(m_replayTime, time).has_value() != time.has_value()) {
        Q_EMIT replayingChanged();
    }
}

}  // namespace swimscope::gui

#include "moc_session_clock.cpp"
