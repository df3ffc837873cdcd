#include "gui/pages/nodes/nodes_pane.h"

#include <QHeaderView>
#include <QItemSelection>
#include <QLabel>
#include <QPushButton>
#include <QScrollBar>
#include <QSplitter>
#include <algorithm>
#include <vector>

#include "gui/models/common/text_format.h"
#include "gui/models/export/node_export.h"
#include "gui/models/filter/filter.h"
#include "gui/models/nodes/node_table_model.h"
#include "gui/models/payload/decoding_model.h"
#include "gui/pages/nodes/local_node_section.h"
#include "gui/pages/nodes/node_details_view.h"
#include "gui/pages/nodes/node_table_view.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/tables/filter_bar.h"
#include "gui/widgets/widget_events.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
NodesPane::NodesPane(NodeTableModel& model, QWidget* parent) : TablePage(parent), m_model(model) {
    setObjectName(QStringLiteral("nodesView"));
    m_filter = new FilterBar(this);
    m_filter->setPlaceholder(tr("Filter"));
    m_filter->setHelp(
        tr("Examples: state:disputed  name~web  tag.role:db  rtt>50  loss>=1  inc>3  flaps>2\n"
           "agree:partial or agree<100 matches nodes whose reported states differ (agreement in "
           "percent)\n"
           "suspectedby:web-1 matches nodes suspected or declared dead by web-1\n"
           "lastseen>10s matches nodes last seen more than 10 s ago (units: ms, s, m, h, d)\n"
           "Operators: space (AND), | (OR), ! (NOT), parentheses for grouping"));
    m_columns = makeButton(this, QStringLiteral("columnsButton"), "flat");
    m_columns->setText(tr("Columns"));
    m_filter->addTrailingWidget(m_columns);
    m_views = makeSplitter(this, QStringLiteral("nodeViews"), Qt::Horizontal);
    m_table = new NodeTableView(m_views);
    m_table->setNodeModel(&model);

    m_empty = makeWidget<QWidget>(m_table->viewport(), QStringLiteral("nodesEmpty"));
    m_emptyText = makeLabel(m_empty, QStringLiteral("nodesEmptyText"), FontRole::Body, "secondary");
    m_emptyText->setAccessibleName(tr("No rows to show"));
    m_clearFilter = makeButton(m_empty, QStringLiteral("clearFilterButton"));
    m_clearFilter->setText(tr("Clear filter"));
    m_clearFilter->setAccessibleName(tr("Clear filter"));
    makeRowLayout(m_empty, {m_emptyText, m_clearFilter, Stretch{}},
                  {.margins = {8, 12, 8, 12}, .spacing = 12});

    m_details = new NodeDetailsView(model, this);
    makeColumnLayout(this, {m_filter, {m_views, 1}});
    onWidgetEvents(*m_table->viewport(), {QEvent::Resize}, [this] {
        m_empty->resize(m_table->viewport()->width(), m_empty->sizeHint().height());
    });

    m_filter->setFields([this] { return NodeFilter::fields(m_model.filterVocabulary()); });
    connect(m_filter, &FilterBar::filterChanged, this,
            [this](const QString& text) { m_filter->setError(m_model.setFilter(text)); });
    connect(m_filter, &FilterBar::escapePressed, this,
            [this] { m_views->widget(m_table->isHidden() ? 1 : 0)->setFocus(); });
    connect(m_clearFilter, &QPushButton::clicked, this, [this] { m_filter->setText({}); });
    connect(m_columns, &QPushButton::clicked, this, [this] {
        m_table->showColumnMenu(m_columns->mapToGlobal(QPoint(0, m_columns->height())));
    });
    connect(m_table, &NodeTableView::columnsFitted, this, &NodesPane::labelColumnsButton);
    connect(&model, &NodeTableModel::countsChanged, this, &NodesPane::refresh);
    connect(&model, &QAbstractItemModel::layoutChanged, this, &NodesPane::refresh);
    forwardSignals();
    setAccessibleName(tr("Nodes"));
    refresh();
    setTraits({.mainView = m_table, .filterBar = m_filter});
}

