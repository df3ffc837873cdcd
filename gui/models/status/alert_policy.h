#pragma once

#include <QCoreApplication>
#include <QSet>
#include <QString>
#include <QStringList>
#include <map>
#include <optional>

#include "engine/diagnosis/cluster_status.h"

namespace swimscope::gui {

/// Something to tell a person who does not look at the window.
struct Alert {
    diagnosis::Severity severity = diagnosis::Severity::Warning;
    /// A sentence for each thing that began, the gravest first; at most kMaxLines.
    QStringList lines;
    /// What the first line tells: a findingKey(), or the key of something that is no finding.
    QString key;
};

/// What is told on the desktop, and when: things of weight that begin while nobody looks at the
/// window, several within a few seconds as one, and none twice while it lasts. What somebody has
/// seen in the window is told already.
///
/// Pure: the caller brings the time, in milliseconds of any clock that does not go back.
class AlertPolicy {
    Q_DECLARE_TR_FUNCTIONS(AlertPolicy)

public:
    static constexpr int kMaxLines = 4;
    /// Others that belong to it may follow, and what is over by then needs nobody.
    static constexpr qint64 kBatchDelayMs = 3000;
    /// Between two alerts.
    static constexpr qint64 kMinIntervalMs = 10000;
    /// What comes back sooner than this, and began when it did before, is the same thing still.
    static constexpr qint64 kDedupWindowMs = 5 * 60 * 1000;

    /// To be asked with every conclusion and about once a second.
    std::optional<Alert> evaluate(const diagnosis::ClusterStatus& status, qint64 now,
                                  bool windowActive);
    /// Another cluster: nothing was told about it yet.
    void reset();

    /// By findingKey(); for good, until it is taken back.
    void mute(const QString& key, bool muted);
    bool isMuted(const QString& key) const { return m_muted.contains(key); }
    const QSet<QString>& muted() const { return m_muted; }
    void setMuted(const QSet<QString>& keys) { m_muted = keys; }

private:
    struct Condition {
        QString key;
        diagnosis::Severity severity = diagnosis::Severity::Warning;
        QString text;
        /// Another beginning is another outage; nothing where it is not known.
        std::optional<base::Instant> since;
    };
    struct Occurrence {
        std::optional<base::Instant> since;
        qint64 first = 0;
        qint64 last = 0;
        bool notified = false;
    };

    static std::vector<Condition> collectConditions(const diagnosis::ClusterStatus& status);
    void track(const std::vector<Condition>& conditions, qint64 now, bool windowActive);

    std::map<QString, Occurrence> m_occurrences;
    QSet<QString> m_muted;
    std::optional<qint64> m_lastAlert;
};

}  // namespace swimscope::gui
