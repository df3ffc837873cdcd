#pragma once

#include <QToolBar>

class QPushButton;

namespace swimscope::gui {

class ConnectionController;
class NodeTableModel;
class StateCounts;
class WindowMenus;

/// Top tool bar, with the cluster name, the connection buttons and the node counts by state.
class MainToolBar final : public QToolBar {
public:
    MainToolBar(NodeTableModel& nodes, const WindowMenus& menus, ConnectionController& connections,
                QWidget* parent);
    QPushButton& clusterButton() const { return *m_cluster; }
    StateCounts& counts() const { return *m_counts; }

private:
    QPushButton* m_cluster;
    StateCounts* m_counts;
};

}  // namespace swimscope::gui
