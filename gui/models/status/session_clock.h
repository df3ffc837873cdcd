#pragma once

#include <QObject>
#include <QString>
#include <functional>
#include <optional>

namespace swimscope::gui {

/// The source of "now" for everything that a session displays. Times are in milliseconds since the
/// epoch. GUI thread only.
class SessionClock final : public QObject {
    Q_OBJECT

public:
    /// Returns the instant that the pages show: the replayed one, or else liveTime().
    qint64 now() const { return m_replayTime ? *m_replayTime : liveTime(); }
    /// Returns the current time, or the end time of an ended session.
    qint64 liveTime() const;
    bool isReplaying() const { return m_replayTime.has_value(); }
    /// Returns why commands that act on the cluster are disabled during a replay, or else an empty
    /// string.
    QString replayReason() const;

    /// Replaces the system clock. An empty function restores it.
    void setTimeSource(std::function<qint64()> source);
    void start();
    void stop();
    /// Sets the replayed instant. Nullopt returns to the live session.
    void setReplayTime(std::optional<qint64> time);

Q_SIGNALS:
    void replayingChanged();

private:
    qint64 readTime() const;

    std::function<qint64()> m_timeSource;
    std::optional<qint64> m_endTime;
    std::optional<qint64> m_replayTime;
};

}  // namespace swimscope::gui
