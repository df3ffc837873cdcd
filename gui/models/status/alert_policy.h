#pragma once

#include <QCoreApplication>
#include <QSet>
#include <QString>
#include <QStringList>
#include <map>
#include <optional>

#include "engine/diagnosis/cluster_status.h"

namespace swimscope::gui {

/// A desktop notification, shown while the window is not active.
struct Alert {
    diagnosis::Severity severity = diagnosis::Severity::Warning;
    /// One line per new condition, most severe first; at most kMaxLines.
    QStringList lines;
    /// Identifies the condition on the first line: a findingKey(), or a fixed key for a condition
    /// that is not a finding.
    QString key;
};

/// Decides which desktop notifications to show and when. Only serious conditions that begin while
/// the window is inactive cause an alert. Conditions that begin within a few seconds of each other
/// share one alert, and each condition is reported only once. A condition that was present while
/// the window was active causes no alert, because the user has already seen it. The class does not
/// read a clock. The caller passes the time in milliseconds from any monotonic clock.
class AlertPolicy {
    Q_DECLARE_TR_FUNCTIONS(AlertPolicy)

public:
    static constexpr int kMaxLines = 4;
    /// Delay before an alert, so that related conditions are batched and brief ones are dropped.
    static constexpr qint64 kBatchDelayMs = 3000;
    /// Minimum time between two alerts.
    static constexpr qint64 kMinIntervalMs = 10000;
    /// If a condition disappears and then returns within this interval with an unchanged start
    /// time, it is not reported again.
    static constexpr qint64 kDedupWindowMs = 5 * 60 * 1000;

    /// Returns an alert if one is due. Call on every status update and about once per second.
    std::optional<Alert> evaluate(const diagnosis::ClusterStatus& status, qint64 now,
                                  bool windowActive);
    /// Clears the alert history. Call when connecting to another cluster.
    void reset();

    /// Mutes or unmutes the condition with the given findingKey(). Muting does not expire.
    void mute(const QString& key, bool muted);
    bool isMuted(const QString& key) const { return m_mutedKeys.contains(key); }
    const QSet<QString>& mutedKeys() const { return m_mutedKeys; }
    void setMutedKeys(const QSet<QString>& keys) { m_mutedKeys = keys; }

private:
    struct Condition {
        QString key;
        diagnosis::Severity severity = diagnosis::Severity::Warning;
        QString text;
        /// Start time of the condition, if known. If the start time changes, the condition counts
        /// as a new occurrence.
        std::optional<base::Instant> since;
    };
    struct Occurrence {
        std::optional<base::Instant> since;
        qint64 first = 0;
        qint64 last = 0;
        bool notified = false;
    };

    static std::vector<Condition> collectConditions(const diagnosis::ClusterStatus& status);
    void updateOccurrences(const std::vector<Condition>& conditions, qint64 now, bool windowActive);

    std::map<QString, Occurrence> m_occurrences;
    QSet<QString> m_mutedKeys;
    std::optional<qint64> m_lastAlert;
};

}  // namespace swimscope::gui
