#include "gui/pages/frame/session_pages.h"

#include <QLineEdit>
#include <QListView>
#include <QMenu>
#include <QSplitter>
#include <QStackedWidget>
#include <QTableView>

#include "gui/models/logs/console_model.h"
#include "gui/models/nodes/node_table_model.h"
#include "gui/models/payload/decoding_model.h"
#include "gui/models/status/session_status.h"
#include "gui/pages/cluster/cluster_page.h"
#include "gui/pages/compare/compare_page.h"
#include "gui/pages/compare/state_page.h"
#include "gui/pages/connect/no_response_view.h"
#include "gui/pages/console/console_pane.h"
#include "gui/pages/console/message_inspector.h"
#include "gui/pages/findings/finding_card.h"
#include "gui/pages/findings/overview_view.h"
#include "gui/pages/inspector/inspector.h"
#include "gui/pages/map/cluster_map.h"
#include "gui/pages/nodes/node_details_view.h"
#include "gui/pages/nodes/node_table_view.h"
#include "gui/pages/nodes/nodes_pane.h"
#include "gui/pages/packets/packets_page.h"
#include "gui/pages/row_menu.h"
#include "gui/pages/timeline/timeline_page.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/tables/filter_bar.h"
#include "gui/widgets/tables/matrix_view.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr QSize kMinPageSize(720, 300);

}  // namespace

SessionPages::SessionPages(const PageModels& models, QWidget* parent)
    : QWidget(parent), m_nodeModel(models.nodes) {
    setObjectName(QStringLiteral("sessionPages"));
    QSplitter* splitter = makeSplitter(this, QStringLiteral("inspectorSplitter"), Qt::Horizontal);
    splitter->setMinimumSize(kMinPageSize);
    m_noResponse = new NoResponseView(this);
    m_noResponse->hide();
    makeColumnLayout(this, {{splitter, 1}, {m_noResponse, 1}});
    m_stack = makeWidget<QStackedWidget>(splitter, QStringLiteral("viewStack"));
    m_stack->setAccessibleName(tr("Pages"));
    m_stack->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);

    m_cluster = new ClusterPage(models, m_stack);
    m_timeline = new TimelinePage(models.history, models.findings, m_stack);
    m_compare = new ComparePage(models.memberViews, models.connectivity, models.findings,
                                models.status.clock(), m_stack);
    m_packets = new PacketsPage(models.packets, m_stack);
    m_stack->addWidget(m_cluster);
    m_stack->addWidget(m_timeline);
    m_stack->addWidget(m_compare);
    m_stack->addWidget(m_packets);

    m_overview = new OverviewView(models.findings, models.status, this);
    m_inspector = new Inspector(*m_overview, *splitter);
    m_inspector->keepAbove(messages().composer());
    m_inspector->addView(nodes().details());
    m_inspector->addView(messages().inspector());
    m_inspector->addView(m_timeline->details());
    m_inspector->addView(m_compare->details());
    connect(m_compare, &ComparePage::viewChanged, this, &SessionPages::updateInspector);

    m_rowMenu = new RowMenu(this);
    m_rowMenu->attach(m_cluster->map(), nodes());
    m_rowMenu->attach(nodes().table(), nodes());
    m_rowMenu->attach(messages().table(), messages());
    m_rowMenu->attach(m_timeline->list(), *m_timeline);
    m_rowMenu->attach(m_compare->matrix(), *m_compare);
    m_rowMenu->attach(m_compare->state().table(), m_compare->state());
    m_rowMenu->attach(m_packets->table(), *m_packets);

    connect(m_rowMenu, &RowMenu::aboutToShow, this, &SessionPages::rowMenuAboutToShow);
    connect(m_overview, &OverviewView::findingRequested, this, &SessionPages::findingRequested);
    connect(m_overview, &OverviewView::listRequested, this, &SessionPages::incidentListRequested);
    connectSelection();

    DecodingModel& decoding = models.decoding;
    nodes().setDecoding(decoding);
    messages().setDecoding(decoding);
    m_compare->state().setDecoding(decoding);
    connect(&decoding, &DecodingModel::schemaChanged, m_overview,
            [this, &decoding] { m_overview->setSchema(decoding.schema()); });
}

