#include "gui/pages/nodes/node_table_view.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QMenu>
#include <QScopedValueRollback>

#include "gui/models/nodes/node_columns.h"
#include "gui/pages/nodes/node_delegate.h"
#include "gui/widgets/tables/column_fitter.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

/// The row order is unfrozen after the pointer has been idle this long.
constexpr std::chrono::seconds kUnfreezeDelay{4};
/// Interval of the highlight timer. A changed value stays highlighted for between one and two
/// intervals.
constexpr std::chrono::milliseconds kHighlightInterval{1500};
/// Limits of the menu of tag columns: the number of keys, and the width of a key in pixels.
constexpr int kMaxOfferedTags = 100;
constexpr int kMaxTagMenuWidth = 320;
/// Key of the tag columns in columnStates(). All column layouts share the tag columns.
constexpr QLatin1String kTagColumnsKey("tags");

}  // namespace

NodeTableView::NodeTableView(QWidget* parent) : QTableView(parent) {
    setUpTable(*this, QStringLiteral("nodeTable"));
    setItemDelegate(new NodeDelegate(this));
    setSelectionMode(QAbstractItemView::ExtendedSelection);
    m_unfreezeTimer.setSingleShot(true);
    m_unfreezeTimer.setInterval(kUnfreezeDelay);
    connect(&m_unfreezeTimer, &QTimer::timeout, this, [this] { setOrderFrozen(false); });
    m_highlightTimer.setInterval(kHighlightInterval);
    connect(&m_highlightTimer, &QTimer::timeout, this, [this] {
        m_model->fadeHighlights();
        if (!m_model->hasHighlights()) {
            m_highlightTimer.stop();
        }
    });
    setSortingEnabled(true);
    horizontalHeader()->setSectionsMovable(true);
    horizontalHeader()->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(horizontalHeader(), &QHeaderView::customContextMenuRequested, this,
            [this](const QPoint& pos) { showColumnMenu(horizontalHeader()->mapToGlobal(pos)); });
    connect(this, &QTableView::doubleClicked, this,
            [this] { Q_EMIT detailsRequested(selectedNode()); });
    setAccessibleName(tr("Cluster nodes"));
    setAccessibleDescription(tr("One row per node, unhealthy nodes first"));
}

void NodeTableView::setNodeModel(NodeTableModel* model) {
    m_model = model;
    // setSortingEnabled(true) sorts immediately, so set the sort indicator to the model's default
    // order (unhealthy nodes first) before calling it.
    setSortingEnabled(false);
    setModel(model);
    m_fitter = new ColumnFitter(*this, [](int column) {
        return column < NodeTableModel::ColumnCount && nodeColumn(column).isFreeText;
    });
    using enum NodeTableModel::Column;
    m_fitter->setLowPriorityColumn(Tags);
    m_fitter->setOptionalColumns({Incarnation, Flaps, LastSeen, TimeInState, Loss, Segment,
                                  SuspectedBy, Agreement, Pod, Address, Build, Datacenter});
    horizontalHeader()->setSortIndicator(NodeTableModel::StateColumn, Qt::AscendingOrder);
    setSortingEnabled(true);
    resetColumns();
    connect(model, &NodeTableModel::highlightsAdded, this, [this] {
        if (!m_highlightTimer.isActive()) {
            m_highlightTimer.start();
        }
    });
    connect(model, &NodeTableModel::countsChanged, this, &NodeTableView::updateAppSpecificColumns);
    const auto updateTagOrder = [this] {
        static_cast<NodeDelegate*>(itemDelegate())->updateCommonTags(*m_model);
        viewport()->update();
    };
    connect(model, &NodeTableModel::countsChanged, this, updateTagOrder);
    connect(model, &NodeTableModel::highlightsAdded, this, updateTagOrder);
}

bool NodeTableView::isColumnOffered(int column) const {
    return m_model->capabilities().hasMeasurements || !nodeColumn(column).isMeasured;
}

void NodeTableView::resetColumns() {
    for (const NodeColumn& spec : nodeColumns()) {
        const bool lacksData = spec.hasData != nullptr && !m_model->hasColumnData(spec.column);
        const bool isReplaced = spec.visibility == NodeColumn::HiddenForProducts &&
                                m_model->hasColumnData(NodeTableModel::Type);
        const bool isUnwanted = spec.visibility == NodeColumn::Hidden || isReplaced;
        setColumnHidden(spec.column, isUnwanted || lacksData || !isColumnOffered(spec.column));
    }
    // The Tags column takes the unused width, so it comes last.
    QHeaderView& header = *horizontalHeader();
    header.moveSection(header.visualIndex(NodeTableModel::Tags), header.count() - 1);
}

