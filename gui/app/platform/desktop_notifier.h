#pragma once

#include <QObject>
#include <QString>

namespace swimscope::gui {

/// Client of the desktop notification service (org.freedesktop.Notifications). It does nothing if
/// there is no session bus or service, or if Qt lacks its D-Bus module.
class DesktopNotifier final : public QObject {
    Q_OBJECT

public:
    explicit DesktopNotifier(QObject* parent = nullptr);
    /// Shows a notification, replacing the previous one. A `critical` notification stays until it
    /// is dismissed.
    void show(const QString& title, const QString& body, bool critical);
    /// Closes the current notification, if any.
    void close();

Q_SIGNALS:
    /// Emitted when the user clicks the notification.
    void activated();

private Q_SLOTS:
    void onAction(quint32 id, const QString& action);

private:
    void subscribe();

    /// ID of the current notification, or 0 if there is none.
    quint32 m_id = 0;
    bool m_subscribed = false;
};

}  // namespace swimscope::gui
