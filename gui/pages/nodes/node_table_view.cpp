#include "gui/pages/nodes/node_table_view.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QMenu>
#include <QScopedValueRollback>
#include <QScrollBar>
#include <algorithm>
#include <numeric>

#include "gui/models/common/text_format.h"
#include "gui/models/nodes/node_columns.h"
#include "gui/pages/nodes/node_delegate.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/tables/column_fitter.h"

namespace swimscope::gui {
namespace {

/// The row order is unfrozen after the pointer has been idle this long.
constexpr std::chrono::seconds kUnfreezeDelay{4};
/// Interval of the highlight timer. A changed value stays highlighted for between one and two
/// intervals.
constexpr std::chrono::milliseconds kHighlightInterval{1500};
/// Maximum width of a title in the column menu, in pixels.
constexpr int kMaxColumnMenuWidth = 320;
/// Number of columns after the RTT trend that a narrow table keeps in preference to the trend.
constexpr qsizetype kColumnsPreferredToTrend = 3;
/// Width of the name in a table that would otherwise scroll, in pixels at normal zoom.
constexpr int kNarrowNameWidth = 140;
/// Width of the glyph and the gap before the text of a state, in pixels.
constexpr int kStateGlyphWidth = 20;

/// Returns the width of the states on screen. It includes "suspect", so that the most frequent
/// change of state does not move the columns.
int measureShownStates(const QTableView& table) {
    const QFont font = fontForRole(FontRole::Body);
    int width = textCellSize(TextFormat::stateLabel(MemberState::Suspect), font).width();
    const int rowCount = table.model()->rowCount();
    for (int row = std::max(0, table.rowAt(0));
         row < rowCount && table.rowViewportPosition(row) < table.viewport()->height(); ++row) {
        const QModelIndex cell = table.model()->index(row, NodeTableModel::StateColumn);
        width = std::max(width, textCellSize(cell.data().toString(), font).width());
    }
    return width + kStateGlyphWidth;
}

/// Narrows the state and then the name while the columns exceed the viewport, so that the address
/// and the RTT stay in view.
void narrowStateAndName(QTableView& table, const QSet<int>& pinned) {
    const auto narrow = [&](int column, int minimum) {
        const int excess = table.horizontalHeader()->length() - table.viewport()->width();
        const int width = table.columnWidth(column);
        if (excess > 0 && width > minimum && !pinned.contains(column)) {
            table.setColumnWidth(column, std::max(minimum, width - excess));
        }
    };
    narrow(NodeTableModel::StateColumn, measureShownStates(table));
    narrow(NodeTableModel::Name, scaled(kNarrowNameWidth));
}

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
    // The delegate omits a number at the edge, so scrolling cannot reuse the painted pixels.
    connect(horizontalScrollBar(), &QScrollBar::valueChanged, this,
            [this] { viewport()->update(); });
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
    connect(m_fitter, &ColumnFitter::fitted, this, [this] {
        narrowStateAndName(*this, m_fitter->pinnedColumns());
        Q_EMIT columnsFitted();
    });
    horizontalHeader()->setSortIndicator(NodeTableModel::StateColumn, Qt::AscendingOrder);
    setSortingEnabled(true);
    arrangeColumns();
    trackHeaderChanges();
    connect(model, &NodeTableModel::highlightsAdded, this, [this] {
        if (!m_highlightTimer.isActive()) {
            m_highlightTimer.start();
        }
    });
    connect(model, &NodeTableModel::columnsChanged, this, &NodeTableView::arrangeColumns);
    // Qt does not extend a selected row to a new last column.
    connect(model, &NodeTableModel::columnsInserted, this, [this] {
        const QScopedValueRollback syncing(m_isSyncing, true);
        selectionModel()->select(selectionModel()->selection(),
                                 QItemSelectionModel::Select | QItemSelectionModel::Rows);
    });
}

void NodeTableView::trackHeaderChanges() {
    const QHeaderView* header = horizontalHeader();
    connect(header, &QHeaderView::sectionMoved, this, [this, header] {
        if (m_isArranging) {
            return;
        }
        m_choices.order.clear();
        for (int position = 0; position < header->count(); ++position) {
            m_choices.order << columnId(header->logicalIndex(position));
        }
    });
    connect(header, &QHeaderView::sectionResized, this, [this](int column, int, int width) {
        if (!m_isArranging && width > 0 && m_fitter->pinnedColumns().contains(column)) {
            m_choices.widths[columnId(column)] = width;
        }
    });
    connect(header, &QHeaderView::sortIndicatorChanged, this,
            [this](int column, Qt::SortOrder order) {
                if (!m_isArranging) {
                    m_choices.sortColumn = columnId(column);
                    m_choices.isDescending = order == Qt::DescendingOrder;
                }
            });
}

QString NodeTableView::columnId(int column) const {
    if (column < NodeTableModel::ColumnCount) {
        return QString::number(column);
    }
    if (const payload::FieldPath* path = m_model->findStatePath(column)) {
        return QLatin1String("field.") + formatFieldPath(*path);
    }
    return QStringLiteral("tag.") +
           m_model->tagColumns().value(column - NodeTableModel::ColumnCount);
}

bool NodeTableView::isShownByDefault(int column) const {
    if (column < NodeTableModel::ColumnCount) {
        return nodeColumn(column).visibility == NodeColumn::Shown;
    }
    // The tags of Consul and Nomad are internal, apart from those that have their own columns.
    return !m_model->hasColumnData(NodeTableModel::Type) ||
           m_model->findStatePath(column) != nullptr;
}

void NodeTableView::arrangeColumns() {
    const QScopedValueRollback arranging(m_isArranging, true);
    QHeaderView& header = *horizontalHeader();
    QList<int> columns(m_model->columnCount());
    std::iota(columns.begin(), columns.end(), 0);
    std::ranges::stable_sort(columns, {}, [this](int column) {
        const qsizetype position = m_choices.order.indexOf(columnId(column));
        return position >= 0 ? position : m_choices.order.size();
    });
    int sortColumn = NodeTableModel::StateColumn;
    Qt::SortOrder sortOrder = Qt::AscendingOrder;
    for (int position = 0; position < columns.size(); ++position) {
        const int column = columns[position];
        header.moveSection(header.visualIndex(column), position);
        if (columnId(column) == m_choices.sortColumn && m_model->hasColumnData(column)) {
            sortColumn = column;
            sortOrder = m_choices.isDescending ? Qt::DescendingOrder : Qt::AscendingOrder;
        }
    }
    header.setSortIndicator(sortColumn, sortOrder);
    applyVisibilityAndWidths();
}

void NodeTableView::applyVisibilityAndWidths() {
    m_fitter->showDroppedColumns();
    QList<int> optional;
    QSet<int> pinned;
    for (int position = 0; position < m_model->columnCount(); ++position) {
        const int column = horizontalHeader()->logicalIndex(position);
        const QString id = columnId(column);
        const bool isShown = m_model->hasColumnData(column) &&
                             m_choices.visibility.value(id, isShownByDefault(column)).toBool();
        setColumnHidden(column, !isShown);
        if (!isShown) {
            continue;
        }
        if (const int width = m_choices.widths.value(id).toInt(); width > 0) {
            pinned << column;
            setColumnWidth(column, width);
        }
        const bool isChosen =
            m_choices.visibility.contains(id) || m_model->findStatePath(column) != nullptr;
        if (column > NodeTableModel::Rtt && !isChosen) {
            optional << column;
        }
    }
    // The columns keep their order, but a key that has become more useful is dropped later.
    std::ranges::stable_sort(optional, {}, [this](int column) {
        const QString key = m_model->tagColumns().value(column - NodeTableModel::ColumnCount);
        return m_model->tagStatistics().keys.indexOf(key);
    });
    if (const qsizetype trend = optional.indexOf(int{NodeTableModel::RttTrend}); trend >= 0) {
        optional.move(trend, std::min(kColumnsPreferredToTrend, optional.size() - 1));
    }
    // A column that is equal on all peers is dropped even before the trend.
    std::stable_partition(optional.begin(), optional.end(), [this](int column) {
        const int tag = column - NodeTableModel::ColumnCount;
        return tag < 0 ||
               !m_model->tagStatistics().constantKeys.contains(m_model->tagColumns()[tag]);
    });
    std::ranges::reverse(optional);
    m_fitter->setOptionalColumns(optional);
    m_fitter->setPinnedColumns(pinned);
}

void NodeTableView::setColumnShown(int column, bool isShown) {
    if (const payload::FieldPath* path = m_model->findStatePath(column);
        path != nullptr && !isShown) {
        Q_EMIT stateColumnRemoved(payload::FieldPath(*path));
        return;
    }
    m_choices.visibility[columnId(column)] = isShown;
    arrangeColumns();
}

QStringList NodeTableView::droppedColumnTitles() const {
    const QSet<int> dropped = m_fitter->droppedColumns();
    QStringList titles;
    for (int column = 0; column < m_model->columnCount(); ++column) {
        if (dropped.contains(column)) {
            titles << m_model->headerData(column, Qt::Horizontal, Qt::DisplayRole).toString();
        }
    }
    return titles;
}

QVariantMap NodeTableView::columnStates() const {
    return {{QStringLiteral("visibility"), m_choices.visibility},
            {QStringLiteral("widths"), m_choices.widths},
            {QStringLiteral("order"), m_choices.order},
            {QStringLiteral("sortColumn"), m_choices.sortColumn},
            {QStringLiteral("descending"), m_choices.isDescending}};
}

void NodeTableView::setColumnStates(const QVariantMap& states) {
    m_choices = {states.value(QStringLiteral("visibility")).toMap(),
                 states.value(QStringLiteral("widths")).toMap(),
                 states.value(QStringLiteral("order")).toStringList(),
                 states.value(QStringLiteral("sortColumn")).toString(),
                 states.value(QStringLiteral("descending")).toBool()};
    arrangeColumns();
}

std::optional<NodeName> NodeTableView::selectedNode() const {
    if (!currentIndex().isValid() || m_isCurrentRowTentative) {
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
    m_isCurrentRowTentative = false;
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
    if (current.row() != previous.row()) {
        emitNodeSelected();
    }
}

void NodeTableView::selectionChanged(const QItemSelection& selected,
                                     const QItemSelection& deselected) {
    QTableView::selectionChanged(selected, deselected);
    if (m_isCurrentRowTentative && selected.contains(currentIndex())) {
        emitNodeSelected();
    }
}

void NodeTableView::emitNodeSelected() {
    if (m_isSyncing || !currentIndex().isValid()) {
        return;
    }
    const QScopedValueRollback syncing(m_isSyncing, true);
    m_isCurrentRowTentative = false;
    Q_EMIT nodeSelected(*selectedNode());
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
        if (!currentIndex().isValid()) {
            m_isCurrentRowTentative = true;
        }
        const QScopedValueRollback syncing(m_isSyncing, true);
        QTableView::focusInEvent(event);
        return;
    }
    // QTableView would mark the first row, although the user is not navigating by keyboard.
    QAbstractScrollArea::focusInEvent(event);  // NOLINT(bugprone-parent-virtual-call)
}

void NodeTableView::keyPressEvent(QKeyEvent* event) {
    const bool isEnter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    const bool isArrow = event->key() == Qt::Key_Down || event->key() == Qt::Key_Up;
    const bool hasTentativeRow = m_isCurrentRowTentative && currentIndex().isValid();
    if (hasTentativeRow && (isEnter || isArrow)) {
        selectionModel()->select(currentIndex(),
                                 QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
        if (isArrow) {
            return;
        }
    }
    if (isEnter) {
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
    for (int column = 0; column < m_model->columnCount(); ++column) {
        if (column == NodeTableModel::ColumnCount) {
            menu.addSeparator();
        }
        // The name identifies a row, so it cannot be hidden.
        if (column == NodeTableModel::Name || !m_model->hasColumnData(column)) {
            continue;
        }
        const QString title = model()->headerData(column, Qt::Horizontal).toString();
        QAction* action = menu.addAction(elideMiddle(title, font(), kMaxColumnMenuWidth)
                                             .replace(QLatin1Char('&'), QLatin1String("&&")));
        action->setCheckable(true);
        action->setChecked(!isColumnHidden(column));
        connect(action, &QAction::toggled, this,
                [this, column](bool checked) { setColumnShown(column, checked); });
    }
    menu.addSeparator();
    menu.addAction(tr("Reset columns"), this, [this] { setColumnStates({}); });
    menu.exec(globalPos);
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
