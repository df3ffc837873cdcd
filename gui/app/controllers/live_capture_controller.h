#pragma once

#include <QObject>
#include <vector>

#include "engine/common/platform/local_networks.h"
#include "engine/monitor/events/capture_state.h"
#include "engine/monitor/events/feed.h"
#include "gui/widgets/banner.h"

class QAction;
class QLabel;
class QMainWindow;
class QToolButton;

namespace swimscope::gui {

class JoinPrompt;
class SessionBridge;
class WindowMenus;
class WindowWidgets;

/// Owns the actions that start, stop, extend and save a capture in the running session. Shows the
/// capture in the status bar, and its error or the nodes that it does not cover in a banner.
///
/// One click starts a capture that sees all nodes. If it sees only some, a dialog says so first. If
/// it sees none, the dialog has the command for a node's host instead.
class LiveCaptureController final : public QObject {
    Q_OBJECT

public:
    LiveCaptureController(SessionBridge& bridge, WindowMenus& menus, const WindowWidgets& widgets,
                          JoinPrompt& joinPrompt, QMainWindow& window);

private:
    bool isActive() const;
    QString findDisabledReason() const;
    void updateNodes();
    QString describeScope() const;
    void addSaveAction(WindowMenus& menus, const WindowWidgets& widgets);
    void toggle();
    void request(bool isEnabled);
    bool exceedsNodeLimit() const { return m_nodes.size() > events::kMaxCapturedNodes; }
    bool confirmScope();
    void offerCommand();
    QString describeState() const;
    Banner::Message describeProblem() const;
    void refresh();

    SessionBridge& m_bridge;
    QMainWindow& m_window;
    QAction* m_action;
    Banner* m_banner;
    QAction* m_extend;
    QLabel* m_state;
    QToolButton* m_stop;
    platform::AddressChangeMonitor m_addressChanges;
    std::vector<platform::LocalNetwork> m_networks;
    /// The live nodes without the local node, and how many of them a capture sees.
    std::vector<base::Endpoint> m_nodes;
    int m_capturableCount = 0;
    swim::CommandId m_lastCommand = 0;
    /// Why the session has refused the last command, or empty.
    QString m_refusal;
};

}  // namespace swimscope::gui