void SessionPages::connectSelection() {
    connect(&nodes(), &NodesPane::nodeSelected, this, &SessionPages::selectNode);
    connect(&messages(), &ConsolePane::nodeSelected, this, &SessionPages::selectNode);
    connect(m_timeline, &TimelinePage::nodeSelected, this, &SessionPages::selectNode);
    connect(&messages(), &ConsolePane::findingSelected, m_timeline, &TimelinePage::selectFinding);
    connect(&nodes(), &NodesPane::nodeDismissed, this, [this] {
        selectNode(std::nullopt);
        m_timeline->clearNodeSelection();
    });
    // The selected node's row returns after a filter, a reconnection or a jump in the history has
    // removed it.
    connect(&m_nodeModel, &NodeTableModel::layoutChanged, &nodes(), &NodesPane::restoreSelection);
    connect(&m_nodeModel, &NodeTableModel::countsChanged, &nodes(), &NodesPane::restoreSelection);
}

void SessionPages::selectNode(const std::optional<NodeName>& name) {
    messages().composer().suggestRecipient(name);
    nodes().selectNode(name);
    Q_EMIT selectedNodeChanged();
}

void SessionPages::selectNodes(const NodeNames& names) {
    if (names.isEmpty()) {
        return;
    }
    for (const NodeName& name : names) {
        nodes().revealNode(name);
    }
    NodeNames listed = names;
    listed.removeIf([this](const NodeName& name) { return m_nodeModel.findRow(name) < 0; });
    selectNode(listed.value(0, names.first()));
    nodes().selectRows(listed);
}

void SessionPages::clearSelection() {
    m_inspector->reset();
    messages().table().clearSelection();
}

bool SessionPages::isInspectingOverview() const {
    return &m_inspector->currentView() == m_overview;
}

bool SessionPages::isInspectingMessage() const {
    return &m_inspector->currentView() == &m_cluster->messages().inspector();
}

NodesPane& SessionPages::nodes() {
    return m_cluster->nodes();
}

ConsolePane& SessionPages::messages() {
    return m_cluster->messages();
}

void SessionPages::updateInspector() {
    const bool showsState =
        currentTab() == Tab::Compare && m_compare->view() == ComparePage::View::ApplicationState;
    m_inspector->setAvailable(!showsState && currentTab() != Tab::Packets &&
                              m_noResponse->isHidden());
}

void SessionPages::setNoResponseVisible(bool visible) {
    if (visible != m_noResponse->isHidden()) {
        return;
    }
    // Qt would pass the focus on as for the Tab key, which can select a row.
    const bool hadFocus = isAncestorOf(window()->focusWidget());
    if (hadFocus) {
        setFocus();
    }
    QWidget* pages = m_stack->parentWidget();
    (visible ? pages : m_noResponse)->hide();
    (visible ? m_noResponse : pages)->show();
    updateInspector();
    if (hadFocus) {
        focusMainView();
    }
}

void SessionPages::focusMainView() {
    if (m_noResponse->isHidden()) {
        currentPage().focusMainView();
    } else {
        m_noResponse->focusEditor();
    }
}

void SessionPages::resetViews() {
    m_inspector->reset();
    for (FilterBar* filter : findChildren<FilterBar*>()) {
        filter->setText({});
    }
    m_cluster->resetView();
    m_timeline->resetView();
    m_compare->resetView();
}

void SessionPages::addTimeBar(QWidget* bar) {
    layout()->addWidget(bar);
    setTabOrderFromLayout(*this);
}

void SessionPages::setCurrentTab(Tab tab) {
    if (tab == currentTab()) {
        return;
    }
    // QStackedWidget would focus the first widget of the page, and thereby change its current pane.
    if (m_stack->isAncestorOf(window()->focusWidget())) {
        setFocus();
    }
    m_stack->setCurrentIndex(static_cast<int>(tab));
    updateInspector();
    // Only the Cluster page lists messages. On another page, one would hide the active incidents.
    if (tab != Tab::Cluster && m_inspector->isAvailable() && isInspectingMessage()) {
        m_inspector->reset();
    }
    setTabOrderFromLayout(*this);
}

Tab SessionPages::currentTab() const {
    return static_cast<Tab>(m_stack->currentIndex());
}

Page& SessionPages::currentPage() const {
    return *static_cast<Page*>(m_stack->currentWidget());
}

TablePage& SessionPages::currentTablePage() const {
    if (currentTab() == Tab::Cluster) {
        return m_cluster->currentTable();
    }
    return static_cast<TablePage&>(currentPage());
}

}  // namespace swimscope::gui

#include "moc_session_pages.cpp"
