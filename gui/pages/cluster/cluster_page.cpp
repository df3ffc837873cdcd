#include "gui/pages/cluster/cluster_page.h"

#include <QLayout>
#include <QSplitter>
#include <QTableView>
#include <algorithm>

#include "gui/models/nodes/node_table_model.h"
#include "gui/models/status/session_status.h"
#include "gui/pages/cluster/state_counts.h"
#include "gui/pages/cluster/view_switch.h"
#include "gui/pages/console/console_pane.h"
#include "gui/pages/console/message_composer.h"
#include "gui/pages/frame/session_pages.h"
#include "gui/pages/map/cluster_map.h"
#include "gui/pages/nodes/node_details_view.h"
#include "gui/pages/nodes/node_table_view.h"
#include "gui/pages/nodes/nodes_pane.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/tables/cell_paint.h"
#include "gui/widgets/tables/filter_bar.h"
#include "gui/widgets/widget_events.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

/// The larger and the smaller share of a splitter. QSplitter uses such large sizes as weights.
constexpr int kMajorPaneWeight = 5900;
constexpr int kMinorPaneWeight = 4100;
/// A lowered Console has this number of rows, or a quarter of the page if that is more.
constexpr int kLoweredConsoleRows = 4;
constexpr int kSpareTableRows = 2;
/// Number of Console rows that take precedence over the spare rows of the table.
constexpr int kPreferredConsoleRows = 6;
constexpr QLatin1String kRowsDraggedKey("paneRowsDragged");
constexpr QLatin1String kNodeViewKey("nodeView");

ViewSwitch::View toSwitchView(ClusterPane pane) {
    return pane == ClusterPane::Map ? ViewSwitch::View::Map : ViewSwitch::View::Table;
}

}  // namespace

ClusterPage::ClusterPage(const PageModels& models, QWidget* parent)
    : Page(parent), m_nodeModel(models.nodes) {
    setObjectName(QStringLiteral("clusterView"));
    setAccessibleName(tr("Cluster"));
    m_rows = makeSplitter(this, QStringLiteral("paneRows"), Qt::Vertical);
    m_nodes = new NodesPane(models.nodes, m_rows);
    m_messages = new ConsolePane(models.console, m_rows);
    m_map = new ClusterMap(models, *m_nodes, &m_nodes->views());
    m_rows->setSizes({kMajorPaneWeight, kMinorPaneWeight});
    m_nodes->views().setSizes({kMajorPaneWeight, kMajorPaneWeight});
    makeColumnLayout(this, {m_rows});

    m_viewSwitch = new ViewSwitch(this);
    connect(m_viewSwitch, &ViewSwitch::changed, this, &ClusterPage::updateViews);
    FilterBar& bar = *m_nodes->traits().filterBar;
    bar.addLeadingWidget(m_viewSwitch);
    bar.addLeadingWidget(new StateCounts(models.nodes, &bar));
    bar.addTrailingWidget(m_map->controls());

    m_nodes->details().setHistory(models.history);
    m_messages->composer().setNodeMatcher(
        [this, &clock = models.status.clock()](const NodeFilter& filter, const NodeName& name) {
            const NodeRecord* record = m_nodeModel.record(name);
            return record != nullptr && filter.matches(*record, clock.now());
        });
    m_messages->composer().setStateLookup([this](const NodeName& name) {
        const NodeRecord* record = m_nodeModel.record(name);
        return record != nullptr ? record->state() : MemberState::Unknown;
    });
    m_messages->composer().setTagLookup(
        [this](const QString& key) { return m_nodeModel.store().hasTag(key); });
    connect(m_messages, &ConsolePane::messageSelected, m_map, &ClusterMap::markRecipients);
    connect(&Zoom::instance(), &Zoom::changed, this, &ClusterPage::balanceHeights);
    connect(&models.nodes, &NodeTableModel::countsChanged, this, [this] {
        if (!m_fittedNodeCount) {
            fitToNodes();
        }
    });
    connect(&models.status, &SessionStatus::changed, this, [this, &status = models.status] {
        const bool isAlone = status.connectionState().kind == events::ConnectionState::Kind::Alone;
        if (isAlone && !m_fittedNodeCount) {
            m_fittedNodeCount = 0;
        }
    });
    connect(&m_messages->composer(), &MessageComposer::editorOpened, this,
            &ClusterPage::fitToNodes);
    onWidgetEvents(m_messages->composer(), {QEvent::Resize}, [this] {
        // Queued, because the splitter may be in the middle of its layout.
        QMetaObject::invokeMethod(this, &ClusterPage::balanceHeights, Qt::QueuedConnection);
    });
    connect(m_rows, &QSplitter::splitterMoved, this, [this] { m_isSplitterDragged = true; });
    onWidgetEvents(*this, {QEvent::Show, QEvent::Resize}, [this] { balanceHeights(); });
    setTraits(m_nodes->traits());
    updateViews();
}

