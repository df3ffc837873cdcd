#include "gui/app/page_navigator.h"

#include <algorithm>

#include "gui/app/window_layout.h"
#include "gui/app/window_menus.h"
#include "gui/app/window_parts.h"
#include "gui/bridge/session_bridge.h"
#include "gui/lab/lab_page.h"
#include "gui/lab/lessons/lesson_card.h"
#include "gui/lab/lessons/lesson_cues.h"
#include "gui/views/beliefs_view.h"
#include "gui/views/events_view.h"
#include "gui/views/findings_view.h"
#include "gui/views/headline_bar.h"
#include "gui/views/links_view.h"
#include "gui/views/message_composer.h"
#include "gui/views/messages_view.h"
#include "gui/views/node_details_view.h"
#include "gui/views/node_table_view.h"
#include "gui/views/nodes_view.h"
#include "gui/views/row_menu.h"
#include "gui/views/selection_summary.h"
#include "gui/views/session_pages.h"
#include "gui/views/view_rail.h"

namespace swimscope::gui {

PageNavigator::PageNavigator(SessionBridge& bridge, const WindowParts& parts,
                             const WindowMenus& menus, WindowLayout& layout, QObject* parent)
    : QObject(parent), m_bridge(bridge), m_parts(parts), m_layout(layout) {
    connectMenus(menus);
    connectPages();
    connectSession();
}

void PageNavigator::connectMenus(const WindowMenus& menus) {
    connect(m_parts.rail, &ViewRail::viewChosen, this, &PageNavigator::showPage);
    for (int page = 0; page < menus.views.size(); ++page) {
        connect(menus.views[page], &QAction::triggered, this, [this, page] { showPage(page); });
    }
    connect(menus.find, &QAction::triggered, this, &PageNavigator::focusFilter);
    connect(menus.nextNode, &QAction::triggered, this, [this] { step(1); });
    connect(menus.previousNode, &QAction::triggered, this, [this] { step(-1); });
    connect(menus.message, &QAction::triggered, this, [this] { writeTo(m_node); });
}

void PageNavigator::connectPages() {
    SessionPages& pages = *m_parts.pages;
    connect(&pages.nodes().table(), &NodeTableView::nodeSelected, this, &PageNavigator::chooseNode);
    connect(&pages.events(), &EventsView::nodeChosen, this, &PageNavigator::chooseNode);
    connect(&pages.events(), &EventsView::findingsRequested, this,
            [this] { showPage(ViewRail::Findings); });
    connect(&pages.beliefs(), &BeliefsView::nodeRequested, this, &PageNavigator::showNode);
    connect(&pages.findings(), &FindingsView::nodeRequested, this, &PageNavigator::showNode);
    connect(&pages.rowMenu(), &RowMenu::nodeRequested, this, &PageNavigator::showNode);
    connect(&pages.rowMenu(), &RowMenu::beliefsRequested, this,
            [this](const QString& name) { showBelief(name, name); });
    connect(&pages.rowMenu(), &RowMenu::messageRequested, this, &PageNavigator::writeTo);
    connect(&pages.rowMenu(), &RowMenu::acknowledgeRequested, &m_bridge,
            &SessionBridge::acknowledge);
    connect(&pages.findings(), &FindingsView::acknowledgeRequested, &m_bridge,
            &SessionBridge::acknowledge);
    connect(m_parts.headline, &HeadlineBar::acknowledgeRequested, &m_bridge,
            &SessionBridge::acknowledge);
    connect(m_parts.details, &NodeDetailsView::messageRequested, this, &PageNavigator::writeTo);
    connect(m_parts.details, &NodeDetailsView::beliefRequested, this, &PageNavigator::showBelief);
    connect(m_parts.headline, &HeadlineBar::clicked, this, &PageNavigator::showHeadline);
    connect(&m_bridge, &SessionBridge::labBegins, this, &PageNavigator::connectLab,
            Qt::SingleShotConnection);
}

void PageNavigator::connectLab() {
    m_parts.lab->setBare(m_layout.isProjecting());
    connect(&m_parts.lab->lesson().cues(), &LessonCues::viewWanted, this,
            [this](sim::ShowView::View view) {
                showPage(view == sim::ShowView::View::Beliefs ? ViewRail::Beliefs : ViewRail::Lab);
            });
    connect(&m_parts.lab->lesson(), &LessonCard::captioned, &m_parts.pages->beliefs(),
            &BeliefsView::setCaption);
}

void PageNavigator::connectSession() {
    connect(&m_bridge, &SessionBridge::started, this, [this] {
        m_node.clear();
        m_parts.rail->setLab(m_bridge.status().lab() != LabKind::None);
    });
    NodeTableModel& nodes = m_bridge.nodes();
    connect(&nodes, &NodeTableModel::countsChanged, this, [this, &nodes] {
        if (m_node.isEmpty() && nodes.rowCount() > 0) {
            chooseNode(nodes.index(0, 0).data(NodeTableModel::NodeNameRole).toString());
        }
    });
    connect(&m_bridge.messages(), &MessageLogModel::unreadChanged, this, [this] {
        if (m_parts.pages->view() == ViewRail::Messages && m_layout.isOpen()) {
            m_bridge.messages().markRead();
        }
        m_parts.rail->setBadge(ViewRail::Messages, m_bridge.messages().unreadCount());
    });
    LabModel& lab = m_bridge.lab();
    connect(&lab, &LabModel::selectionChanged, this, [this, &lab] {
        // A node that was undone away is nobody's any more.
        const bool gone = lab.hostNamed(m_node) == sim::kNoHost;
        if (const QString name = lab.nodeName(lab.current()); !name.isEmpty() || gone) {
            chooseNode(name);
        }
    });
}

void PageNavigator::showPage(int page) {
    m_parts.pages->setView(page);
    m_parts.rail->setView(page);
    m_layout.arrange();
    m_parts.pages->focusView();
    if (page == ViewRail::Messages) {
        m_bridge.messages().markRead();
        m_parts.rail->setBadge(ViewRail::Messages, 0);
    }
    Q_EMIT pageShown();
}

void PageNavigator::showLabView(int view) {
    showPage(ViewRail::Lab);
    m_parts.lab->setView(static_cast<LabPage::View>(view));
}

void PageNavigator::chooseNode(const QString& name) {
    m_node = name;
    LabModel& lab = m_bridge.lab();
    if (const sim::HostId host = lab.hostNamed(name);
        host != lab.current() && host != sim::kNoHost) {
        lab.select({host});
    }
    m_parts.pages->nodes().table().selectNode(name);
    m_parts.details->setNode(name);
    m_parts.pages->summary().setNode(name);
    Q_EMIT nodeChosen();
}

void PageNavigator::showNode(const QString& name) {
    showPage(ViewRail::Nodes);
    m_parts.pages->nodes().reveal(name);
    chooseNode(name);
}

void PageNavigator::showBelief(const QString& node, const QString& observer) {
    showPage(ViewRail::Beliefs);
    m_parts.pages->beliefs().selectCell(node, observer);
}

void PageNavigator::writeTo(const QString& node) {
    showPage(ViewRail::Messages);
    m_parts.pages->messages().composer().setTarget(node);
    m_parts.pages->messages().composer().focusPayload();
}

void PageNavigator::showHeadline() {
    using Place = diagnosis::Headline::Place;
    const ClusterHeadline& headline = m_bridge.findings().headline();
    const QStringList nodes = headline.nodes();
    const QString first = nodes.value(0);
    switch (headline.place()) {
        case Place::Beliefs:
            showPage(ViewRail::Beliefs);
            if (!first.isEmpty()) {
                m_parts.pages->beliefs().selectNode(first);
            }
            return;
        case Place::Links:
            showPage(ViewRail::Links);
            if (nodes.size() > 1) {
                m_parts.pages->links().selectPair(first, nodes[1]);
            }
            return;
        case Place::Findings:
            showPage(ViewRail::Findings);
            m_parts.pages->findings().select(0);
            return;
        case Place::Nodes:
            break;
    }
    showPage(ViewRail::Nodes);
    if (!first.isEmpty()) {
        chooseNode(first);
    }
}

void PageNavigator::showFinding(const QString& key) {
    const FindingsModel& findings = m_bridge.findings();
    const QModelIndexList found = findings.match(findings.index(0, 0), FindingsModel::KeyRole, key,
                                                 /*hits=*/1, Qt::MatchExactly);
    if (found.isEmpty()) {
        return showHeadline();
    }
    showPage(ViewRail::Findings);
    m_parts.pages->findings().select(found.first().row());
}

void PageNavigator::step(int rows) {
    const NodeTableModel& nodes = m_bridge.nodes();
    const int row = nodes.rowOf(m_node) + rows;
    if (row >= 0 && row < nodes.rowCount()) {
        chooseNode(nodes.index(row, 0).data(NodeTableModel::NodeNameRole).toString());
    }
}

void PageNavigator::focusFilter() {
    switch (m_parts.pages->view()) {
        case ViewRail::Events:
            return m_parts.pages->events().focusFilter();
        case ViewRail::Messages:
            return m_parts.pages->messages().focusFilter();
        default:
            return m_parts.pages->nodes().focusFilter();
    }
}

}  // namespace swimscope::gui

#include "moc_page_navigator.cpp"
