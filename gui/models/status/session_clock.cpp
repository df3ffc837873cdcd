#include "gui/models/status/session_clock.h"

#include <utility>

#include "gui/models/common/wall_clock.h"

namespace swimscope::gui {

base::WallTime SessionClock::now() const {
    if (m_replayTime) {
        return *m_replayTime;
    }
    return m_frozenAt ? m_frozenAt->first : liveTime();
}

base::Instant SessionClock::animationTime() const {
    if (m_frozenAt) {
        return m_frozenAt->second;
    }
    if (m_demoSource) {
        return base::Instant(m_demoSource().time_since_epoch());
    }
    return base::Instant(std::chrono::steady_clock::now().time_since_epoch());
}

base::WallTime SessionClock::liveTime() const {
    return m_endTime.value_or(readTime());
}

QString SessionClock::replayReason() const {
    if (isFrozen()) {
        return tr("Not available while the display is frozen");
    }
    return isReplaying() ? tr("Not available while viewing the past") : QString();
}

base::WallTime SessionClock::readTime() const {
    if (m_demoSource) {
        return m_demoSource();
    }
    return m_timeSource ? m_timeSource() : currentWallTime();
}

void SessionClock::setTimeSource(std::function<base::WallTime()> source) {
    m_timeSource = std::move(source);
}

void SessionClock::setDemoSource(std::function<base::WallTime()> source) {
    m_demoSource = std::move(source);
    setPaused(false);
}

void SessionClock::setPaused(bool isPaused) {
    if (m_isPaused != isPaused) {
        m_isPaused = isPaused;
        Q_EMIT pausedChanged();
    }
}

void SessionClock::setFrozen(bool isFrozen) {
    if (isFrozen == m_frozenAt.has_value()) {
        return;
    }
    if (isFrozen) {
        m_frozenAt = {now(), animationTime()};
    } else {
        m_frozenAt.reset();
    }
    Q_EMIT frozenChanged();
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
