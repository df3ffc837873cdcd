#include "gui/app/desktop_alerts.h"

#include <QAction>
#include <QApplication>
#include <QMenu>
#include <QSettings>
#include <QSystemTrayIcon>
#include <QUrl>
#include <QWidget>
#include <utility>

#include "gui/models/findings_model.h"
#include "gui/models/session_status.h"
#include "gui/views/severity_mark.h"

namespace swimscope::gui {
namespace {

constexpr int kLookMilliseconds = 1000;

QString wantedSetting() {
    return QStringLiteral("alerts/wanted");
}

/// A cluster's name may hold what settings take for a path.
QString mutesOf(const QString& cluster) {
    return QStringLiteral("alerts/muted-") + QString::fromLatin1(QUrl::toPercentEncoding(cluster));
}

}  // namespace

DesktopAlerts::DesktopAlerts(const FindingsModel& findings, const SessionStatus& status,
                             QAction& wanted, std::function<QString()> cluster, bool remember,
                             QWidget& window)
    : QObject(&window),
      m_findings(findings),
      m_status(status),
      m_wanted(wanted),
      m_cluster(std::move(cluster)),
      m_remember(remember),
      m_window(window) {
    m_wanted.setChecked(!remember || QSettings().value(wantedSetting(), true).toBool());
    connect(&m_wanted, &QAction::toggled, this, [this](bool on) {
        if (m_remember) {
            QSettings().setValue(wantedSetting(), on);
        }
    });
    connect(&m_notifier, &DesktopNotifier::activated, this, [this] { summon(m_shown); });
    connect(&findings, &FindingsModel::concluded, this, &DesktopAlerts::look);
    connect(&m_timer, &QTimer::timeout, this, &DesktopAlerts::look);
    m_timer.setInterval(kLookMilliseconds);
    m_clock.start();
}

/// A cluster of others: what happens in our own labs calls nobody.
bool DesktopAlerts::isOurs() const {
    return m_status.demo() || m_status.lab() != LabKind::None;
}

void DesktopAlerts::begin() {
    m_policy.forget();
    m_policy.setMuted({});
    if (m_remember && !isOurs()) {
        const QStringList keys = QSettings().value(mutesOf(m_cluster())).toStringList();
        m_policy.setMuted({keys.begin(), keys.end()});
    }
    isOurs() ? m_timer.stop() : m_timer.start();
    updateTray();
}

void DesktopAlerts::mute(const QString& findingKey, bool muted) {
    m_policy.mute(findingKey, muted);
    if (m_remember) {
        QSettings().setValue(mutesOf(m_cluster()),
                             QStringList(m_policy.muted().begin(), m_policy.muted().end()));
    }
}

QString DesktopAlerts::title() const {
    const QString brief = m_findings.headline().brief();
    return brief.isEmpty() ? m_cluster() : tr("%1, %2", "2 dead, prod").arg(brief, m_cluster());
}

void DesktopAlerts::look() {
    if (isOurs() || !m_findings.status()) {
        return;
    }
    updateTray();
    const bool attentive = QApplication::activeWindow() != nullptr;
    const auto alert = m_policy.look(*m_findings.status(), m_clock.elapsed(), attentive);
    if (attentive) {
        m_notifier.close();
    }
    if (alert && m_wanted.isChecked()) {
        m_shown = alert->about;
        m_notifier.show(title(), alert->lines.join(QLatin1Char('\n')),
                        alert->severity == diagnosis::Severity::Critical);
        QApplication::alert(&m_window);
    }
}

void DesktopAlerts::updateTray() {
    if (isOurs() || !QSystemTrayIcon::isSystemTrayAvailable()) {
        delete std::exchange(m_tray, nullptr);
        return;
    }
    if (m_tray == nullptr) {
        m_tray = new QSystemTrayIcon(this);
        auto* menu = new QMenu(&m_window);
        menu->setObjectName(QStringLiteral("trayMenu"));
        menu->addAction(tr("Show the window"), this, [this] { summon({}); });
        menu->addAction(&m_wanted);
        connect(m_tray, &QObject::destroyed, menu, &QObject::deleteLater);
        connect(m_tray, &QSystemTrayIcon::activated, this, [this] { summon({}); });
        m_tray->setContextMenu(menu);
    }
    const QString tip = title() + QLatin1Char('\n') + m_findings.headline().text();
    if (m_tray->toolTip() != tip || !m_tray->isVisible()) {
        m_tray->setIcon(markedIcon(m_findings.headline().level()));
        m_tray->setToolTip(tip);
        m_tray->show();
    }
}

void DesktopAlerts::summon(const QString& findingKey) {
    m_window.setWindowState(m_window.windowState() & ~Qt::WindowMinimized);
    m_window.show();
    m_window.raise();
    m_window.activateWindow();
    Q_EMIT summoned(QString(findingKey));
}

}  // namespace swimscope::gui

#include "moc_desktop_alerts.cpp"