QString NodeTableView::ColumnLayoutId::key() const {
    // The key includes the column count, so that a state saved for different columns is ignored.
    // Release 0.4.0 stored a layout per mode. The prefix keeps that of its default mode.
    return QStringLiteral("observe-%1%2%3%4")
        .arg(NodeTableModel::ColumnCount)
        .arg(product ? QStringLiteral("-product") : QString(),
             pods ? QStringLiteral("-pods") : QString(),
             unmeasured ? QStringLiteral("-capture") : QString());
}

QString NodeTableView::ColumnLayoutId::pinnedKey() const {
    return key() + QStringLiteral("-pinned");
}

void NodeTableView::updateAppSpecificColumns() {
    const ColumnLayoutId id{m_model->hasColumnData(NodeTableModel::Type),
                            m_model->hasColumnData(NodeTableModel::Pod),
                            !m_model->capabilities().hasMeasurements};
    if (id != m_columnLayoutId) {
        m_columnStates = columnStates();
        m_columnLayoutId = id;
        restoreColumns();
    }
}

void NodeTableView::restoreColumns() {
    m_fitter->showDroppedColumns();
    QSet<int> pinned;
    for (const QVariant& column : m_columnStates.value(m_columnLayoutId.pinnedKey()).toList()) {
        pinned << column.toInt();
    }
    m_fitter->setPinnedColumns(pinned);
    const QByteArray state = m_columnStates.value(m_columnLayoutId.key()).toByteArray();
    const int sorted = horizontalHeader()->sortIndicatorSection();
    const Qt::SortOrder order = horizontalHeader()->sortIndicatorOrder();
    if (state.isEmpty() || !horizontalHeader()->restoreState(state)) {
        resetColumns();
        return;
    }
    // The state may date from a time with more tag columns.
    horizontalHeader()->reset();
    if (sorted != horizontalHeader()->sortIndicatorSection() ||
        order != horizontalHeader()->sortIndicatorOrder()) {
        sortByColumn(horizontalHeader()->sortIndicatorSection(),
                     horizontalHeader()->sortIndicatorOrder());
    }
}

QVariantMap NodeTableView::columnStates() const {
    m_fitter->showDroppedColumns();
    QVariantMap states = m_columnStates;
    states[m_columnLayoutId.key()] = horizontalHeader()->saveState();
    const QSet<int> pinned = m_fitter->pinnedColumns();
    states[m_columnLayoutId.pinnedKey()] = QVariantList(pinned.begin(), pinned.end());
    states[kTagColumnsKey] = m_model->tagColumns();
    return states;
}

void NodeTableView::setColumnStates(const QVariantMap& states) {
    m_columnStates = states;
    for (const QString& key : QStringList(m_model->tagColumns())) {
        setTagColumnShown(key, false);
    }
    for (const QString& key : states.value(kTagColumnsKey).toStringList().mid(0, kMaxOfferedTags)) {
        setTagColumnShown(key, true);
    }
    restoreColumns();
}

std::optional<NodeName> NodeTableView::selectedNode() const {
    if (!currentIndex().isValid()) {
        return std::nullopt;
    }
    return currentIndex().data(NodeTableModel::NodeNameRole).value<NodeName>();
}