void NodesPane::forwardSignals() {
    connect(m_table, &NodeTableView::nodeSelected, this, &NodesPane::nodeSelected);
    connect(m_table, &NodeTableView::detailsRequested, this, &NodesPane::detailsRequested);
    connect(m_details, &InspectorView::dismissed, this, &NodesPane::nodeDismissed);
    connect(m_details, &NodeDetailsView::memberViewRequested, this,
            &NodesPane::memberViewRequested);
    // These connections are queued, so that a receiver reads the finished layout.
    connect(m_table->verticalScrollBar(), &QScrollBar::valueChanged, this,
            &NodesPane::displayChanged, Qt::QueuedConnection);
    connect(&m_model, &NodeTableModel::layoutChanged, this, &NodesPane::displayChanged,
            Qt::QueuedConnection);
    connect(&m_details->localNode(), &LocalNodeSection::visibilityChanged, this,
            &NodesPane::displayChanged, Qt::QueuedConnection);
}

void NodesPane::setDecoding(DecodingModel& model) {
    m_details->setDecoding(model);
    connect(m_table, &NodeTableView::stateColumnRemoved, &model,
            [&model](const payload::FieldPath& path) {
                model.setColumnShown(payload::PayloadRole::State, path, /*isShown=*/false);
            });
}

void NodesPane::setTableVisible(bool visible) {
    m_table->setVisible(visible);
    m_columns->setVisible(visible);
}

void NodesPane::labelColumnsButton() {
    const QStringList dropped = m_table->droppedColumnTitles();
    if (dropped.isEmpty()) {
        m_columns->setText(tr("Columns"));
        m_columns->setToolTip({});
        return;
    }
    m_columns->setText(tr("Columns (+%1)").arg(dropped.size()));
    m_columns->setToolTip(
        TextFormat::toolTip(tr("Columns that do not fit: %1").arg(TextFormat::joinList(dropped))));
}

void NodesPane::setFilter(const QString& text) {
    m_filter->setText(text);
}

void NodesPane::revealNode(const NodeName& name) {
    if (m_model.findRow(name) < 0 && m_model.record(name) != nullptr) {
        setFilter({});
    }
}

void NodesPane::addTool(QWidget* tool) {
    m_filter->addTrailingWidget(tool);
}

std::optional<NodeName> NodesPane::selectedNode() const {
    return m_details->node();
}

void NodesPane::selectNode(const std::optional<NodeName>& name) {
    m_table->selectNode(name);
    m_details->setNode(name);
    if (name) {
        Q_EMIT m_details->itemSelected();
    } else {
        Q_EMIT m_details->itemCleared();
    }
}

