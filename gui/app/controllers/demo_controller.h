#pragma once

#include <QObject>
#include <QString>
#include <optional>
#include <vector>

#include "engine/session/demo/demo_cluster.h"
#include "gui/models/common/node_name.h"

class QAction;
class QToolButton;

namespace swimscope::gui {

class Banner;
class ConnectionController;
class PageNavigator;
class SessionBridge;
class WindowMenus;
class WindowWidgets;

/// Owns the action that starts the demo cluster, and the bar that controls its nodes.
///
/// A button acts on the selected node if that node is in a suitable state, and otherwise on the
/// last node that is. Isolate becomes Heal while a node is isolated.
class DemoController final : public QObject {
    Q_OBJECT

public:
    DemoController(SessionBridge& bridge, ConnectionController& connections, WindowMenus& menus,
                   const WindowWidgets& widgets, PageNavigator& navigator, QObject* parent);

private:
    using NodeState = session::DemoNode::State;
    using NodeChange = base::Status (session::DemoCluster::*)(const std::string&);

    void start();
    void addButtons();
    /// Returns the name of the node in `state` on which a button acts, if there is one.
    std::optional<NodeName> findTarget(NodeState state) const;
    /// Applies `change` to the target in `state`. `report` has a placeholder for the node's name.
    void changeNode(NodeState state, NodeChange change, const QString& report);
    void toggleIsolation();
    void sendMessage();
    void copyExample(const session::ExampleProgram& example);
    /// Reads the nodes, the join address and the examples from the cluster.
    void reload();
    void updateActions();

    SessionBridge& m_bridge;
    ConnectionController& m_connections;
    const WindowWidgets& m_widgets;
    PageNavigator& m_navigator;
    /// Empty while no demo cluster is running.
    std::vector<session::DemoNode> m_nodes;

    Banner* m_bar;
    QAction* m_kill;
    QAction* m_restart;
    QAction* m_isolate;
    QAction* m_send;
    QToolButton* m_examples;
};

}  // namespace swimscope::gui
