#include "gui/models/status/session_clock.h"

#include <utility>

#include "gui/models/common/wall_clock.h"

namespace swimscope::gui {

base::WallTime SessionClock::liveTime() const {
    return m_endTime.value_or(readTime());
}

QString SessionClock::replayReason() const {
    return isReplaying() ? tr("Not available while viewing the past") : QString();
}

base::WallTime SessionClock::readTime() const {
    return m_timeSource ? m_timeSource() : currentWallTime();
}

void SessionClock::setTimeSource(std::function<base::WallTime()> source) {
    m_timeSource = std::move(source);
}

void SessionClock::start() {
    m_endTime.reset();
}

void SessionClock::stop() {
    m_endTime = readTime();
}

void SessionClock::setReplayTime(std::optional<base::WallTime> time) {
    const bool wasReplaying = isReplaying();
    m_replayTime = time;
    if (isReplaying() != wasReplaying) {
        Q_EMIT replayingChanged();
    }
}

}  // namespace swimscope::gui

#include "moc_session_clock.cpp"
