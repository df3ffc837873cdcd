#include "gui/app/controllers/page_navigator.h"

#include <QItemSelection>
#include <utility>

#include "gui/app/window/window_layout.h"
#include "gui/app/window/window_menus.h"
#include "gui/app/window/window_widgets.h"
#include "gui/bridge/session_bridge.h"
#include "gui/pages/cluster/cluster_page.h"
#include "gui/pages/connectivity/connectivity_page.h"
#include "gui/pages/console/console_pane.h"
#include "gui/pages/console/message_composer.h"
#include "gui/pages/console/message_inspector.h"
#include "gui/pages/findings/findings_page.h"
#include "gui/pages/frame/headline_bar.h"
#include "gui/pages/frame/session_pages.h"
#include "gui/pages/frame/side_bar.h"
#include "gui/pages/member_views/member_views_page.h"
#include "gui/pages/nodes/node_details_view.h"
#include "gui/pages/nodes/node_table_view.h"
#include "gui/pages/nodes/nodes_pane.h"
#include "gui/pages/nodes/selection_summary.h"
#include "gui/pages/packets/packets_page.h"
#include "gui/pages/timeline/timeline_page.h"
#include "gui/pages/timeline/timeline_view.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

bool hasPageData(const SessionStatus& status, int page) {
    switch (page) {
        case SideBar::Cluster:
        case SideBar::Packets:
            return true;
        case SideBar::Timeline:
            return status.capabilities().hasHistory;
        case SideBar::Connectivity:
            return status.capabilities().hasMeasurements;
        default:
            return status.capabilities().hasDiagnosis;
    }
}

}  // namespace

PageNavigator::PageNavigator(SessionBridge& bridge, const WindowWidgets& parts, WindowMenus& menus,
                             WindowLayout& layout, QObject* parent)
    : QObject(parent), m_bridge(bridge), m_widgets(parts), m_layout(layout) {
    addActions(menus);
    connectPages();
    connectTimeline();
    connectSession();
}

void PageNavigator::addActions(WindowMenus& menus) {
    using Section = WindowMenus::Section;
    const auto noPages = [this] { return m_layout.noPagesReason(); };
    const auto addPage = [&](int page, const QString& text, const char* iconName) {
        menus.add(
            Section::Pages,
            {"actionView" + QByteArray::number(page), text, "Ctrl+" + QByteArray::number(page + 1),
             iconName},
            [this, page] { showPage(page); },
            [this, page, noPages] {
                const SessionStatus& status = m_bridge.status();
                return firstReason(
                    {noPages(), reasonIf(!hasPageData(status, page), status.commandBlockReason())});
            });
    };
    addPage(SideBar::Cluster, tr("Cluste&r"), "cluster");
    addPage(SideBar::Timeline, tr("&Timeline"), "timeline");
    addPage(SideBar::Findings, tr("Find&ings"), "findings");
    addPage(SideBar::MemberViews, tr("Member &views"), "member-views");
    addPage(SideBar::Connectivity, tr("Connectivit&y"), "connectivity");
    addPage(SideBar::State, tr("&Application state"), "state");
    addPage(SideBar::Packets, tr("Pac&kets"), "packets");
    menus.add(
        Section::Panes, {"actionShowNodes", tr("&Nodes"), "Ctrl+T", "nodes"},
        [this] { showNodeTable(); }, noPages);
    menus.add(
        Section::Panes, {"actionDetails", tr("Node &details"), "F9", "details"},
        [this] {
            if (m_widgets.details->isVisible()) {
                m_widgets.pages->nodes().setShowingDetails(false);
            } else {
                showDetails();
            }
        },
        noPages);
    menus.add(
        Section::Panes, {"actionShowMessages", tr("&Console"), "Ctrl+M", "console"},
        [this] { showPane(ClusterPane::Console); }, noPages);
    const auto filterBar = [this] { return m_widgets.pages->currentPage().traits().filterBar; };
    menus.add(
        Section::Find, {"actionFind", tr("&Find"), "Ctrl+F", "search"},
        [this] { m_widgets.pages->currentPage().focusFilter(); },
        [noPages, filterBar] {
            return firstReason(
                {noPages(), reasonIf(filterBar() == nullptr, tr("This page has no filter"))});
        });
    menus.add(
        Section::Selection, {"actionNextNode", tr("Ne&xt node"), "Ctrl+Down"},
        [this] { moveSelection(1); }, noPages);
    menus.add(
        Section::Selection, {"actionPreviousNode", tr("&Previous node"), "Ctrl+Up"},
        [this] { moveSelection(-1); }, noPages);
    connect(this, &PageNavigator::pageShown, &menus, &WindowMenus::refresh);
}

