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

class ClusterHeadline;
class SessionStatus;

/// Alerts the user to serious problems while the window is inactive, using a desktop notification,
/// the window's urgency hint and a tray icon. Alerts describe the live cluster, also during a
/// replay. The demo cluster causes none. AlertPolicy decides when to alert.
class DesktopAlerts final : public QObject {
    Q_OBJECT

public:
    /// `enabledAction` is the checkable menu item that turns alerts on. `cluster` returns the
    /// current cluster's name. If `persistent` is false, the state of `enabledAction` is neither
    /// loaded nor saved.
    DesktopAlerts(const ClusterHeadline& headline, const SessionStatus& status,
                  QAction& enabledAction, std::function<QString()> cluster, bool persistent,
                  QWidget& window);

    /// Resets the alert history for a new session.
    void resetForSession();
    void handle(const diagnosis::FindingEvent& event);

Q_SIGNALS:
    /// Emitted when the user opens the window from a notification or the tray. `findingId`
    /// identifies the finding to show; if it is empty, the cluster status is shown.
    void windowRequested(const QString& findingId);

private:
    void evaluateAlerts();
    void updateTray();
    void raiseWindow(const QString& findingId);
    QString title() const;

    const ClusterHeadline& m_headline;
    const SessionStatus& m_status;
    QAction& m_enabledAction;
    std::function<QString()> m_cluster;
    const bool m_persistent;
    QWidget& m_window;
    AlertPolicy m_policy;
    DesktopNotifier m_notifier;
    /// ID of the finding in the current notification.
    QString m_notifiedId;
    QTimer m_timer;
    QElapsedTimer m_clock;
    /// Null if there is no system tray.
    QSystemTrayIcon* m_tray = nullptr;
};

}  // namespace swimscope::gui
