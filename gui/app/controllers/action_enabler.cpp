#include "gui/app/controllers/action_enabler.h"

#include "gui/app/controllers/lab_controller.h"
#include "gui/app/controllers/page_navigator.h"
#include "gui/app/window/window_layout.h"
#include "gui/app/window/window_menus.h"
#include "gui/app/window/window_widgets.h"
#include "gui/bridge/session_bridge.h"
#include "gui/pages/connectivity/connectivity_page.h"
#include "gui/pages/findings/findings_page.h"
#include "gui/pages/frame/headline_bar.h"
#include "gui/pages/frame/session_pages.h"
#include "gui/pages/frame/side_bar.h"
#include "gui/pages/member_views/member_views_page.h"
#include "gui/pages/nodes/node_details_view.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

ActionEnabler::ActionEnabler(SessionBridge& bridge, const WindowWidgets& parts,
                             const WindowMenus& menus, const WindowLayout& layout,
                             const PageNavigator& pages, const LabController& labs, QObject* parent)
    : QObject(parent),
      m_bridge(bridge),
      m_widgets(parts),
      m_menus(menus),
      m_layout(layout),
      m_pages(pages),
      m_labs(labs) {
    connect(&pages, &PageNavigator::pageShown, this, &ActionEnabler::refreshNodeActions);
    connect(&pages, &PageNavigator::nodeSelected, this, &ActionEnabler::refreshNodeActions);
    connect(&bridge.nodes(), &NodeTableModel::countsChanged, this,
            &ActionEnabler::refreshNodeActions);
    connect(&bridge.lab(), &LabModel::selectionChanged, this, &ActionEnabler::refreshNodeActions);
    connect(&bridge.lab(), &LabModel::nodesChanged, this, &ActionEnabler::refreshLabActions);
    connect(&bridge.lab(), &LabModel::frameChanged, this, &ActionEnabler::refreshLabActions);
    connect(&bridge.memberViews(), &MemberViewsModel::pollingChanged, this,
            &ActionEnabler::refreshPollActions);
    connect(&bridge, &SessionBridge::started, this, &ActionEnabler::refreshPollActions);
    connect(&bridge, &SessionBridge::stopped, this, &ActionEnabler::refreshPollActions);
    refreshPollActions();
}

void ActionEnabler::refresh() {
    refreshSessionActions();
    refreshPageActions();
    refreshAccessModes();
    refreshPollActions();
    refreshNodeActions();
    refreshLabActions();
}

void ActionEnabler::refreshSessionActions() {
    const SessionStatus& status = m_bridge.status();
    const bool running = m_bridge.isRunning();
    setDisabledReason(*m_menus.disconnect, running ? QString() : tr("Not connected"));
    setDisabledReason(*m_menus.saveRun, m_layout.isSessionVisible() && running &&
                                                status.labKind() == LabKind::Simulation
                                            ? QString()
                                            : tr("Available only while a simulation is open"));
    setDisabledReason(*m_menus.copyAddress,
                      running && status.isMember() && status.labKind() != LabKind::Simulation
                          ? QString()
                          : tr("Available only while the local node is a cluster member"));
}

void ActionEnabler::refreshPageActions() {
    const bool open = m_layout.isSessionVisible();
    const QString closed =
        open ? QString() : tr("Connect to a cluster, or open a lab or the demo cluster");
    setDisabledReason(*m_menus.startPage, open ? QString() : tr("The start page is already open"));
    for (QAction* action : {m_menus.details, m_menus.exportImage, m_menus.projector}) {
        setDisabledReason(*action, closed);
    }
    for (int page = 0; page < m_menus.views.size(); ++page) {
        setDisabledReason(*m_menus.views[page],
                          !open || m_widgets.sideBar->isAvailable(page) ? closed
                          : page == SideBar::Lab                        ? tr("No lab is open")
                                                 : tr("Not available in a lab"));
    }
    setDisabledReason(*m_menus.exportCounters,
                      open && m_bridge.status().hasLab() ? QString() : tr("No lab is open"));
}

void ActionEnabler::refreshAccessModes() {
    const SessionStatus& status = m_bridge.status();
    const bool real = m_bridge.isRunning() && !status.isLabView();
    for (int level = 0; level < m_menus.accessModes.size(); ++level) {
        setDisabledReason(*m_menus.accessModes[level],
                          real ? status.commandBlockReason()
                               : tr("Available only while connected to a real cluster"));
        m_menus.accessModes[level]->setChecked(
            real && level == static_cast<int>(status.connectionState().mode));
    }
}

