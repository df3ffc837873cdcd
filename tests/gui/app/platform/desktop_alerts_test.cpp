#include "gui/app/platform/desktop_alerts.h"

#include <QAction>
#include <QDBusConnection>
#include <QProcess>
#include <QSettings>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QVariantMap>

#include "gui/models/status/findings_model.h"
#include "gui/models/status/session_status.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/session_settings.h"
#include "tests/gui/support/status_builder.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/times.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;

namespace {

constexpr int kNotifyTimeoutMs = 60000;

/// Fake implementation of the desktop notification service's D-Bus interface.
class FakeService final : public QObject {
    Q_OBJECT
    Q_CLASSINFO("D-Bus Interface", "org.freedesktop.Notifications")

public:
    struct Notification {
        quint32 replaces = 0;
        QString title;
        QString body;
        uint urgency = 0;
    };
    QList<Notification> notifications;

public Q_SLOTS:
    quint32 Notify(const QString&, quint32 replaces, const QString&, const QString& title,
                   const QString& body, const QStringList&, const QVariantMap& hints, int) {
        notifications << Notification{replaces, title, body, hints.value("urgency").toUInt()};
        return 7;
    }
    void CloseNotification(quint32) {}

Q_SIGNALS:
    void ActionInvoked(quint32 id, const QString& action);
};

}  // namespace

/// Uses a private D-Bus session, so that no notification reaches the real desktop.
class DesktopAlertsTest : public QObject {
    Q_OBJECT

    QProcess m_bus;
    QTemporaryDir m_settings;
    FakeService m_service;
    std::unique_ptr<QWidget> m_window;
    FindingsModel m_findings;
    SessionStatus m_status;
    QAction m_enabledAction;
    DesktopAlerts* m_alerts = nullptr;
    EventBuilder m_events;

    static ConnectionSettings demoSettings() {
        ConnectionSettings settings;
        settings.source = swimscope::session::DemoSource{};
        return settings;
    }
    void startSession(const ConnectionSettings& settings = {}) {
        m_findings.clear();
        m_status.setStarting(settings);
        m_alerts->resetForSession();
    }
    void applyStatus(const StatusBuilder& status) {
        m_findings.apply(m_events.after(1000).add(events::StatusEvaluated{status}).take());
        m_alerts->handle(status.event());
    }

private Q_SLOTS:
    void initTestCase() {
        m_bus.start(QStringLiteral("dbus-daemon"),
                    {QStringLiteral("--session"), QStringLiteral("--nofork"),
                     QStringLiteral("--print-address")});
        QVERIFY2(m_bus.waitForStarted(), "the package dbus-daemon is not installed");
        QVERIFY(m_bus.waitForReadyRead(kNotifyTimeoutMs));
        const QByteArray address = m_bus.readLine().trimmed();
        qputenv("DBUS_SESSION_BUS_ADDRESS", address);
        QDBusConnection desktop =
            QDBusConnection::connectToBus(QString::fromLatin1(address), QStringLiteral("desktop"));
        QVERIFY(desktop.registerObject(
            QStringLiteral("/org/freedesktop/Notifications"), &m_service,
            QDBusConnection::ExportAllSlots | QDBusConnection::ExportAllSignals));
        QVERIFY(desktop.registerService(QStringLiteral("org.freedesktop.Notifications")));
        QSettings::setDefaultFormat(QSettings::IniFormat);
        QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, m_settings.path());
    }
    void init() {
        m_service.notifications.clear();
        m_enabledAction.setCheckable(true);
        m_window = std::make_unique<QWidget>();
        m_alerts = new DesktopAlerts(
            m_findings.headline(), m_status, m_enabledAction, [] { return QStringLiteral("prod"); },
            /*persistent=*/true, *m_window);
    }
    void cleanupTestCase() {
        m_window.reset();
        m_bus.kill();
        m_bus.waitForFinished();
    }

    void notifiesOnceForRealClustersOnly() {
        const StatusBuilder unhealthy =
            StatusBuilder()
                .headline(diagnosis::Health::Critical, base::phrase("node failure detected"))
                .dead("<b>in-the-demo</b>");
        startSession(demoSettings());
        applyStatus(unhealthy);
        startSession();
        applyStatus(
            StatusBuilder()
                .headline(diagnosis::Health::Critical, base::phrase("node failure detected"))
                .dead("<b>db-3</b>"));
        QTRY_COMPARE_WITH_TIMEOUT(m_service.notifications.size(), 1, kNotifyTimeoutMs);
        const FakeService::Notification notification = m_service.notifications.first();
        QCOMPARE(notification.title, QStringLiteral("Critical: prod"));
        QCOMPARE(notification.body, QStringLiteral("Node &lt;b&gt;db-3&lt;/b&gt; is down"));

        QSignalSpy requested(m_alerts, &DesktopAlerts::windowRequested);
        QTRY_VERIFY_WITH_TIMEOUT((Q_EMIT m_service.ActionInvoked(7, "default"),
                                  QCoreApplication::processEvents(), !requested.isEmpty()),
                                 kNotifyTimeoutMs);
        QCOMPARE(requested.first().value(0).toString(), QStringLiteral("id-<b>db-3</b>"));
        QCOMPARE(m_service.notifications.size(), 1);
    }

    void notifiesDuringReplay() {
        startSession();
        m_status.clock().setReplayTime(unixTime(1ms));
        applyStatus(StatusBuilder().dead("new"));
        QTRY_COMPARE_WITH_TIMEOUT(m_service.notifications.size(), 1, kNotifyTimeoutMs);
        QCOMPARE(m_service.notifications.first().body, QStringLiteral("Node new is down"));
    }

    void notifiesWhenTheRemoteConnectionBreaks() {
        startSession();
        events::ConnectionState state;
        state.kind = events::ConnectionState::Kind::Reconnecting;
        m_status.apply(m_events.add(state).take());
        QTRY_COMPARE_WITH_TIMEOUT(m_service.notifications.size(), 1, kNotifyTimeoutMs);
        QVERIFY(m_service.notifications.first().body.startsWith("Remote connection lost"));
    }
};

SWIMSCOPE_GUI_TEST(DesktopAlertsTest)
#include "desktop_alerts_test.moc"
