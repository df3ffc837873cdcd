#pragma once

#include <QCoreApplication>
#include <QString>
#include <optional>

#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/diagnosis/status/cluster_status_ref.h"
#include "engine/monitor/diagnosis/status/health.h"
#include "gui/models/common/node_name.h"
#include "gui/models/common/wall_clock.h"

namespace swimscope::gui {

/// The state of an Acknowledge button.
struct Acknowledgment {
    Acknowledgment() = default;
    /// Takes the lead and the nodes of an active incident.
    Acknowledgment(const diagnosis::Finding& lead, const std::vector<std::string>& nodes,
                   const diagnosis::ClusterStatus& status);

    /// A finding of the incident to acknowledge. Unset if no incident is active.
    std::optional<std::string> findingId;
    /// If true, the button undoes the acknowledgment.
    bool isSet = false;
    /// True if all culprits are known only from the history. The button then removes them.
    bool isOnlyInHistory = false;
};

/// One-sentence summary of the cluster, shown below the toolbar, in the window title and
/// in the tray. Text is translated on each call. Copies share the underlying status.
class ClusterHeadline {
    Q_DECLARE_TR_FUNCTIONS(ClusterHeadline)

public:
    ClusterHeadline() = default;
    ClusterHeadline(diagnosis::ClusterStatusRef status, WallClock clock)
        : m_status(std::move(status)), m_clock(clock) {}

    /// Returns false before the first status update and in sessions that run no diagnosis.
    bool isAvailable() const { return m_status && !m_status->headline.text.empty(); }
    /// Returns null before the first status update.
    const diagnosis::ClusterStatusRef& status() const { return m_status; }
    /// Returns Incomplete if no headline is available.
    diagnosis::Health health() const;
    /// Returns the translated name of health(), such as "Warning".
    QString healthLabel() const;
    bool isAlarm() const { return isAvailable() && headline().isAlarm(); }
    /// Returns true for an alarm, stale data and a failing check. Only such a
    /// headline has a colored background.
    bool isProblem() const;
    bool isAcknowledged() const { return isAvailable() && headline().isAcknowledged; }
    QString text() const;
    /// Marks the session as ended. The headline then describes the last known status.
    void markEnded() { m_ended = true; }
    bool hasEnded() const { return m_ended; }
    /// Returns "since 03:12:05", or "as of 10:42:05" if the connection is lost or the session has
    /// ended. Empty if no time is known.
    QString timeText() const;
    /// Returns a title such as "Warning: prod", or only `cluster` if the cluster is healthy.
    QString makeTitle(const QString& cluster) const;
    diagnosis::Headline::Page targetPage() const;
    NodeNames affectedNodes() const;
    /// Refers to the incident that text() names, and to none after the session has ended.
    Acknowledgment acknowledgment() const;

private:
    const diagnosis::Headline& headline() const { return m_status->headline; }

    diagnosis::ClusterStatusRef m_status;
    WallClock m_clock;
    bool m_ended = false;
};

}  // namespace swimscope::gui