void ActionEnabler::refreshPollActions() {
    const QString blocked = m_bridge.status().commandBlockReason();
    const bool polling =
        m_bridge.memberViews().isPolling() && m_bridge.isRunning() && blocked.isEmpty();
    SessionPages& pages = *m_widgets.pages;
    m_widgets.headline->setAcknowledgeDisabledReason(blocked);
    pages.findings().setAcknowledgeDisabledReason(blocked);
    pages.memberViews().setPollEnabled(polling);
    pages.findings().setPollEnabled(polling);
    pages.connectivity().setUnavailableReason(
        !blocked.isEmpty() ? blocked
        : !polling ? tr("Connect to a cluster to measure connectivity between its nodes with "
                        "indirect probes.")
        : m_bridge.status().cluster().isTcpOnly
            ? tr("Measuring connectivity requires UDP, but this cluster "
                 "uses only TCP (as Loki and Mimir do).")
            : QString());
}

void ActionEnabler::refreshNodeActions() {
    const NodeRecord* record =
        m_layout.isSessionVisible() ? m_bridge.nodes().record(m_pages.selectedNode()) : nullptr;
    const bool simulated = m_bridge.status().labKind() == LabKind::Simulation;
    const QString blocked = m_bridge.status().commandBlockReason();
    const QString noSessionReason =
        blocked.isEmpty() && !m_bridge.isRunning() ? tr("Not connected") : blocked;
    const QString noTargetReason = !noSessionReason.isEmpty() ? noSessionReason
                                   : record == nullptr        ? tr("Select a node first")
                                   : record->isLocal ? tr("Not available for the local node")
                                                     : QString();
    const QString locked = noTargetReason.isEmpty() && m_bridge.status().isObserving()
                               ? tr("Join the cluster to send pings or messages")
                               : noTargetReason;
    const QString noPing =
        simulated ? tr("Manual pings are not available in a simulation.") : QString();
    m_widgets.details->setUnavailableReasons(noPing, noSessionReason);
    setDisabledReason(*m_menus.ping, simulated ? noPing : locked);
    setDisabledReason(*m_menus.message, locked);
    const NodeRecord* local = m_bridge.nodes().record(m_bridge.status().nodeName());
    const bool hasLocalNode = local != nullptr && local->isLocal &&
                              !m_bridge.status().isObserving() && !m_bridge.status().isLabView();
    setDisabledReason(*m_menus.editMetadata, !noSessionReason.isEmpty() ? noSessionReason
                                             : hasLocalNode
                                                 ? QString()
                                                 : tr("Only Join mode has a local node"));
    refreshKillAndRestart();
    const QString noRows = !m_layout.isSessionVisible() ? tr("Not connected")
                           : m_widgets.pages->currentTablePage() == nullptr
                               ? tr("This page has no table")
                               : QString();
    for (QAction* action : {m_menus.copyRows, m_menus.copyJson, m_menus.exportRows}) {
        setDisabledReason(*action, noRows);
    }
}

/// A lab node can be killed only while it is running, and restarted only while it is down.
void ActionEnabler::refreshKillAndRestart() {
    const LabModel& lab = m_bridge.lab();
    const std::optional<bool> isRunning = lab.isNodeRunning(m_pages.selectedNode());
    const QString reason = isRunning               ? m_bridge.status().clock().replayReason()
                           : lab.hasEnded()        ? tr("The lab has ended")
                           : !m_bridge.isRunning() ? tr("Not connected")
                           : m_pages.selectedNode().isEmpty()
                               ? tr("Select a node first")
                               : tr("Only lab nodes can be killed or restarted");
    setDisabledReason(*m_menus.kill, isRunning == false ? tr("The node is not running") : reason);
    setDisabledReason(*m_menus.restart,
                      isRunning == true ? tr("The node is already running") : reason);
    m_widgets.details->setLabNodeRunning(reason.isEmpty() ? isRunning : std::nullopt);
}

void ActionEnabler::refreshLabActions() {
    const sim::LabFrame& frame = m_bridge.lab().frame();
    setDisabledReason(*m_menus.undo, frame.canUndo ? QString() : tr("No lab action to undo"));
    setDisabledReason(*m_menus.redo, frame.canRedo ? QString() : tr("No lab action to redo"));
    const bool lesson = m_layout.isSessionVisible() && m_bridge.status().isLabView() &&
                        !frame.nodes.empty() && !m_labs.request().script.isEmpty();
    setDisabledReason(*m_menus.copyLesson, lesson ? QString() : tr("No lesson is open"));
    refreshKillAndRestart();
}

}  // namespace swimscope::gui

#include "moc_action_enabler.cpp"
