#include "gui/app/controllers/action_enabler.h"

#include "gui/app/controllers/lab_controller.h"
#include "gui/app/controllers/page_navigator.h"
#include "gui/app/window/window_layout.h"
#include "gui/app/window/window_menus.h"
#include "gui/app/window/window_widgets.h"
#include "gui/bridge/session_bridge.h"
#include "gui/pages/connectivity/connectivity_page.h"
#include "gui/pages/findings/findings_page.h"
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
      m_parts(parts),
      m_menus(menus),
      m_layout(layout),
      m_pages(pages),
      m_labs(labs) {
    connect(&pages, &PageNavigator::pageShown, this, &ActionEnabler::refreshNode);
    connect(&pages, &PageNavigator::nodeSelected, this, &ActionEnabler::refreshNode);
    connect(&bridge.nodes(), &NodeTableModel::countsChanged, this, &ActionEnabler::refreshNode);
    connect(&bridge.lab(), &LabModel::selectionChanged, this, &ActionEnabler::refreshNode);
    connect(&bridge.lab(), &LabModel::nodesChanged, this, &ActionEnabler::refreshLab);
    connect(&bridge.lab(), &LabModel::frameChanged, this, &ActionEnabler::refreshLab);
    connect(&bridge.memberViews(), &MemberViewsModel::pollingChanged, this,
            &ActionEnabler::refreshPollActions);
    connect(&bridge, &SessionBridge::started, this, &ActionEnabler::refreshPollActions);
    connect(&bridge, &SessionBridge::stopped, this, &ActionEnabler::refreshPollActions);
    refreshPollActions();
}

void ActionEnabler::refresh() {
    refreshSession();
    refreshPages();
    refreshAccessModes();
    refreshPollActions();
    refreshNode();
    refreshLab();
}

void ActionEnabler::refreshSession() {
    const SessionStatus& status = m_bridge.status();
    const bool running = m_bridge.isRunning();
    setDisabledReason(*m_menus.disconnect, running ? QString() : tr("There is no session to end"));
    setDisabledReason(*m_menus.saveRun,
                      m_layout.isSessionVisible() && running && status.lab() == LabKind::Simulation
                          ? QString()
                          : tr("Only a simulated lab that is open can be saved"));
    setDisabledReason(*m_menus.copyAddress,
                      running && status.isMember() && status.lab() != LabKind::Simulation
                          ? QString()
                          : tr("Others can join here only while this is a member"));
}

void ActionEnabler::refreshPages() {
    const bool open = m_layout.isSessionVisible();
    const QString closed = open ? QString() : tr("Connect first, or open the lab or the demo");
    setDisabledReason(*m_menus.startPage, open ? QString() : tr("This is the start page"));
    for (QAction* action :
         {m_menus.details, m_menus.find, m_menus.exportImage, m_menus.projector}) {
        setDisabledReason(*action, closed);
    }
    for (int page = 0; page < m_menus.views.size(); ++page) {
        setDisabledReason(*m_menus.views[page], !open || m_parts.sideBar->isAvailable(page) ? closed
                                                : page == SideBar::Lab
                                                    ? tr("No lab is open")
                                                    : tr("A lab has no such page"));
    }
    setDisabledReason(*m_menus.exportCounters, open && m_bridge.status().lab() != LabKind::None
                                                   ? QString()
                                                   : tr("No lab is open"));
}

void ActionEnabler::refreshAccessModes() {
    const SessionStatus& status = m_bridge.status();
    const bool real = m_bridge.isRunning() && status.lab() == LabKind::None && !status.demo();
    for (int level = 0; level < m_menus.accessModes.size(); ++level) {
        setDisabledReason(
            *m_menus.accessModes[level],
            real ? QString() : tr("Only a session with a cluster of others has this choice"));
        m_menus.accessModes[level]->setChecked(
            real && level == static_cast<int>(status.connectionState().mode));
    }
}

