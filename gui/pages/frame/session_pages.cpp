#include "gui/pages/frame/session_pages.h"

#include <QListView>
#include <QStackedWidget>
#include <QTableView>

#include "gui/models/logs/console_model.h"
#include "gui/models/nodes/node_table_model.h"
#include "gui/models/status/session_status.h"
#include "gui/pages/cluster/cluster_page.h"
#include "gui/pages/cluster/cluster_summary_line.h"
#include "gui/pages/connectivity/connectivity_matrix.h"
#include "gui/pages/connectivity/connectivity_page.h"
#include "gui/pages/console/console_pane.h"
#include "gui/pages/findings/findings_page.h"
#include "gui/pages/frame/side_bar.h"
#include "gui/pages/map/cluster_map.h"
#include "gui/pages/member_views/member_views_matrix.h"
#include "gui/pages/member_views/member_views_page.h"
#include "gui/pages/nodes/node_table_view.h"
#include "gui/pages/nodes/nodes_pane.h"
#include "gui/pages/nodes/selection_summary.h"
#include "gui/pages/packets/packets_page.h"
#include "gui/pages/row_menu.h"
#include "gui/pages/state/state_page.h"
#include "gui/pages/timeline/timeline_page.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kMinPageHeight = 250;

}  // namespace

SessionPages::SessionPages(const PageModels& models, QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("sessionPages"));
    m_stack = makeWidget<QStackedWidget>(this, QStringLiteral("viewStack"));
    m_stack->setAccessibleName(tr("Pages"));
    m_stack->setMinimumHeight(kMinPageHeight);
    m_cluster = new ClusterPage(models.nodes, models.console, m_stack);
    m_memberViews = new MemberViewsPage(models.memberViews, m_stack);
    m_connectivity = new ConnectivityPage(models.connectivity, m_stack);
    m_state = new StatePage(models.findings, models.status.clock(), m_stack);
    m_findings = new FindingsPage(models.findings, m_stack);
    m_packets = new PacketsPage(models.packets, m_stack);
    auto* map = new ClusterMap(models, nodes(), m_cluster);
    m_cluster->setMap(map, map->controls());
    connect(&messages(), &ConsolePane::messageSelected, map, &ClusterMap::markRecipients);
    m_rowMenu = new RowMenu(this);
    m_rowMenu->attach(*map, nodes());
    m_rowMenu->attach(nodes().table(), nodes());
    m_rowMenu->attach(m_memberViews->matrix(), *m_memberViews);
    m_rowMenu->attach(m_connectivity->matrix(), *m_connectivity);
    m_rowMenu->attach(m_state->table(), *m_state);
    m_rowMenu->attach(m_findings->list(), *m_findings);
    m_rowMenu->attach(messages().table(), messages());
    m_rowMenu->attach(m_packets->table(), *m_packets);
    m_selectionSummary = new SelectionSummary(models.nodes, this);
    m_cluster->setStatistics(new ClusterSummaryLine(models.nodes, models.findings, m_cluster));
    m_stack->addWidget(m_cluster);
    m_stack->addWidget(new TimelinePage(models.history, m_stack));
    m_stack->addWidget(m_findings);
    m_stack->addWidget(m_memberViews);
    m_stack->addWidget(m_connectivity);
    m_stack->addWidget(m_state);
    m_stack->addWidget(m_packets);
    makeColumnLayout(this, {{m_stack, 1}});
    m_cluster->setSelectionSummary(m_selectionSummary);
}

NodesPane& SessionPages::nodes() {
    return m_cluster->nodes();
}

ConsolePane& SessionPages::messages() {
    return m_cluster->messages();
}

TimelinePage& SessionPages::timeline() {
    return *static_cast<TimelinePage*>(m_stack->widget(SideBar::Timeline));
}

void SessionPages::addTimeBar(QWidget* bar) {
    layout()->addWidget(bar);
    setTabOrderFromLayout(*this);
}

void SessionPages::setCurrentIndex(int view) {
    if (view == currentIndex()) {
        return;
    }
    // QStackedWidget would focus the first widget of the page, and thereby change its current pane.
    if (m_stack->isAncestorOf(window()->focusWidget())) {
        setFocus();
    }
    m_stack->setCurrentIndex(view);
    setTabOrderFromLayout(*this);
}

int SessionPages::currentIndex() const {
    return m_stack->currentIndex();
}

Page& SessionPages::currentPage() const {
    return *static_cast<Page*>(m_stack->currentWidget());
}

TablePage* SessionPages::currentTablePage() const {
    if (currentIndex() == SideBar::Cluster) {
        return &m_cluster->currentTable();
    }
    return dynamic_cast<TablePage*>(m_stack->currentWidget());
}

}  // namespace swimscope::gui

#include "moc_session_pages.cpp"
