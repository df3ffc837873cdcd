#pragma once

#include <QCoreApplication>
#include <QString>
#include <QStringList>
#include <map>
#include <optional>

#include "engine/diagnosis/finding.h"

namespace swimscope::gui {

/// A desktop notification, shown while the window is not active.
struct Alert {
    diagnosis::Severity severity = diagnosis::Severity::Warning;
    /// One line per finding, most severe first; at most kMaxLines.
    QStringList lines;
    /// The ID of the finding on the first line.
    QString id;
};

/// Decides which desktop notifications to show and when. A finding causes an alert when it becomes
/// an alarm, and another one if it becomes critical. Findings that begin within a few seconds share
/// one alert. A finding causes no alert if it is restored or acknowledged, or if the window
/// was active in the meantime. Times come from any monotonic clock.
class AlertPolicy {
    Q_DECLARE_TR_FUNCTIONS(AlertPolicy)

public:
    static constexpr int kMaxLines = 4;
    /// Delay before an alert, so that related findings are batched and brief ones are dropped.
    static constexpr std::chrono::seconds kBatchDelay{3};
    /// Minimum time between two alerts.
    static constexpr std::chrono::seconds kMinInterval{10};

    void handle(const diagnosis::FindingEvent& event, base::Instant now);
    /// Returns an alert if one is due. Call about once per second.
    std::optional<Alert> evaluate(base::Instant now, bool windowActive);
    /// Clears the alert history. Call when connecting to another cluster.
    void reset();

private:
    struct Entry {
        base::Shared<diagnosis::Finding> finding;
        /// The highest severity that needs no further alert.
        diagnosis::Severity reported = diagnosis::Severity::Info;
        base::Instant pendingSince{};

        bool isPending() const { return finding->isAlarm() && finding->severity > reported; }
    };

    /// The unresolved findings by ID.
    std::map<std::string, Entry> m_entries;
    std::optional<base::Instant> m_lastAlert;
};

}  // namespace swimscope::gui
