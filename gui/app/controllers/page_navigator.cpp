#include "gui/app/controllers/page_navigator.h"

#include <algorithm>

#include "gui/app/window/window_layout.h"
#include "gui/app/window/window_menus.h"
#include "gui/app/window/window_widgets.h"
#include "gui/bridge/session_bridge.h"
#include "gui/lab/lab_page.h"
#include "gui/lab/lessons/lesson_card.h"
#include "gui/lab/lessons/lesson_cues.h"
#include "gui/pages/connectivity/connectivity_page.h"
#include "gui/pages/events/events_page.h"
#include "gui/pages/findings/findings_page.h"
#include "gui/pages/frame/headline_bar.h"
#include "gui/pages/frame/session_pages.h"
#include "gui/pages/frame/side_bar.h"
#include "gui/pages/member_views/member_views_page.h"
#include "gui/pages/messages/message_composer.h"
#include "gui/pages/messages/messages_page.h"
#include "gui/pages/nodes/node_details_view.h"
#include "gui/pages/nodes/node_table_view.h"
#include "gui/pages/nodes/nodes_page.h"
#include "gui/pages/nodes/selection_summary.h"
#include "gui/pages/row_menu.h"

namespace swimscope::gui {

PageNavigator::PageNavigator(SessionBridge& bridge, const WindowWidgets& parts,
                             const WindowMenus& menus, WindowLayout& layout, QObject* parent)
    : QObject(parent), m_bridge(bridge), m_parts(parts), m_layout(layout) {
    connectMenus(menus);
    connectPages();
    connectSession();
}

void PageNavigator::connectMenus(const WindowMenus& menus) {
    connect(m_parts.sideBar, &SideBar::viewSelected, this, &PageNavigator::showPage);
    for (int page = 0; page < menus.views.size(); ++page) {
        connect(menus.views[page], &QAction::triggered, this, [this, page] { showPage(page); });
    }
    connect(menus.find, &QAction::triggered, this, &PageNavigator::focusFilter);
    connect(menus.nextNode, &QAction::triggered, this, [this] { moveSelection(1); });
    connect(menus.previousNode, &QAction::triggered, this, [this] { moveSelection(-1); });
    connect(menus.message, &QAction::triggered, this, [this] { composeMessageTo(m_node); });
}

void PageNavigator::connectPages() {
    SessionPages& pages = *m_parts.pages;
    connect(&pages.nodes().table(), &NodeTableView::nodeSelected, this, &PageNavigator::selectNode);
    connect(&pages.events(), &EventsPage::nodeChosen, this, &PageNavigator::selectNode);
    connect(&pages.events(), &EventsPage::findingsRequested, this,
            [this] { showPage(SideBar::Findings); });
    connect(&pages.memberViews(), &MemberViewsPage::nodeRequested, this, &PageNavigator::showNode);
    connect(&pages.findings(), &FindingsPage::nodeRequested, this, &PageNavigator::showNode);
    connect(&pages.rowMenu(), &RowMenu::nodeRequested, this, &PageNavigator::showNode);
    connect(&pages.rowMenu(), &RowMenu::memberViewsRequested, this,
            [this](const QString& name) { showReportedState(name, name); });
    connect(&pages.rowMenu(), &RowMenu::messageRequested, this, &PageNavigator::composeMessageTo);
    connect(&pages.rowMenu(), &RowMenu::acknowledgeRequested, &m_bridge,
            &SessionBridge::acknowledge);
    connect(&pages.findings(), &FindingsPage::acknowledgeRequested, &m_bridge,
            &SessionBridge::acknowledge);
    connect(m_parts.headline, &HeadlineBar::acknowledgeRequested, &m_bridge,
            &SessionBridge::acknowledge);
    connect(m_parts.details, &NodeDetailsView::messageRequested, this,
            &PageNavigator::composeMessageTo);
    connect(m_parts.details, &NodeDetailsView::memberViewRequested, this,
            &PageNavigator::showReportedState);
    connect(m_parts.headline, &HeadlineBar::clicked, this, &PageNavigator::showHeadline);
    connect(&m_bridge, &SessionBridge::labStarting, this, &PageNavigator::connectLab,
            Qt::SingleShotConnection);
}

void PageNavigator::connectLab() {
    m_parts.lab->setPresentationMode(m_layout.isProjectorMode());
    connect(&m_parts.lab->lesson().cues(), &LessonCues::viewRequested, this,
            [this](sim::ShowViewCue::View view) {
                showPage(view == sim::ShowViewCue::View::MemberViews ? SideBar::MemberViews
                                                                     : SideBar::Lab);
            });
    connect(&m_parts.lab->lesson(), &LessonCard::captionChanged, &m_parts.pages->memberViews(),
            &MemberViewsPage::setCaption);
}

void PageNavigator::connectSession() {
    connect(&m_bridge, &SessionBridge::started, this, [this] {
        m_node.clear();
        m_parts.sideBar->setLab(m_bridge.status().lab() != LabKind::None);
    });
    NodeTableModel& nodes = m_bridge.nodes();
    connect(&nodes, &NodeTableModel::countsChanged, this, [this, &nodes] {
        if (m_node.isEmpty() && nodes.rowCount() > 0) {
            selectNode(nodes.index(0, 0).data(NodeTableModel::NodeNameRole).toString());
        }
    });
    connect(&m_bridge.messages(), &MessageLogModel::unreadChanged, this, [this] {
        if (m_parts.pages->view() == SideBar::Messages && m_layout.isSessionVisible()) {
            m_bridge.messages().markRead();
        }
        m_parts.sideBar->setBadge(SideBar::Messages, m_bridge.messages().unreadCount());
    });
    LabModel& lab = m_bridge.lab();
    connect(&lab, &LabModel::selectionChanged, this, [this, &lab] {
        // Clear the selection if an undo removed the selected node.
        const bool removed = lab.findHost(m_node) == sim::kNoHost;
        if (const QString name = lab.nodeName(lab.current()); !name.isEmpty() || removed) {
            selectNode(name);
        }
    });
}

void PageNavigator::showPage(int page) {
    m_parts.pages->setView(page);
    m_parts.sideBar->setView(page);
    m_layout.updateDocks();
    m_parts.pages->focusView();
    if (page == SideBar::Messages) {
        m_bridge.messages().markRead();
        m_parts.sideBar->setBadge(SideBar::Messages, 0);
    }
    Q_EMIT pageShown();
}

void PageNavigator::showLabView(int view) {
    showPage(SideBar::Lab);
    m_parts.lab->setView(static_cast<LabPage::View>(view));
}

void PageNavigator::selectNode(const QString& name) {
    m_node = name;
    LabModel& lab = m_bridge.lab();
    if (const sim::HostId host = lab.findHost(name);
        host != lab.current() && host != sim::kNoHost) {
        lab.select({host});
    }
    m_parts.pages->nodes().table().selectNode(name);
    m_parts.details->setNode(name);
    m_parts.pages->summary().setNode(name);
    Q_EMIT nodeSelected();
}

void PageNavigator::showNode(const QString& name) {
    showPage(SideBar::Nodes);
    m_parts.pages->nodes().revealNode(name);
    selectNode(name);
}

void PageNavigator::showReportedState(const QString& selectedNode, const QString& observer) {
    showPage(SideBar::MemberViews);
    m_parts.pages->memberViews().selectCell(selectedNode, observer);
}

void PageNavigator::composeMessageTo(const QString& selectedNode) {
    showPage(SideBar::Messages);
    m_parts.pages->messages().composer().setTarget(selectedNode);
    m_parts.pages->messages().composer().focusPayload();
}

void PageNavigator::showHeadline() {
    using Place = diagnosis::Headline::Page;
    const ClusterHeadline& headline = m_bridge.findings().headline();
    const QStringList nodes = headline.nodes();
    const QString first = nodes.value(0);
    switch (headline.targetPage()) {
        case Place::MemberViews:
            showPage(SideBar::MemberViews);
            if (!first.isEmpty()) {
                m_parts.pages->memberViews().selectNode(first);
            }
            return;
        case Place::Connectivity:
            showPage(SideBar::Connectivity);
            if (nodes.size() > 1) {
                m_parts.pages->connectivity().selectPair(first, nodes[1]);
            }
            return;
        case Place::Findings:
            showPage(SideBar::Findings);
            m_parts.pages->findings().select(0);
            return;
        case Place::Nodes:
            break;
    }
    showPage(SideBar::Nodes);
    if (!first.isEmpty()) {
        selectNode(first);
    }
}

void PageNavigator::showFinding(const QString& key) {
    const FindingsModel& findings = m_bridge.findings();
    const QModelIndexList found = findings.match(findings.index(0, 0), FindingsModel::KeyRole, key,
                                                 /*hits=*/1, Qt::MatchExactly);
    if (found.isEmpty()) {
        return showHeadline();
    }
    showPage(SideBar::Findings);
    m_parts.pages->findings().select(found.first().row());
}

void PageNavigator::moveSelection(int rows) {
    const NodeTableModel& nodes = m_bridge.nodes();
    const int row = nodes.rowOf(m_node) + rows;
    if (row >= 0 && row < nodes.rowCount()) {
        selectNode(nodes.index(row, 0).data(NodeTableModel::NodeNameRole).toString());
    }
}

void PageNavigator::focusFilter() {
    switch (m_parts.pages->view()) {
        case SideBar::Events:
            return m_parts.pages->events().focusFilter();
        case SideBar::Messages:
            return m_parts.pages->messages().focusFilter();
        default:
            return m_parts.pages->nodes().focusFilter();
    }
}

}  // namespace swimscope::gui

#include "moc_page_navigator.cpp"
