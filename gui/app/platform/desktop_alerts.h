#pragma once

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>
#include <functional>

#include "gui/app/platform/desktop_notifier.h"
#include "gui/models/status/alert_policy.h"

class QAction;
class QSystemTrayIcon;
class QWidget;

namespace swimscope::gui {

class FindingsModel;
class SessionStatus;

/// Calls a person back to the window when something of weight begins while nobody looks at it: by a
/// notification, the window's urgency hint, and an icon where the desktop has a tray. Never about a
/// lab or the demo. Knows how; AlertPolicy knows when.
class DesktopAlerts final : public QObject {
    Q_OBJECT

public:
    /// `wanted` is the checkable choice of a menu; `cluster` names the cluster that is watched.
    /// Without `remember` the choice and the mutes are neither read nor kept.
    DesktopAlerts(const FindingsModel& findings, const SessionStatus& status,
                  QAction& enabledAction, std::function<QString()> cluster, bool persistent,
                  QWidget& window);

    bool isMuted(const QString& findingKey) const { return m_policy.isMuted(findingKey); }
    void mute(const QString& findingKey, bool muted);
    /// For another cluster than before.
    void resetForSession();

Q_SIGNALS:
    /// The window was called to the front from the desktop: show the finding of this findingKey(),
    /// or how the cluster is when there is none.
    void windowRequested(const QString& findingKey);

private:
    bool isLabOrDemo() const;
    void evaluate();
    void updateTray();
    void raiseWindow(const QString& findingKey);
    QString title() const;

    const FindingsModel& m_findings;
    const SessionStatus& m_status;
    QAction& m_enabledAction;
    std::function<QString()> m_cluster;
    const bool m_persistent;
    QWidget& m_window;
    AlertPolicy m_policy;
    DesktopNotifier m_notifier;
    /// What the notification is about.
    QString m_notifiedKey;
    QTimer m_timer;
    QElapsedTimer m_clock;
    /// Null where there is no tray.
    QSystemTrayIcon* m_tray = nullptr;
};

}  // namespace swimscope::gui
