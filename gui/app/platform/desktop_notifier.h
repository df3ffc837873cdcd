#pragma once

#include <QObject>
#include <QString>

namespace swimscope::gui {

/// Speaks to the desktop's notification service (org.freedesktop.Notifications). Without a bus or a
/// service nothing is shown, and nothing else happens.
class DesktopNotifier final : public QObject {
    Q_OBJECT

public:
    explicit DesktopNotifier(QObject* parent = nullptr);
    /// Takes the place of the notification before, so that they never pile up. `critical` ones stay
    /// until somebody has seen them.
    void show(const QString& title, const QString& body, bool critical);
    /// Takes the notification away when it is still there.
    void close();

Q_SIGNALS:
    /// The person pressed it.
    void activated();

private Q_SLOTS:
    void onAction(quint32 id, const QString& action);

private:
    void subscribe();

    /// 0 while there is none.
    quint32 m_id = 0;
    bool m_subscribed = false;
};

}  // namespace swimscope::gui
