#include "gui/app/controllers/local_fault_actions.h"

#include <QAction>

#include "engine/node/app_protocols/member_role.h"
#include "gui/app/window/window_menus.h"
#include "gui/bridge/session_bridge.h"
#include "gui/widgets/disabled_reason.h"

namespace swimscope::gui {

LocalFaultActions::LocalFaultActions(SessionBridge& bridge, WindowMenus& menus, QObject* parent)
    : QObject(parent), m_bridge(bridge) {
    using Fault = session::SetFaultCommand::Fault;
    using Kind = events::ConnectionState::Kind;
    m_crash = menus.createAction({"actionCrashLocalNode", tr("Crash")},
                                 [this] { toggle(Fault::Crash, Kind::Crashed); });
    m_freeze = menus.createAction({"actionFreezeLocalNode", tr("Freeze")},
                                  [this] { toggle(Fault::Freeze, Kind::Frozen); });
    connect(&bridge.status(), &SessionStatus::changed, this, &LocalFaultActions::updateActions);
    connect(&bridge.nodes(), &NodeTableModel::countsChanged, this,
            &LocalFaultActions::updateActions);
    updateActions();
}

void LocalFaultActions::toggle(session::SetFaultCommand::Fault fault,
                               events::ConnectionState::Kind faulted) {
    const bool isActive = m_bridge.status().connectionState().kind == faulted;
    m_bridge.submit(
        session::SetFaultCommand{isActive ? session::SetFaultCommand::Fault::None : fault});
}

void LocalFaultActions::updateActions() {
    using Kind = events::ConnectionState::Kind;
    const SessionStatus& status = m_bridge.status();
    const bool isCrashed = status.connectionState().kind == Kind::Crashed;
    const bool isFrozen = status.connectionState().kind == Kind::Frozen;
    const NodeRecord* local = m_bridge.nodes().record(status.nodeName());
    const bool isMember = status.isMember() && local != nullptr &&
                          app_protocols::isInSwimscopeCluster(*local->status.identity());
    const bool runsHere = m_bridge.isRunning() && !status.isRemote();
    const bool isOffered = runsHere && (isMember || status.hasLocalFault());

    m_crash->setVisible(isOffered);
    m_crash->setText(isCrashed ? tr("Restart") : tr("Crash"));
    m_freeze->setVisible(isOffered && !isCrashed);
    m_freeze->setText(isFrozen ? tr("Resume") : tr("Freeze"));
    for (QAction* action : {m_crash, m_freeze}) {
        setDisabledReason(*action, status.commandBlockReason());
    }
}

}  // namespace swimscope::gui

#include "moc_local_fault_actions.cpp"
