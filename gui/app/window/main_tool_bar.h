#pragma once

#include <QCoreApplication>
#include <QToolBar>

class QLabel;
class QPushButton;
class QToolButton;

namespace swimscope::gui {

class ConnectionController;
class ModeSwitch;
class NodeTableModel;
class SessionStatus;

/// Top tool bar, with the cluster menu, the mode switch, Disconnect and the node counts.
class MainToolBar final : public QToolBar {
    Q_DECLARE_TR_FUNCTIONS(MainToolBar)

public:
    MainToolBar(NodeTableModel& nodes, const SessionStatus& status,
                ConnectionController& connections, QWidget* parent);
    QPushButton& clusterButton() const { return *m_cluster; }
    /// Shows or hides the badge that marks a production cluster.
    void setProduction(bool isProduction);

    ModeSwitch* modeSwitch;
    /// The owner of each action binds its button with bindButton().
    QToolButton* disconnectButton;
    QToolButton* demoButton;
    QLabel* captureProgress;
    QToolButton* stopCaptureButton;

private:
    QPushButton* m_cluster;
    QLabel* m_production;
};

}  // namespace swimscope::gui