void PageNavigator::connectPages() {
    SessionPages& pages = *m_widgets.pages;
    connect(m_widgets.sideBar, &SideBar::viewSelected, this, &PageNavigator::showPage);
    connect(&pages.nodes().table(), &NodeTableView::nodeSelected, this, &PageNavigator::selectNode);
    connect(&pages.messages(), &ConsolePane::nodeActivated, this, &PageNavigator::selectNode);
    connect(&pages.messages(), &ConsolePane::findingsRequested, this,
            [this] { showPage(SideBar::Findings); });
    connect(&pages.messages().inspector(), &MessageInspector::packetsRequested, this,
            [this](const events::MessageRecord& message) {
                showPage(SideBar::Packets);
                m_widgets.pages->packets().showPacketsOf(message);
            });
    connect(&pages.memberViews(), &MemberViewsPage::nodeRequested, this, &PageNavigator::showNode);
    connect(&pages.findings(), &FindingsPage::nodesRequested, this,
            &PageNavigator::showAffectedNodes);
    connect(&pages.findings(), &FindingsPage::acknowledgeRequested, &m_bridge,
            &SessionBridge::setFindingAcknowledged);
    connect(m_widgets.headline, &HeadlineBar::acknowledgeRequested, &m_bridge,
            &SessionBridge::setFindingAcknowledged);
    connect(&pages.selectionSummary(), &SelectionSummary::detailsRequested, this,
            &PageNavigator::showDetails);
    connect(&pages.nodes().table(), &NodeTableView::detailsRequested, this,
            &PageNavigator::showDetails);
    connect(m_widgets.details, &NodeDetailsView::stepRequested, this,
            &PageNavigator::moveSelection);
    connect(m_widgets.details, &NodeDetailsView::memberViewRequested, this,
            &PageNavigator::showReportedState);
    connect(m_widgets.headline, &HeadlineBar::clicked, this, &PageNavigator::showHeadlinePage);
}

void PageNavigator::connectTimeline() {
    const TimelineView* timeline = &m_widgets.pages->timeline().timeline();
    connect(timeline, &TimelineView::nodeSelected, this, &PageNavigator::selectNode);
    connect(timeline, &TimelineView::nodeActivated, this, &PageNavigator::showNode);
    connect(timeline, &TimelineView::findingActivated, this,
            [this](const QString& id, base::WallTime end) {
                // A replay lists a finding only after its start.
                if (m_bridge.history().cursor() && m_bridge.findings().findRow(id) < 0) {
                    m_bridge.history().seek(end);
                }
                showFinding(id);
            });
}

void PageNavigator::connectSession() {
    connect(&m_bridge, &SessionBridge::started, this, [this] {
        for (int page = 0; page < SideBar::ViewCount; ++page) {
            m_widgets.sideBar->setViewVisible(page, hasPageData(m_bridge.status(), page));
        }
        m_widgets.pages->cluster().setCapabilities(m_bridge.status().capabilities());
    });
    NodeTableModel& nodes = m_bridge.nodes();
    // The selected node's row returns after a filter, a reconnection or a jump in the history has
    // removed it.
    const auto restoreSelection = [this] {
        if (NodeTableView& table = m_widgets.pages->nodes().table();
            !table.currentIndex().isValid()) {
            table.selectNode(m_node);
        }
    };
    connect(&nodes, &NodeTableModel::layoutChanged, this, restoreSelection);
    connect(&nodes, &NodeTableModel::countsChanged, this, restoreSelection);
}

void PageNavigator::showPage(int page) {
    if (!hasPageData(m_bridge.status(), page)) {
        page = SideBar::Cluster;
    }
    m_widgets.pages->setCurrentIndex(page);
    m_widgets.sideBar->setView(page);
    m_widgets.pages->currentPage().focusMainView();
    Q_EMIT pageShown();
}