void ActionEnabler::refreshPollActions() {
    const bool polling = m_bridge.memberViews().isPolling() && m_bridge.isRunning();
    SessionPages& pages = *m_parts.pages;
    pages.memberViews().setCanPoll(polling);
    pages.findings().setCanPoll(polling);
    pages.findings().setManualLookup(
        m_bridge.isRunning() && m_bridge.status().connectionState().mode == AccessMode::ObserveTcp);
    pages.connectivity().setUnavailableReason(
        !polling ? tr("Links are measured by asking members to ping each other. Connect to a "
                      "cluster to do that.")
        : m_bridge.status().tcpOnly()
            ? tr("This cluster speaks over TCP only, as Loki and Mimir do. Links are measured by "
                 "datagrams, and it takes none.")
            : QString());
}

void ActionEnabler::refreshNode() {
    const NodeRecord* record =
        m_layout.isSessionVisible() ? m_bridge.nodes().record(m_pages.selectedNode()) : nullptr;
    const bool simulated = m_bridge.status().lab() == LabKind::Simulation;
    const QString noTargetReason = !m_bridge.isRunning() ? tr("There is no session")
                                   : record == nullptr   ? tr("Choose a node first")
                                   : record->isLocal     ? tr("This is our own node")
                                                         : QString();
    const QString locked = noTargetReason.isEmpty() && m_bridge.status().isObserving()
                               ? tr("This session only reads: it sends nothing by hand")
                               : noTargetReason;
    const QString noPing =
        simulated ? tr("A simulated node probes in turn and cannot be asked to.") : QString();
    m_parts.details->setUnavailableReasons(noPing,
                                           m_bridge.isRunning() ? QString() : noTargetReason);
    setDisabledReason(*m_menus.ping, simulated ? noPing : locked);
    setDisabledReason(*m_menus.message, locked);
    if (m_bridge.status().lab() != LabKind::None) {
        refreshLabNode();
    } else {
        const QString disabledReason =
            record == nullptr || !noTargetReason.isEmpty() ? noTargetReason
            : !record->demo ? tr("Only nodes of the demo and the lab are ours to stop and start")
                            : QString();
        const bool isRunning = record != nullptr && disabledReason.isEmpty() && record->running;
        refreshKillAndRestart(disabledReason, isRunning, !isRunning);
    }
    const QString noRows = !m_layout.isSessionVisible()        ? tr("There is no session")
                           : m_parts.pages->table() == nullptr ? tr("This view has no rows")
                                                               : QString();
    for (QAction* action : {m_menus.copyRows, m_menus.copyJson, m_menus.exportRows}) {
        setDisabledReason(*action, noRows);
    }
}

void ActionEnabler::refreshKillAndRestart(const QString& disabledReason, bool isRunning,
                                          bool isDown) {
    setDisabledReason(*m_menus.kill, disabledReason.isEmpty() && !isRunning ? tr("It does not run")
                                                                            : disabledReason);
    setDisabledReason(*m_menus.restart,
                      disabledReason.isEmpty() && !isDown ? tr("It runs already") : disabledReason);
}

/// A lab node can be killed only while it is running, and restarted only while it is down.
void ActionEnabler::refreshLabNode() {
    const LabModel& lab = m_bridge.lab();
    const sim::LabNode* node = lab.node(lab.findHost(m_pages.selectedNode()));
    const bool known = node != nullptr && !node->external;
    const bool down =
        known && (node->truth == sim::HostStatus::Killed || node->truth == sim::HostStatus::Left);
    const QString disabledReason = lab.hasEnded()    ? tr("The lab has ended")
                                   : node == nullptr ? tr("Choose a node first")
                                   : !known          ? tr("This node is run by another program")
                                                     : QString();
    refreshKillAndRestart(disabledReason,
                          known && !down && node->truth != sim::HostStatus::NotStarted, down);
}

void ActionEnabler::refreshLab() {
    const sim::LabFrame& frame = m_bridge.lab().frame();
    setDisabledReason(*m_menus.undo,
                      frame.canUndo ? QString() : tr("Nothing has been done in a lab by hand"));
    setDisabledReason(*m_menus.redo,
                      frame.canRedo ? QString() : tr("Nothing has been undone in a lab"));
    const bool lesson =
        m_layout.isSessionVisible() && !frame.nodes.empty() && !m_labs.request().script.isEmpty();
    setDisabledReason(*m_menus.copyLesson, lesson ? QString() : tr("No lesson is open"));
    if (m_bridge.status().lab() != LabKind::None) {
        refreshLabNode();
    }
}

}  // namespace swimscope::gui

#include "moc_action_enabler.cpp"
