#pragma once

#include <QCoreApplication>
#include <QToolBar>

class QLabel;
class QPushButton;

namespace swimscope::gui {

class ConnectionController;
class NodeTableModel;
class SessionStatus;
class WindowMenus;

/// Top tool bar, with the cluster menu, the mode switch, Refresh, Disconnect and the node counts.
class MainToolBar final : public QToolBar {
    Q_DECLARE_TR_FUNCTIONS(MainToolBar)

public:
    MainToolBar(NodeTableModel& nodes, const SessionStatus& status, const WindowMenus& menus,
                ConnectionController& connections, QWidget* parent);
    QPushButton& clusterButton() const { return *m_cluster; }
    /// Returns the Refresh button, whose menu has the polling settings.
    QWidget& pollingControls() const { return *m_polling; }
    /// Shows or hides the badge that marks a production cluster.
    void setProduction(bool isProduction);

private:
    QPushButton* m_cluster;
    QLabel* m_production;
    QWidget* m_polling;
};

}  // namespace swimscope::gui
