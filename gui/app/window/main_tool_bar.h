#pragma once

#include <QToolBar>

class QPushButton;

namespace swimscope::gui {

class ConnectionController;
class NodeTableModel;
class StateCounts;
class WindowMenus;

/// Top tool bar, with the cluster name, the connection and polling buttons and the node counts.
class MainToolBar final : public QToolBar {
public:
    MainToolBar(NodeTableModel& nodes, const WindowMenus& menus, ConnectionController& connections,
                QWidget* parent);
    QPushButton& clusterButton() const { return *m_cluster; }
    /// Returns the container of the Refresh and Pause buttons.
    QWidget& pollingControls() const { return *m_polling; }
    StateCounts& counts() const { return *m_counts; }

private:
    QPushButton* m_cluster;
    QWidget* m_polling;
    StateCounts* m_counts;
};

}  // namespace swimscope::gui
