#pragma once

#include <QObject>
#include <QPointer>
#include <optional>

#include "engine/monitor/events/feed.h"
#include "engine/node/swim/event.h"
#include "gui/models/common/node_name.h"

class QAction;
class QMenu;

namespace swimscope::gui {

class LocalFaultActions;
class MetadataDialog;
class PageNavigator;
class SessionBridge;
class TablePage;
class WindowMenus;
class WindowWidgets;

/// Owns the actions on one node, which the menu bar, the row menu and the node details share. The
/// actions submit session commands, and this class shows their results.
///
/// The target of the actions is the selected node. While a row menu is open, the target is the node
/// of that menu or of its open submenu.
class NodeActions final : public QObject {
    Q_OBJECT

public:
    /// `window` becomes the parent.
    NodeActions(SessionBridge& bridge, WindowMenus& menus, const WindowWidgets& widgets,
                PageNavigator& navigator, QWidget& window);

private:
    struct PendingCommand {
        swim::CommandId id = 0;
        NodeName node = {};
    };

    std::optional<NodeName> target() const;
    void setMenuTarget(std::optional<NodeName> node);
    /// Enables the actions that apply to the target.
    void updateActions();
    void fillRowMenu(QMenu* menu, const TablePage* page);
    void addToRowMenu(QMenu& menu);
    /// Adds Acknowledge for the unacknowledged dead nodes among `names`, and Undo acknowledgment
    /// for the acknowledged ones.
    void addAcknowledgeActions(QMenu& menu, const NodeNames& names);

    void ping(const NodeName& name);
    void fetchMemberList(const NodeName& name);
    void changeKeys();
    void editMetadata();
    void applyMetadata(const base::Bytes& meta, bool isConfirmed);
    void handleResult(const events::CommandResult& result);
    /// Shows the result in the node details or, if they do not show the node, in a tooltip.
    void showPingResult(const events::CommandResult& result);

    SessionBridge& m_bridge;
    const WindowWidgets& m_widgets;
    PageNavigator& m_navigator;
    QWidget& m_window;
    bool m_isRowMenuOpen = false;
    /// The node of the open row menu. A row may have none.
    std::optional<NodeName> m_menuTarget;

    QAction* m_showDetails;
    QAction* m_showInNodes;
    QAction* m_showInMemberViews;
    QAction* m_fetch;
    QAction* m_copyAddress;
    QAction* m_ping;
    QAction* m_message;
    QAction* m_editMetadata;
    QAction* m_changeKeys;
    LocalFaultActions* m_faults;

    /// The latest command of each kind. The results of earlier ones are not shown.
    PendingCommand m_pingCommand;
    swim::CommandId m_fetchCommand = 0;
    swim::CommandId m_keysCommand = 0;
    swim::CommandId m_keyListCommand = 0;
    swim::CommandId m_metadataCommand = 0;
    QPointer<MetadataDialog> m_dialog;
};

}  // namespace swimscope::gui
