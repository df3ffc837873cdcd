#include "gui/app/controllers/page_navigator.h"

#include <QTabBar>
#include <QToolButton>

#include "gui/app/window/main_tool_bar.h"
#include "gui/app/window/window_layout.h"
#include "gui/app/window/window_menus.h"
#include "gui/app/window/window_widgets.h"
#include "gui/bridge/session_bridge.h"
#include "gui/pages/cluster/cluster_page.h"
#include "gui/pages/compare/compare_page.h"
#include "gui/pages/connect/no_response_view.h"
#include "gui/pages/console/console_pane.h"
#include "gui/pages/findings/overview_view.h"
#include "gui/pages/frame/headline_bar.h"
#include "gui/pages/frame/session_pages.h"
#include "gui/pages/inspector/inspector.h"
#include "gui/pages/nodes/nodes_pane.h"
#include "gui/pages/packets/packets_page.h"
#include "gui/pages/timeline/timeline_page.h"
#include "gui/widgets/disabled_reason.h"

namespace swimscope::gui {
namespace {

bool hasPageData(const SessionStatus& status, Tab tab) {
    switch (tab) {
        case Tab::Timeline:
            return status.capabilities().hasHistory;
        case Tab::Compare:
            return status.capabilities().hasDiagnosis;
        case Tab::Packets:
            return status.capabilities().packets != events::Capabilities::Packets::None;
        default:
            return true;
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

/// The window has a visible control for each of these actions, so they are not in the menu bar.
void PageNavigator::addActions(WindowMenus& menus) {
    const auto noPages = [this] { return m_layout.noPagesReason(); };
    const auto addTab = [&](Tab tab, const QString& text) {
        const int index = static_cast<int>(tab);
        menus.createAction(
            {"actionView" + QByteArray::number(index), text,
             "Ctrl+" + QByteArray::number(index + 1)},
            [this, tab] { showTab(tab); },
            [this, tab, noPages] {
                const SessionStatus& status = m_bridge.status();
                return firstReason(
                    {noPages(), reasonIf(!hasPageData(status, tab), status.commandBlockReason())});
            });
    };
    addTab(Tab::Cluster, tr("Cluster"));
    addTab(Tab::Timeline, tr("Timeline"));
    addTab(Tab::Compare, tr("Compare"));
    addTab(Tab::Packets, tr("Packets"));

    const auto addPane = [&](ClusterPane pane, const WindowMenus::Label& label) {
        const auto choose = [this, pane] {
            m_widgets.pages->cluster().choosePane(pane);
            showPane(pane);
        };
        menus.createAction(label, choose, noPages);
    };
    addPane(ClusterPane::Nodes, {"actionShowNodes", tr("Node table"), "Ctrl+T"});
    addPane(ClusterPane::Map, {"actionShowMap", tr("Node map"), "Ctrl+Shift+T"});
    addPane(ClusterPane::Console, {"actionShowMessages", tr("Console"), "Ctrl+M"});
    Inspector& inspector = m_widgets.pages->inspector();
    QAction* toggle = menus.createAction(
        {"actionInspector", tr("Inspector"), "F9", "details"},
        [&inspector] { inspector.setOpen(!inspector.isOpen()); },
        [&inspector, noPages] {
            return firstReason(
                {noPages(), reasonIf(!inspector.isAvailable(), tr("This page has no inspector"))});
        },
        [&inspector] { return inspector.isOpen(); });
    bindButton(*m_widgets.toolBar->inspectorButton, *toggle);
    connect(&inspector, &Inspector::layoutChanged, &menus, &WindowMenus::refresh);

    menus.createAction(
        {"actionFind", tr("Find"), "Ctrl+F"},
        [this] { m_widgets.pages->currentPage().focusFilter(); },
        [this, noPages] {
            const bool hasFilter = m_widgets.pages->currentPage().hasFilter() &&
                                   m_widgets.pages->noResponse().isHidden();
            return firstReason({noPages(), reasonIf(!hasFilter, tr("This page has no filter"))});
        });
    menus.createAction(
        {"actionNextNode", tr("Next node"), "Ctrl+Down"}, [this] { moveSelection(1); }, noPages);
    menus.createAction(
        {"actionPreviousNode", tr("Previous node"), "Ctrl+Up"}, [this] { moveSelection(-1); },
        noPages);
    connect(this, &PageNavigator::pageShown, &menus, &WindowMenus::refresh);
}

void PageNavigator::connectPages() {
    SessionPages& pages = *m_widgets.pages;
    connect(m_widgets.toolBar->tabs, &QTabBar::currentChanged, this, [this](int index) {
        // The arrow keys continue to move between the tabs.
        const bool hadFocus = m_widgets.toolBar->tabs->hasFocus();
        showTab(static_cast<Tab>(index));
        if (hadFocus) {
            m_widgets.toolBar->tabs->setFocus();
        }
    });
    // Projector mode hides the tabs.
    auto* back = new QAction(tr("Show cluster"), this);
    back->setObjectName(QStringLiteral("projectorShowCluster"));
    back->setVisible(false);
    m_widgets.bannerBar->insertAction(m_widgets.bannerBar->actions().last(), back);
    const auto updateBack = [this, back, &pages] {
        back->setVisible(m_layout.isProjectorMode() && pages.currentTab() != Tab::Cluster);
    };
    connect(back, &QAction::triggered, this, [this] { showTab(Tab::Cluster); });
    connect(this, &PageNavigator::pageShown, back, updateBack);
    connect(&m_layout, &WindowLayout::sessionVisibilityChanged, back, updateBack);
    connect(m_widgets.headline, &HeadlineBar::clicked, this, &PageNavigator::showHeadlinePage);
    connect(m_widgets.headline, &HeadlineBar::acknowledgeRequested, &m_bridge,
            &SessionBridge::setFindingAcknowledged);
    connect(&pages, &SessionPages::findingRequested, this, &PageNavigator::showFinding);
    connect(&pages, &SessionPages::incidentListRequested, this, [this] { showTab(Tab::Timeline); });
    connect(&pages.overview(), &OverviewView::messagesRequested, this,
            [this](const events::TrafficRow& row) {
                showTab(Tab::Cluster);
                m_widgets.pages->messages().showMessages(row);
            });
    connect(&pages.nodes(), &NodesPane::detailsRequested, this, &PageNavigator::showDetails);
    connect(&pages.nodes(), &NodesPane::memberViewRequested, this,
            &PageNavigator::showReportedState);
    connect(&pages.messages(), &ConsolePane::packetsRequested, this,
            [this](const events::MessageRecord& message) {
                showTab(Tab::Packets);
                m_widgets.pages->packets().showPacketsOf(message);
            });
    connect(&pages.compare(), &ComparePage::nodeRequested, this, &PageNavigator::showNode);
}

void PageNavigator::connectTimeline() {
    const TimelinePage* timeline = &m_widgets.pages->timeline();
    connect(timeline, &TimelinePage::nodeActivated, this, [this](const NodeName& name) {
        selectNode(name);
        showDetails();
    });
    connect(timeline, &TimelinePage::nodesRequested, this, [this](const NodeNames& names) {
        showTab(Tab::Cluster);
        m_widgets.pages->selectNodes(names);
    });
    connect(timeline, &TimelinePage::findingStartRequested, this,
            [this] { showTab(Tab::Cluster); });
    connect(timeline, &TimelinePage::acknowledgeRequested, &m_bridge,
            &SessionBridge::setFindingAcknowledged);
}

void PageNavigator::connectSession() {
    connect(&m_bridge, &SessionBridge::started, this, [this] {
        for (const Tab tab : kTabs) {
            m_widgets.toolBar->setTabVisible(static_cast<int>(tab),
                                             hasPageData(m_bridge.status(), tab));
        }
        m_widgets.pages->messages().setCapabilities(m_bridge.status().capabilities());
        m_widgets.pages->compare().setCapabilities(m_bridge.status().capabilities());
    });
}

std::optional<NodeName> PageNavigator::selectedNode() const {
    return m_widgets.pages->nodes().selectedNode();
}

void PageNavigator::showTab(Tab tab) {
    if (!hasPageData(m_bridge.status(), tab)) {
        tab = Tab::Cluster;
    }
    m_widgets.pages->inspector().closeOverlay();
    m_widgets.pages->setCurrentTab(tab);
    const QSignalBlocker blocker(m_widgets.toolBar->tabs);
    m_widgets.toolBar->tabs->setCurrentIndex(static_cast<int>(tab));
    // The signal can replace the explanation of a missing response with the page.
    Q_EMIT pageShown();
    m_widgets.pages->focusMainView();
}

void PageNavigator::showPane(ClusterPane pane) {
    showTab(Tab::Cluster);
    m_widgets.pages->cluster().showPane(pane);
    if (!m_widgets.pages->noResponse().isHidden()) {
        m_widgets.pages->focusMainView();
    }
}

void PageNavigator::selectNode(const std::optional<NodeName>& name) {
    m_widgets.pages->selectNode(name);
}

void PageNavigator::showDetails() {
    if (!m_widgets.pages->inspector().isAvailable()) {
        showTab(Tab::Cluster);
    }
    m_widgets.pages->inspector().open();
}

void PageNavigator::showNode(const NodeName& name) {
    showTab(Tab::Cluster);
    m_widgets.pages->nodes().revealNode(name);
    selectNode(name);
}

void PageNavigator::showReportedState(const NodeName& nodeName,
                                      const std::optional<NodeName>& observer) {
    showTab(Tab::Compare);
    m_widgets.pages->compare().selectCell(nodeName, observer);
}

void PageNavigator::composeMessage(const NodeName& nodeName) {
    showPane(ClusterPane::Console);
    m_widgets.pages->messages().addressDraftTo(nodeName);
}

void PageNavigator::showHeadlinePage() {
    using TargetPage = diagnosis::Headline::Page;
    const ClusterHeadline& headline = m_bridge.findings().headline();
    SessionPages& pages = *m_widgets.pages;
    const TargetPage target = headline.targetPage();
    if (target == TargetPage::MemberViews || target == TargetPage::Connectivity) {
        pages.compare().setView(target == TargetPage::Connectivity ? ComparePage::View::Links
                                                                   : ComparePage::View::States);
        showTab(Tab::Compare);
    }
    const std::optional<std::string> id = headline.acknowledgment().findingId;
    if (!id || !pages.timeline().selectFinding(QString::fromStdString(*id))) {
        pages.clearSelection();
    }
    showDetails();
}

void PageNavigator::showFinding(const QString& id) {
    if (m_widgets.pages->timeline().selectFinding(id)) {
        showDetails();
    } else {
        showHeadlinePage();
    }
}

void PageNavigator::moveSelection(int rows) {
    const NodeTableModel& nodes = m_bridge.nodes();
    const int row = nodes.findRow(selectedNode()) + rows;
    if (row >= 0 && row < nodes.rowCount()) {
        selectNode(nodes.index(row, 0).data(NodeTableModel::NodeNameRole).value<NodeName>());
    }
}

}  // namespace swimscope::gui

#include "moc_page_navigator.cpp"