void PageNavigator::showPane(ClusterPane pane) {
    showPage(SideBar::Cluster);
    m_widgets.pages->cluster().showPane(pane);
}

void PageNavigator::selectNode(const std::optional<NodeName>& name) {
    m_node = name;
    m_widgets.pages->nodes().table().selectNode(name);
    m_widgets.details->setNode(name);
    m_widgets.pages->selectionSummary().setNode(name);
    if (!name) {
        m_widgets.pages->nodes().setShowingDetails(false);
    }
    Q_EMIT nodeSelected();
}

void PageNavigator::showDetails() {
    m_widgets.pages->nodes().setShowingDetails(true);
    // Otherwise the focus stays, so that the arrow keys continue to move on the map.
    if (!m_widgets.details->isVisible()) {
        showPane(ClusterPane::Nodes);
    }
}

void PageNavigator::showNodeTable() {
    m_widgets.pages->nodes().setShowingDetails(false);
    showPane(ClusterPane::Nodes);
}

void PageNavigator::showNode(const NodeName& name) {
    showNodeTable();
    m_widgets.pages->nodes().revealNode(name);
    selectNode(name);
}

void PageNavigator::showReportedState(const NodeName& nodeName,
                                      const std::optional<NodeName>& observer) {
    showPage(SideBar::MemberViews);
    m_widgets.pages->memberViews().selectCell(nodeName, observer);
}

void PageNavigator::composeMessage(const NodeName& nodeName) {
    showPane(ClusterPane::Console);
    m_widgets.pages->messages().composer().setTarget(nodeName);
}

void PageNavigator::showHeadlinePage() {
    using TargetPage = diagnosis::Headline::Page;
    const ClusterHeadline& headline = m_bridge.findings().headline();
    const NodeNames nodes = headline.affectedNodes();
    const std::optional<NodeName> first = firstNode(nodes);
    switch (headline.targetPage()) {
        case TargetPage::MemberViews:
            showPage(SideBar::MemberViews);
            if (first) {
                m_widgets.pages->memberViews().selectNode(*first);
            }
            return;
        case TargetPage::Connectivity:
            showPage(SideBar::Connectivity);
            if (nodes.size() > 1) {
                m_widgets.pages->connectivity().selectPair(nodes[0], nodes[1]);
            }
            return;
        case TargetPage::Findings:
            showPage(SideBar::Findings);
            m_widgets.pages->findings().select(0);
            return;
        case TargetPage::Checks:
            showPage(SideBar::Findings);
            m_widgets.pages->findings().showChecks();
            return;
        case TargetPage::Nodes:
            break;
    }
    showAffectedNodes(nodes);
}

void PageNavigator::showAffectedNodes(const NodeNames& names) {
    showPage(SideBar::Cluster);
    m_widgets.pages->nodes().setShowingDetails(false);
    m_widgets.pages->cluster().showNodes();
    if (names.isEmpty()) {
        return;
    }
    NodesPane& pane = m_widgets.pages->nodes();
    for (const NodeName& name : names) {
        pane.revealNode(name);
    }
    const NodeTableModel& model = m_bridge.nodes();
    NodeNames listed = names;
    listed.removeIf([&model](const NodeName& name) { return model.findRow(name) < 0; });
    QItemSelection rows;
    for (const NodeName& name : std::as_const(listed)) {
        rows << QItemSelectionRange(model.index(model.findRow(name), 0));
    }
    selectNode(listed.value(0, names.first()));
    pane.table().selectionModel()->select(
        rows, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
}

void PageNavigator::showFinding(const QString& id) {
    const int row = m_bridge.findings().findRow(id);
    if (row < 0) {
        showHeadlinePage();
        return;
    }
    showPage(SideBar::Findings);
    m_widgets.pages->findings().select(row);
}

void PageNavigator::moveSelection(int rows) {
    const NodeTableModel& nodes = m_bridge.nodes();
    const int row = nodes.findRow(m_node) + rows;
    if (row >= 0 && row < nodes.rowCount()) {
        selectNode(nodes.index(row, 0).data(NodeTableModel::NodeNameRole).value<NodeName>());
    }
}

}  // namespace swimscope::gui

#include "moc_page_navigator.cpp"
