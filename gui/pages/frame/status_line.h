#pragma once

#include <QLabel>
#include <QWidget>

namespace swimscope::gui {

class SessionStatus;

/// Contents of the status bar: the connection state, its route and health, traffic rates, any
/// dropped and rejected counts, and the cluster's application, pool and
/// datacenter. In a narrow window, the traffic rates and then the application are hidden instead of
/// elided.
class StatusLine final : public QWidget {
    Q_OBJECT

public:
    explicit StatusLine(const SessionStatus& status, QWidget* parent = nullptr);
    /// Shows a progress message in place of the connection state. An empty string removes it.
    void setProgress(const QString& text);
    /// Like setProgress(), but removes the message after ten seconds.
    void showTemporaryMessage(const QString& message);
    /// Updates all texts, including the traffic rates.
    void refresh();

private:
    void refreshRoute();
    /// Hides the least important items until the other items fit.
    void fitItems();
    QString connectionText() const;
    QString connectionToolTip() const;
    QString nonMemberText() const;
    QString observeHealthText() const;
    QString memberHealthText() const;
    QString applicationText() const;
    QString clusterText() const;
    QString trafficText() const;

    const SessionStatus& m_status;
    QLabel* m_connection;
    QLabel* m_route;
    QLabel* m_health;
    QLabel* m_traffic;
    QLabel* m_dropCountLabel;
    QLabel* m_cluster;
    QString m_progress;
};

}  // namespace swimscope::gui
