#include "gui/app/platform/desktop_notifier.h"

#ifdef QT_DBUS_LIB
#include <QDBusConnection>
#include <QDBusMessage>
#include <QDBusPendingCallWatcher>
#include <QDBusPendingReply>
#include <QVariantMap>
#endif

namespace swimscope::gui {

DesktopNotifier::DesktopNotifier(QObject* parent) : QObject(parent) {}

#ifdef QT_DBUS_LIB

namespace {

const QString& serviceName() {
    static const QString name = QStringLiteral("org.freedesktop.Notifications");
    return name;
}

QString objectPath() {
    return QStringLiteral("/org/freedesktop/Notifications");
}

QDBusMessage makeMethodCall(const char* method) {
    return QDBusMessage::createMethodCall(serviceName(), objectPath(), serviceName(),
                                          QLatin1String(method));
}

}  // namespace

void DesktopNotifier::subscribe() {
    if (m_subscribed) {
        return;
    }
    m_subscribed = QDBusConnection::sessionBus().connect(serviceName(), objectPath(), serviceName(),
                                                         QStringLiteral("ActionInvoked"), this,
                                                         SLOT(onAction(quint32, QString)));
}

void DesktopNotifier::show(const QString& title, const QString& body, bool critical) {
    QDBusConnection bus = QDBusConnection::sessionBus();
    if (!bus.isConnected()) {
        return;
    }
    subscribe();
    constexpr uchar kNormal = 1;
    constexpr uchar kCritical = 2;
    constexpr int kDefaultTimeout = -1;
    const QVariantMap hints{
        {QStringLiteral("urgency"), QVariant::fromValue(critical ? kCritical : kNormal)},
        {QStringLiteral("category"), QStringLiteral("network.error")},
        {QStringLiteral("desktop-entry"), QStringLiteral("swimscope")}};
    QDBusMessage message = makeMethodCall("Notify");
    // Escape the body, because the service interprets markup and node names are untrusted.
    message << QStringLiteral("Swimscope") << m_id << QStringLiteral("swimscope") << title
            << body.toHtmlEscaped() << QStringList{QStringLiteral("default"), tr("Show")} << hints
            << kDefaultTimeout;
    auto* pending = new QDBusPendingCallWatcher(bus.asyncCall(message), this);
    connect(pending, &QDBusPendingCallWatcher::finished, this, [this, pending] {
        const QDBusPendingReply<quint32> reply = *pending;
        m_id = reply.isError() ? 0 : reply.value();
        pending->deleteLater();
    });
}

void DesktopNotifier::close() {
    if (m_id != 0) {
        QDBusMessage message = makeMethodCall("CloseNotification");
        message << m_id;
        QDBusConnection::sessionBus().asyncCall(message);
        m_id = 0;
    }
}

#else

void DesktopNotifier::show(const QString&, const QString&, bool) {}

void DesktopNotifier::close() {}

#endif

void DesktopNotifier::onAction(quint32 id, const QString&) {
    if (id == m_id && id != 0) {
        Q_EMIT activated();
    }
}

}  // namespace swimscope::gui

#include "moc_desktop_notifier.cpp"
