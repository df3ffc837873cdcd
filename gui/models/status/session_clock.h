#pragma once

#include <QObject>
#include <QString>
#include <functional>
#include <optional>

#include "engine/base/time.h"

namespace swimscope::gui {

/// The source of "now" for everything that a session displays. GUI thread only.
class SessionClock final : public QObject {
    Q_OBJECT

public:
    /// Returns the instant that the pages show: the replayed one, or else liveTime().
    base::WallTime now() const { return m_replayTime ? *m_replayTime : liveTime(); }
    /// Returns the current time, or the end time of an ended session.
    base::WallTime liveTime() const;
    bool isReplaying() const { return m_replayTime.has_value(); }
    /// Returns why commands that act on the cluster are disabled during a replay, or else an empty
    /// string.
    QString replayReason() const;

    /// Replaces the system clock. An empty function restores it.
    void setTimeSource(std::function<base::WallTime()> source);
    void start();
    void stop();
    void stopAt(base::WallTime time) { m_endTime = time; }
    /// Sets the replayed instant. Nullopt returns to the live session.
    void setReplayTime(std::optional<base::WallTime> time);

Q_SIGNALS:
    void replayingChanged();

private:
    base::WallTime readTime() const;

    std::function<base::WallTime()> m_timeSource;
    std::optional<base::WallTime> m_endTime;
    std::optional<base::WallTime> m_replayTime;
};

}  // namespace swimscope::gui