void NodesPane::selectRows(const NodeNames& names) {
    QItemSelection rows;
    for (const NodeName& name : names) {
        rows << QItemSelectionRange(m_model.index(m_model.findRow(name), 0));
    }
    m_table->selectionModel()->select(
        rows, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
}

void NodesPane::restoreSelection() {
    if (!m_table->currentIndex().isValid()) {
        m_table->selectNode(selectedNode());
    }
}

NodeNames NodesPane::nodesInViewport() const {
    if (!m_table->isVisible()) {
        return {};
    }
    NodeNames names;
    const int bottom = m_table->viewport()->height();
    for (int row = std::max(m_table->rowAt(0), 0);
         row < m_model.rowCount() && m_table->rowViewportPosition(row) < bottom; ++row) {
        names << m_model.index(row, 0).data(NodeTableModel::NodeNameRole).value<NodeName>();
    }
    return names;
}

void NodesPane::setPeerActions(QAction& ping, QAction& message) {
    m_details->setActions(ping, message);
}

void NodesPane::setLocalNodeActions(const LocalNodeActions& actions) {
    m_details->localNode().setActions(actions);
}

bool NodesPane::isShowingDetails() const {
    return m_details->isVisible();
}

void NodesPane::showPingResult(const QString& text, bool failed) {
    m_details->showPingResult(text, failed);
}

bool NodesPane::isShowingLocalNode() const {
    return m_details->localNode().isVisible() && !window()->isMinimized();
}

void NodesPane::showLocalNodeSample(const events::LocalNodeSample& sample) {
    m_details->localNode().showSample(sample);
}

void NodesPane::clearLocalNodeSample(const QString& reason) {
    m_details->localNode().clearSample(reason);
}

void NodesPane::tick() {
    if (isShowingDetails()) {
        m_details->tick(m_model.referenceTime());
    }
}

QVariantMap NodesPane::columnStates() const {
    return m_table->columnStates();
}

void NodesPane::setColumnStates(const QVariantMap& states) {
    m_table->setColumnStates(states);
}

QStringList NodesPane::filterHistory() const {
    return m_filter->history();
}

void NodesPane::setFilterHistory(const QStringList& filters) {
    m_filter->setHistory(filters);
}

ExportTable NodesPane::exportRows(RowScope which) const {
    return exportNodes(m_model, rowIndexes(*m_table, which));
}

TablePage::RowContext NodesPane::rowContext() const {
    const NodeRecord* node = m_model.record(m_table->selectedNode());
    if (node == nullptr) {
        return {{}, QString()};
    }
    const QModelIndex cell = m_table->currentIndex();
    if (m_model.findStatePath(cell.column()) != nullptr) {
        return {{node->name()}, QString()};
    }
    if (cell.column() >= NodeTableModel::ColumnCount) {
        const QString key = m_model.tagColumns()[cell.column() - NodeTableModel::ColumnCount];
        return {{node->name()},
                makeFilterTerm(QStringLiteral("tag.") + key.toLower(), QStringLiteral(":"),
                               cell.data().toString())};
    }
    return {{node->name()}, makeCellFilterTerm(*node, cell.column(), m_model.referenceTime())};
}

NodeNames NodesPane::selectedNodes() const {
    NodeNames names;
    for (const int row : rowIndexes(*m_table, RowScope::Selected)) {
        names << m_model.index(row, 0).data(NodeTableModel::NodeNameRole).value<NodeName>();
    }
    return names;
}

QString NodesPane::selectedText() const {
    const QHeaderView& header = *m_table->horizontalHeader();
    std::vector<ExportField<int>> fields;
    for (int position = 0; position < header.count(); ++position) {
        const int column = header.logicalIndex(position);
        if (!header.isSectionHidden(column)) {
            fields.push_back(
                {m_model.headerData(column, Qt::Horizontal, Qt::DisplayRole).toString(),
                 [this, column](int row) { return m_model.index(row, column).data(); }});
        }
    }
    const QList<int> rows = rowIndexes(*m_table, RowScope::Selected);
    return toTsv(makeExportTable({}, fields, std::vector<int>(rows.begin(), rows.end())));
}

void NodesPane::refresh() {
    const int total = m_model.totalCount();
    const int visibleCount = m_model.rowCount();
    m_filter->setCountText(visibleCount == total
                               ? QString()
                               : tr("%1 of %n node(s)", nullptr, total).arg(visibleCount));
    const QString noNodes = !m_model.capabilities().hasMeasurements
                                ? tr("No nodes were found in the capture.")
                                : tr("No nodes yet. Waiting for a response from the cluster.");
    m_emptyText->setText(total == 0 ? noNodes
                                    : tr("0 of %n node(s) match the filter.", nullptr, total));
    m_clearFilter->setVisible(total > 0);
    m_empty->setVisible(visibleCount == 0);
}

}  // namespace swimscope::gui

#include "moc_nodes_pane.cpp"
