#include "gui/app/platform/desktop_alerts.h"

#include <QAction>
#include <QApplication>
#include <QMenu>
#include <QSystemTrayIcon>
#include <QWidget>
#include <utility>

#include "gui/models/status/cluster_headline.h"
#include "gui/models/status/session_status.h"
#include "gui/models/storage/settings_file.h"
#include "gui/widgets/style/severity_glyph.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr std::chrono::seconds kEvaluateInterval{1};

QString enabledSettingsKey() {
    return QStringLiteral("alerts/wanted");
}

}  // namespace

DesktopAlerts::DesktopAlerts(const ClusterHeadline& headline, const SessionStatus& status,
                             QAction& enabledAction, std::function<QString()> cluster,
                             bool persistent, QWidget& window)
    : QObject(&window),
      m_headline(headline),
      m_status(status),
      m_enabledAction(enabledAction),
      m_cluster(std::move(cluster)),
      m_persistent(persistent),
      m_window(window),
      m_timer(this) {
    m_enabledAction.setChecked(!persistent ||
                               SettingsFile::value(enabledSettingsKey(), true).toBool());
    connect(&m_enabledAction, &QAction::toggled, this, [this](bool on) {
        if (m_persistent) {
            SettingsFile::setValue(enabledSettingsKey(), on);
        }
    });
    connect(&m_notifier, &DesktopNotifier::activated, this, [this] { raiseWindow(m_notifiedId); });
    connect(&m_timer, &QTimer::timeout, this, &DesktopAlerts::evaluateAlerts);
    m_timer.setInterval(kEvaluateInterval);
    m_clock.start();
}

void DesktopAlerts::resetForSession() {
    m_policy.reset();
    if (!m_status.capabilities().canAlert) {
        m_timer.stop();
    } else {
        m_timer.start();
    }
    updateTray();
}

void DesktopAlerts::handle(const diagnosis::FindingEvent& event) {
    if (event.kind == diagnosis::FindingEvent::Kind::Restored) {
        m_policy.markRestored(*event.finding,
                              base::Instant(std::chrono::milliseconds(m_clock.elapsed())));
    }
}

QString DesktopAlerts::title() const {
    return m_headline.makeTitle(m_cluster());
}

void DesktopAlerts::evaluateAlerts() {
    const diagnosis::ClusterStatusRef cluster = m_headline.status();
    std::vector<diagnosis::Incident> incidents;
    if (cluster) {
        incidents = diagnosis::listIncidents(*cluster);
    }
    // A remote engine cannot report that the connection to it is broken.
    diagnosis::Finding outage;
    outage.id = "remote";
    outage.cause = diagnosis::CauseCode::ConnectionLost;
    outage.text = base::phrase("Remote connection lost, showing earlier data");
    if (m_status.remote().state() == RemoteStatus::State::Reconnecting) {
        incidents.push_back(diagnosis::groupIncidents({&outage}).at(0));
    }

    updateTray();
    const bool windowActive = QApplication::activeWindow() != nullptr;
    const auto alert = m_policy.evaluate(
        incidents, base::Instant(std::chrono::milliseconds(m_clock.elapsed())), windowActive);
    if (windowActive) {
        m_notifier.close();
    }
    if (alert && m_enabledAction.isChecked()) {
        m_notifiedId = alert->id;
        m_notifier.show(title(), alert->lines.join(QLatin1Char('\n')),
                        alert->severity == diagnosis::Severity::Critical);
        QApplication::alert(&m_window);
    }
}

void DesktopAlerts::updateTray() {
    if (!m_status.capabilities().canAlert || !QSystemTrayIcon::isSystemTrayAvailable()) {
        delete std::exchange(m_tray, nullptr);
        return;
    }
    if (m_tray == nullptr) {
        m_tray = new QSystemTrayIcon(this);
        auto* menu = makeWidget<QMenu>(&m_window, QStringLiteral("trayMenu"));
        menu->addAction(tr("Show window"), this, [this] { raiseWindow({}); });
        menu->addAction(&m_enabledAction);
        connect(m_tray, &QObject::destroyed, menu, &QObject::deleteLater);
        connect(m_tray, &QSystemTrayIcon::activated, this, [this] { raiseWindow({}); });
        m_tray->setContextMenu(menu);
    }
    const QString tip = title() + QLatin1Char('\n') + m_headline.text();
    if (m_tray->toolTip() != tip || !m_tray->isVisible()) {
        m_tray->setIcon(badgedAppIcon(m_headline.health()));
        m_tray->setToolTip(tip);
        m_tray->show();
    }
}

void DesktopAlerts::raiseWindow(const QString& findingId) {
    m_window.setWindowState(m_window.windowState() & ~Qt::WindowMinimized);
    m_window.show();
    m_window.raise();
    m_window.activateWindow();
    Q_EMIT windowRequested(QString(findingId));
}

}  // namespace swimscope::gui

#include "moc_desktop_alerts.cpp"