void NodeTableView::selectNode(const std::optional<NodeName>& name) {
    const int row = m_model->findRow(name);
    // The window passes nodeSelected() back before Qt has applied the click to the selection.
    if (m_isSyncing || (currentIndex().row() == row && selectionModel()->isRowSelected(row))) {
        return;
    }
    const QScopedValueRollback syncing(m_isSyncing, true);
    // Avoid selectRow(), which behaves differently while Ctrl or Shift is pressed.
    selectionModel()->setCurrentIndex(
        m_model->index(row, qMax(0, currentIndex().column())),
        QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    if (row < 0) {
        clearSelection();
    }
}

void NodeTableView::currentChanged(const QModelIndex& current, const QModelIndex& previous) {
    QTableView::currentChanged(current, previous);
    if (!m_isSyncing && current.isValid() && current.row() != previous.row()) {
        const QScopedValueRollback syncing(m_isSyncing, true);
        Q_EMIT nodeSelected(current.data(NodeTableModel::NodeNameRole).value<NodeName>());
    }
}

void NodeTableView::dataChanged(const QModelIndex& first, const QModelIndex& last,
                                const QList<int>& roles) {
    if (first.column() != last.column()) {
        QTableView::dataChanged(first, last, roles);
        return;
    }
    // A tick changes whole columns. QTableView would also repaint the adjacent columns.
    viewport()->update(columnViewportPosition(first.column()), 0, columnWidth(first.column()),
                       viewport()->height());
}

void NodeTableView::focusInEvent(QFocusEvent* event) {
    const bool isTabKey =
        event->reason() == Qt::TabFocusReason || event->reason() == Qt::BacktabFocusReason;
    if (currentIndex().isValid() || isTabKey) {
        QTableView::focusInEvent(event);
        return;
    }
    // QTableView would make the first row current, and thereby change the target of an action in
    // the menu that has just closed.
    QAbstractScrollArea::focusInEvent(event);  // NOLINT(bugprone-parent-virtual-call)
}

void NodeTableView::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) {
        Q_EMIT detailsRequested(selectedNode());
        event->accept();
    } else {
        QTableView::keyPressEvent(event);
    }
}

void NodeTableView::showColumnMenu(const QPoint& globalPos) {
    QMenu menu(this);
    menu.setObjectName(QStringLiteral("columnMenu"));
    menu.setAccessibleName(tr("Columns"));
    menu.setToolTipsVisible(true);
    const int visible = NodeTableModel::ColumnCount - horizontalHeader()->hiddenSectionCount();
    for (int column = 0; column < NodeTableModel::ColumnCount; ++column) {
        QAction* action = menu.addAction(model()->headerData(column, Qt::Horizontal).toString());
        action->setCheckable(true);
        action->setChecked(!isColumnHidden(column));
        action->setVisible(isColumnOffered(column));
        // Do not allow hiding the last visible column. The header would disappear, and this menu
        // could not be opened again.
        setDisabledReason(*action, visible > 1 || isColumnHidden(column)
                                       ? QString()
                                       : tr("At least one column must be visible"));
        connect(action, &QAction::toggled, this,
                [this, column](bool checked) { m_fitter->setColumnShown(column, checked); });
    }
    addTagColumnMenu(menu);
    menu.exec(globalPos);
}

void NodeTableView::addTagColumnMenu(QMenu& menu) {
    // A column remains in the menu after the last node has lost its tag.
    QStringList keys =
        m_model->filterVocabulary().tags.keys().mid(0, kMaxOfferedTags) + m_model->tagColumns();
    keys.sort();
    keys.removeDuplicates();
    if (keys.isEmpty()) {
        return;
    }
    menu.addSeparator();
    QMenu* tags = menu.addMenu(tr("Tag columns"));
    tags->setObjectName(QStringLiteral("tagColumnMenu"));
    for (const QString& key : std::as_const(keys)) {
        QAction* action = tags->addAction(fontMetrics()
                                              .elidedText(key, Qt::ElideMiddle, kMaxTagMenuWidth)
                                              .replace(QLatin1Char('&'), QLatin1String("&&")));
        action->setCheckable(true);
        action->setChecked(m_model->tagColumns().contains(key));
        connect(action, &QAction::toggled, this,
                [this, key](bool checked) { setTagColumnShown(key, checked); });
    }
}

void NodeTableView::setTagColumnShown(const QString& key, bool shown) {
    QHeaderView& header = *horizontalHeader();
    m_model->setTagColumnShown(key, shown);
    if (shown) {
        // The Tags column takes the unused width, so it stays to the right of the new column.
        header.moveSection(header.visualIndex(header.count() - 1),
                           header.visualIndex(NodeTableModel::Tags));
    } else if (header.sortIndicatorSection() < 0) {
        sortByColumn(NodeTableModel::StateColumn, Qt::AscendingOrder);
    }
}

void NodeTableView::setOrderFrozen(bool frozen) {
    if (frozen) {
        m_unfreezeTimer.start();
    } else {
        m_unfreezeTimer.stop();
    }
    if (m_model != nullptr) {
        m_model->setOrderFrozen(frozen);
    }
}

void NodeTableView::mouseMoveEvent(QMouseEvent* event) {
    QTableView::mouseMoveEvent(event);
    setOrderFrozen(true);
}

void NodeTableView::leaveEvent(QEvent* event) {
    QTableView::leaveEvent(event);
    setOrderFrozen(false);
}

}  // namespace swimscope::gui

#include "moc_node_table_view.cpp"
