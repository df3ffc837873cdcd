#pragma once

#include <QObject>
#include <QString>
#include <functional>
#include <optional>
#include <utility>

#include "engine/common/base/time.h"

namespace swimscope::gui {

/// The source of "now" for everything that a session displays. GUI thread only.
class SessionClock final : public QObject {
    Q_OBJECT

public:
    /// Returns the instant that the pages show: the replayed or frozen one, or else liveTime().
    base::WallTime now() const;
    /// Returns a monotonic time for animations. It stands still with a frozen display or a paused
    /// demo.
    base::Instant animationTime() const;
    /// Returns the current time, or the end time of an ended session.
    base::WallTime liveTime() const;
    bool isReplaying() const { return m_replayTime.has_value(); }
    bool isFrozen() const { return m_frozenAt.has_value(); }
    /// Returns why commands that act on the cluster are disabled during a replay or with a frozen
    /// display, or else an empty string.
    QString replayReason() const;

    /// Replaces the system clock. An empty function restores it.
    void setTimeSource(std::function<base::WallTime()> source);
    /// Sets the demo's monotonic clock, which then replaces all others. An empty function removes
    /// it.
    void setDemoSource(std::function<base::WallTime()> source);
    /// Records whether the demo's clock stands still.
    void setPaused(bool isPaused);
    bool isPaused() const { return m_isPaused; }
    void setFrozen(bool isFrozen);
    void start();
    void stop();
    void stopAt(base::WallTime time) { m_endTime = time; }
    /// Sets the replayed instant. Nullopt returns to the live session.
    void setReplayTime(std::optional<base::WallTime> time);

Q_SIGNALS:
    void replayingChanged();
    void frozenChanged();
    void pausedChanged();

private:
    base::WallTime readTime() const;

    std::function<base::WallTime()> m_timeSource;
    std::function<base::WallTime()> m_demoSource;
    bool m_isPaused = false;
    /// The values of now() and animationTime() while the display is frozen.
    std::optional<std::pair<base::WallTime, base::Instant>> m_frozenAt;
    std::optional<base::WallTime> m_endTime;
    std::optional<base::WallTime> m_replayTime;
};

}  // namespace swimscope::gui
