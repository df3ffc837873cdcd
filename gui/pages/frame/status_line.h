#pragma once

#include <QLabel>
#include <QWidget>

namespace swimscope::gui {

class NodeTableModel;
class SessionStatus;

/// Contents of the status bar: the connection state, the node count, traffic rates, any dropped and
/// rejected counts, and the cluster's application, pool and datacenter.
class StatusLine final : public QWidget {
    Q_OBJECT

public:
    StatusLine(const SessionStatus& status, const NodeTableModel& nodes, QWidget* parent = nullptr);
    /// Shows a progress message in place of the connection state. An empty string removes it.
    void setProgress(const QString& text);
    /// Like setProgress(), but removes the message after ten seconds.
    void showTemporaryMessage(const QString& message);
    /// Updates all texts, including the traffic rates.
    void refresh();

private:
    QString connectionText() const;
    QString nonMemberText() const;
    QString applicationText() const;
    QString clusterText() const;
    QString trafficText() const;

    const SessionStatus& m_status;
    const NodeTableModel& m_nodes;
    QLabel* m_connection;
    QLabel* m_count;
    QLabel* m_traffic;
    QLabel* m_dropCountLabel;
    QFrame* m_dropCountDivider;
    QLabel* m_cluster;
    QString m_progress;
};

}  // namespace swimscope::gui
