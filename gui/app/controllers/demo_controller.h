#pragma once

#include <QObject>
#include <QString>
#include <functional>
#include <optional>

#include "engine/monitor/session/demo/demo_cluster.h"
#include "gui/models/common/node_name.h"

class QAction;
class QMenu;
class QToolButton;

namespace swimscope::gui {

class ConnectionController;
class PageNavigator;
class SessionBridge;
class TablePage;
class WindowMenus;
class WindowWidgets;

/// Owns the action that starts the demo cluster, and the menu items that cause its faults.
///
/// The demo opens on the map, with its first broadcast selected until the first fault.
///
/// In the node bar, a fault applies to the selected node if that node is in a suitable state, and
/// otherwise to the last of the healthiest nodes. The item's text names the node.
class DemoController final : public QObject {
    Q_OBJECT

public:
    DemoController(SessionBridge& bridge, ConnectionController& connections, WindowMenus& menus,
                   const WindowWidgets& widgets, PageNavigator& navigator, QObject* parent);

private:
    using NodeState = session::DemoNode::State;

    void start();
    void showOpening();
    void selectFirstBroadcast();
    /// Deselects the message, so that the inspector shows the findings.
    void endOpening();
    void updateButton();
    /// Marks the nodes with the faults that the user has caused. The history shows no marks.
    void markFaults();
    /// Fills the menu from the current state of the cluster.
    void fillMenu();
    void fillRowMenu(QMenu* menu, const TablePage* page);
    /// Adds the faults that apply to `node`, or without a node those of findTarget().
    void addFaults(QMenu& menu, const session::DemoNode* node);
    void addFault(QMenu& menu, const session::DemoNode* node, NodeState fault);
    void addRestart(QMenu& menu, const session::DemoNode& node);
    bool canHeal() const;
    void addRelaySwitch();
    void fillExamples();
    QAction* addItem(QMenu& menu, const char* objectName, const QString& text,
                     const QString& toolTip, std::function<void()> run);
    /// Returns the node to which `fault` would apply, if there is one.
    std::optional<NodeName> findTarget(NodeState fault) const;
    void showResult(const base::Status& status);
    void copyExample(const session::ExampleProgram& example);
    /// Requires a demo session. The menu is empty without one.
    session::DemoCluster& cluster() const;

    SessionBridge& m_bridge;
    ConnectionController& m_connections;
    const WindowWidgets& m_widgets;
    PageNavigator& m_navigator;
    QMenu* m_menu;
    QMenu* m_examples;
    QToolButton* m_healButton;
    QMetaObject::Connection m_broadcastConnection;
};

}  // namespace swimscope::gui
