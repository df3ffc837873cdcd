#include "gui/app/offered_actions.h"

#include "gui/app/lab_flow.h"
#include "gui/app/page_navigator.h"
#include "gui/app/window_layout.h"
#include "gui/app/window_menus.h"
#include "gui/app/window_parts.h"
#include "gui/bridge/session_bridge.h"
#include "gui/views/beliefs_view.h"
#include "gui/views/findings_view.h"
#include "gui/views/links_view.h"
#include "gui/views/node_details_view.h"
#include "gui/views/session_pages.h"
#include "gui/views/view_rail.h"
#include "gui/views/widget_kit.h"

namespace swimscope::gui {

OfferedActions::OfferedActions(SessionBridge& bridge, const WindowParts& parts,
                               const WindowMenus& menus, const WindowLayout& layout,
                               const PageNavigator& pages, const LabFlow& labs, QObject* parent)
    : QObject(parent),
      m_bridge(bridge),
      m_parts(parts),
      m_menus(menus),
      m_layout(layout),
      m_pages(pages),
      m_labs(labs) {
    connect(&pages, &PageNavigator::pageShown, this, &OfferedActions::refreshNode);
    connect(&pages, &PageNavigator::nodeChosen, this, &OfferedActions::refreshNode);
    connect(&bridge.nodes(), &NodeTableModel::countsChanged, this, &OfferedActions::refreshNode);
    connect(&bridge.lab(), &LabModel::selectionChanged, this, &OfferedActions::refreshNode);
    connect(&bridge.lab(), &LabModel::nodesChanged, this, &OfferedActions::refreshLab);
    connect(&bridge.lab(), &LabModel::frameChanged, this, &OfferedActions::refreshLab);
    connect(&bridge.beliefs(), &BeliefsModel::readingChanged, this,
            &OfferedActions::refreshReading);
    connect(&bridge, &SessionBridge::started, this, &OfferedActions::refreshReading);
    connect(&bridge, &SessionBridge::stopped, this, &OfferedActions::refreshReading);
    refreshReading();
}

void OfferedActions::refresh() {
    refreshSession();
    refreshPages();
    refreshContacts();
    refreshReading();
    refreshNode();
    refreshLab();
}

void OfferedActions::refreshSession() {
    const SessionStatus& status = m_bridge.status();
    const bool running = m_bridge.isRunning();
    offer(*m_menus.disconnect, running ? QString() : tr("There is no session to end"));
    offer(*m_menus.saveRun, m_layout.isOpen() && running && status.lab() == LabKind::Simulation
                                ? QString()
                                : tr("Only a simulated lab that is open can be saved"));
    offer(*m_menus.copyAddress, running && status.isMember() && status.lab() != LabKind::Simulation
                                    ? QString()
                                    : tr("Others can join here only while this is a member"));
}

void OfferedActions::refreshPages() {
    const bool open = m_layout.isOpen();
    const QString closed = open ? QString() : tr("Connect first, or open the lab or the demo");
    offer(*m_menus.startPage, open ? QString() : tr("This is the start page"));
    for (QAction* action :
         {m_menus.details, m_menus.find, m_menus.exportPicture, m_menus.projector}) {
        offer(*action, closed);
    }
    for (int page = 0; page < m_menus.views.size(); ++page) {
        offer(*m_menus.views[page], !open || m_parts.rail->offers(page) ? closed
                                    : page == ViewRail::Lab             ? tr("No lab is open")
                                                            : tr("A lab has no such page"));
    }
    offer(*m_menus.exportCounters,
          open && m_bridge.status().lab() != LabKind::None ? QString() : tr("No lab is open"));
}

void OfferedActions::refreshContacts() {
    const SessionStatus& status = m_bridge.status();
    const bool real = m_bridge.isRunning() && status.lab() == LabKind::None && !status.demo();
    for (int level = 0; level < m_menus.contacts.size(); ++level) {
        offer(*m_menus.contacts[level],
              real ? QString() : tr("Only a session with a cluster of others has this choice"));
        m_menus.contacts[level]->setChecked(real &&
                                            level == static_cast<int>(status.contactState().level));
    }
}

void OfferedActions::refreshReading() {
    const bool reading = m_bridge.beliefs().reading() && m_bridge.isRunning();
    SessionPages& pages = *m_parts.pages;
    pages.beliefs().setCanSweep(reading);
    pages.findings().setCanSweep(reading);
    pages.findings().setAsksBefore(m_bridge.isRunning() &&
                                   m_bridge.status().contactState().level == ContactLevel::Peek);
    pages.links().setWhyNot(
        !reading ? tr("Links are measured by asking members to ping each other. Connect to a "
                      "cluster to do that.")
        : m_bridge.status().tcpOnly()
            ? tr("This cluster speaks over TCP only, as Loki and Mimir do. Links are measured by "
                 "datagrams, and it takes none.")
            : QString());
}

void OfferedActions::refreshNode() {
    const NodeRecord* record =
        m_layout.isOpen() ? m_bridge.nodes().record(m_pages.node()) : nullptr;
    const bool simulated = m_bridge.status().lab() == LabKind::Simulation;
    const QString nobody = !m_bridge.isRunning() ? tr("There is no session")
                           : record == nullptr   ? tr("Choose a node first")
                           : record->self        ? tr("This is our own node")
                                                 : QString();
    const QString locked = nobody.isEmpty() && m_bridge.status().watches()
                               ? tr("This session only reads: it sends nothing by hand")
                               : nobody;
    const QString noPing =
        simulated ? tr("A simulated node probes in turn and cannot be asked to.") : QString();
    m_parts.details->setWhyNot(noPing, m_bridge.isRunning() ? QString() : nobody);
    offer(*m_menus.ping, simulated ? noPing : locked);
    offer(*m_menus.message, locked);
    if (m_bridge.status().lab() != LabKind::None) {
        offerLabNode();
    } else {
        const QString foreign =
            record == nullptr || !nobody.isEmpty() ? nobody
            : !record->demo ? tr("Only nodes of the demo and the lab are ours to stop and start")
                            : QString();
        const bool runs = record != nullptr && foreign.isEmpty() && record->running;
        offerPower(foreign, runs, !runs);
    }
    const QString noRows = !m_layout.isOpen()                  ? tr("There is no session")
                           : m_parts.pages->table() == nullptr ? tr("This view has no rows")
                                                               : QString();
    for (QAction* action : {m_menus.copyRows, m_menus.copyJson, m_menus.exportRows}) {
        offer(*action, noRows);
    }
}

void OfferedActions::offerPower(const QString& foreign, bool runs, bool isDown) {
    offer(*m_menus.kill, foreign.isEmpty() && !runs ? tr("It does not run") : foreign);
    offer(*m_menus.restart, foreign.isEmpty() && !isDown ? tr("It runs already") : foreign);
}

/// Those of a lab's nodes can be killed that run, and only those be restarted that do not.
void OfferedActions::offerLabNode() {
    const LabModel& lab = m_bridge.lab();
    const sim::LabNode* node = lab.node(lab.hostNamed(m_pages.node()));
    const bool known = node != nullptr && !node->outside;
    const bool down =
        known && (node->truth == sim::LabTruth::Killed || node->truth == sim::LabTruth::Left);
    const QString foreign = lab.over()        ? tr("The lab has ended")
                            : node == nullptr ? tr("Choose a node first")
                            : !known          ? tr("This node is run by another program")
                                              : QString();
    offerPower(foreign, known && !down && node->truth != sim::LabTruth::NotStarted, down);
}

void OfferedActions::refreshLab() {
    const sim::LabFrame& frame = m_bridge.lab().frame();
    offer(*m_menus.undo, frame.canUndo ? QString() : tr("Nothing has been done in a lab by hand"));
    offer(*m_menus.redo, frame.canRedo ? QString() : tr("Nothing has been undone in a lab"));
    const bool lesson =
        m_layout.isOpen() && !frame.nodes.empty() && !m_labs.request().script.isEmpty();
    offer(*m_menus.copyLesson, lesson ? QString() : tr("No lesson is open"));
    if (m_bridge.status().lab() != LabKind::None) {
        offerLabNode();
    }
}

}  // namespace swimscope::gui

#include "moc_offered_actions.cpp"
