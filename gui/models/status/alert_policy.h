#pragma once

#include <QCoreApplication>
#include <QString>
#include <QStringList>
#include <map>
#include <optional>

#include "engine/monitor/diagnosis/findings/incident.h"

namespace swimscope::gui {

/// A desktop notification, shown while the window is not active.
struct Alert {
    diagnosis::Severity severity = diagnosis::Severity::Warning;
    /// One line per incident, most severe first; at most kMaxLines.
    QStringList lines;
    /// The ID of the incident on the first line.
    QString id;
};

/// Decides which desktop notifications to show and when. An incident causes an alert when it
/// becomes an alarm, and another one if it becomes critical. Incidents that begin within a few
/// seconds share one alert. An incident causes no alert if it is restored or acknowledged, or if
/// the window was active in the meantime. Times come from any monotonic clock.
class AlertPolicy {
    Q_DECLARE_TR_FUNCTIONS(AlertPolicy)

public:
    static constexpr int kMaxLines = 4;
    /// Delay before an alert, so that related incidents are batched and brief ones are dropped.
    static constexpr std::chrono::seconds kBatchDelay{3};
    /// Minimum time between two alerts.
    static constexpr std::chrono::seconds kMinInterval{10};

    /// Suppresses the alert for the incident of a finding that an earlier session reported.
    void markRestored(const diagnosis::Finding& finding, base::Instant now);
    /// Returns an alert if one is due. Call about once per second with the current incidents.
    std::optional<Alert> evaluate(const std::vector<diagnosis::Incident>& incidents,
                                  base::Instant now, bool windowActive);
    /// Clears the alert history. Call when connecting to another cluster.
    void reset();

private:
    struct Entry {
        /// The highest severity that needs no further alert.
        diagnosis::Severity reported = diagnosis::Severity::Info;
        base::Instant listedAt{};
    };

    /// Raises the reported severity of `incident` to at least `severity`, and returns the result.
    diagnosis::Severity raiseReported(const diagnosis::Incident& incident,
                                      diagnosis::Severity severity, base::Instant now);

    /// By finding ID, because incidents can merge.
    std::map<std::string, Entry> m_entries;
    /// By incident ID.
    std::map<std::string, base::Instant> m_pendingSince;
    std::optional<base::Instant> m_lastAlert;
};

}  // namespace swimscope::gui