void ClusterPage::updateViews() {
    const bool showsMap = m_viewSwitch->showsMap();
    const bool showsTable = m_viewSwitch->showsTable();
    const bool hidesFocusedMap = m_map->hasFocus() && !showsMap;
    const bool hidesFocusedTable = m_nodes->table().hasFocus() && !showsTable;
    const bool losesFocus = hidesFocusedMap || hidesFocusedTable;
    if (losesFocus) {
        // Qt would pass the focus on as for the Tab key, which can select a row.
        setFocus();
    }
    m_nodes->setTableVisible(showsTable);
    m_map->setVisible(showsMap);
    m_map->controls()->setVisible(showsMap);
    m_messages->setCompact(m_isProjectorMode && showsMap);
    if (losesFocus) {
        focusMainView();
    }
    balanceHeights();
}

void ClusterPage::fitToNodes() {
    const int count = m_nodeModel.totalCount();
    // The local node is listed before any peer has responded.
    if (count > 1 || (count == 1 && !m_nodeModel.store().at(0).isLocal)) {
        m_fittedNodeCount = count;
    }
    balanceHeights();
}

void ClusterPage::balanceHeights() {
    if (!isVisible() || m_isSplitterDragged) {
        return;
    }
    const NodeTableView& table = m_nodes->table();
    const int total = height() - m_rows->handleWidth();
    const int rowHeight = scaled(kRowHeight);
    const int rowsHeight = m_fittedNodeCount.value_or(0) * rowHeight;
    int nodesHeight = total * kMajorPaneWeight / (kMajorPaneWeight + kMinorPaneWeight);
    if (2 * rowsHeight > height()) {
        const int lowered = std::max(m_messages->heightForRows(kLoweredConsoleRows), total / 4);
        nodesHeight = std::max(nodesHeight, total - lowered);
    } else if (m_map->isHidden() && rowsHeight > 0) {
        const int rowsTop = table.viewport()->mapTo(m_nodes, QPoint()).y();
        // The demo's captions are below the rows.
        const QLayout& column = *m_nodes->layout();
        const QLayoutItem& last = *column.itemAt(column.count() - 1);
        const int footer = last.widget()->isAncestorOf(&table) ? 0 : last.sizeHint().height();
        const int needed = rowsTop + rowsHeight + table.frameWidth() + footer;
        const int available = total - m_messages->heightForRows(kPreferredConsoleRows);
        const int fitted = std::clamp(available, needed, needed + kSpareTableRows * rowHeight);
        nodesHeight = std::min(nodesHeight, fitted);
    }
    m_rows->setSizes({nodesHeight, total - nodesHeight});
}

void ClusterPage::resetView() {
    m_messages->resetGroups();
    m_map->resetGroupTag();
    m_fittedNodeCount.reset();
}

void ClusterPage::setProjectorMode(bool isOn) {
    m_isProjectorMode = isOn;
    if (isOn) {
        m_messages->composer().hideOptions();
    }
    m_nodes->traits().filterBar->setFieldVisible(!isOn);
    updateViews();
}

bool ClusterPage::isPaneShown(ClusterPane pane) const {
    if (pane == ClusterPane::Console) {
        return true;
    }
    return pane == ClusterPane::Map ? m_viewSwitch->showsMap() : m_viewSwitch->showsTable();
}

void ClusterPage::showPane(ClusterPane pane) {
    if (pane == ClusterPane::Console) {
        m_messages->focusMainView();
        return;
    }
    m_viewSwitch->suggest(toSwitchView(pane));
    if (pane == ClusterPane::Map && isPaneShown(pane)) {
        m_map->setFocus();
    } else {
        focusMainView();
    }
}

void ClusterPage::choosePane(ClusterPane pane) {
    if (!isPaneShown(pane)) {
        m_viewSwitch->choose(toSwitchView(pane));
    }
    showPane(pane);
}

TablePage& ClusterPage::currentTable() const {
    if (m_messages->isAncestorOf(focusWidget())) {
        return *m_messages;
    }
    return *m_nodes;
}

void ClusterPage::focusMainView() {
    if (m_viewSwitch->showsTable()) {
        m_nodes->table().setFocus();
    } else {
        m_map->setFocus();
    }
}

void ClusterPage::focusFilter() {
    currentTable().focusFilter();
}

QVariantMap ClusterPage::saveLayout() const {
    QVariantMap state;
    for (const QSplitter* splitter : {m_rows, &m_nodes->views()}) {
        state[splitter->objectName()] = splitter->saveState();
    }
    state[kRowsDraggedKey] = m_isSplitterDragged;
    state[kNodeViewKey] = m_viewSwitch->saveChoice();
    return state;
}

void ClusterPage::restoreLayout(const QVariantMap& state) {
    for (QSplitter* splitter : {m_rows, &m_nodes->views()}) {
        splitter->restoreState(state.value(splitter->objectName()).toByteArray());
    }
    m_isSplitterDragged = state.value(kRowsDraggedKey).toBool();
    m_viewSwitch->restoreChoice(state.value(kNodeViewKey).toString());
}

}  // namespace swimscope::gui

#include "moc_cluster_page.cpp"
