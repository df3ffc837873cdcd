#include "gui/widgets/tables/matrix_accessible.h"

#include <QAccessibleTableInterface>
#include <utility>

#include "gui/widgets/accessible_items.h"
#include "gui/widgets/tables/matrix_view.h"

namespace swimscope::gui {
namespace {

struct CellItems {
    using Widget = MatrixView;
    /// Row and column of a cell.
    using Key = std::pair<int, int>;
    static constexpr QAccessible::Role kRole = QAccessible::Cell;

    static bool contains(const MatrixView& view, const Key& at) {
        return at.first < view.rows() && at.second < view.columns();
    }
    static QString text(const MatrixView& view, const Key& at) {
        return view.cellText(at.first, at.second);
    }
    static QRect rect(const MatrixView& view, const Key& at) {
        const QRect cell = view.cellRect(at.first, at.second);
        return {view.viewport()->mapToGlobal(cell.topLeft()), cell.size()};
    }
    static void fillState(const MatrixView& view, const Key& at, QAccessible::State& state) {
        state.selected = at == Key(view.selectedRow(), view.selectedColumn());
        state.focused = state.selected && view.hasFocus();
        state.offscreen = !view.visibleCells().contains(at.second, at.first);
    }
};

class MatrixCell final : public AccessibleItem<CellItems>, public QAccessibleTableCellInterface {
public:
    using AccessibleItem<CellItems>::AccessibleItem;

    void* interface_cast(QAccessible::InterfaceType type) override {
        return type == QAccessible::TableCellInterface
                   ? static_cast<QAccessibleTableCellInterface*>(this)
                   : nullptr;
    }
    bool isSelected() const override { return state().selected; }
    QList<QAccessibleInterface*> columnHeaderCells() const override { return {}; }
    QList<QAccessibleInterface*> rowHeaderCells() const override { return {}; }
    int columnIndex() const override { return key().second; }
    int rowIndex() const override { return key().first; }
    int columnExtent() const override { return 1; }
    int rowExtent() const override { return 1; }
    QAccessibleInterface* table() const override { return parent(); }
};

class MatrixAccessible final : public QAccessibleWidget, public QAccessibleTableInterface {
public:
    explicit MatrixAccessible(MatrixView* view) : QAccessibleWidget(view, QAccessible::Table) {}

    void* interface_cast(QAccessible::InterfaceType type) override;
    int childCount() const override;
    QAccessibleInterface* child(int index) const override;
    int indexOfChild(const QAccessibleInterface* child) const override;
    QAccessibleInterface* childAt(int x, int y) const override;
    QAccessibleInterface* focusChild() const override;

    QAccessibleInterface* caption() const override { return nullptr; }
    QAccessibleInterface* summary() const override { return nullptr; }
    QAccessibleInterface* cellAt(int row, int column) const override;
    int selectedCellCount() const override;
    QList<QAccessibleInterface*> selectedCells() const override;
    QString columnDescription(int column) const override;
    QString rowDescription(int row) const override;
    int selectedColumnCount() const override { return 0; }
    int selectedRowCount() const override { return 0; }
    int columnCount() const override;
    int rowCount() const override;
    QList<int> selectedColumns() const override { return {}; }
    QList<int> selectedRows() const override { return {}; }
    bool isColumnSelected(int) const override { return false; }
    bool isRowSelected(int) const override { return false; }
    bool selectRow(int) override { return false; }
    bool selectColumn(int) override { return false; }
    bool unselectRow(int) override { return false; }
    bool unselectColumn(int) override { return false; }
    void modelChange(QAccessibleTableModelChangeEvent*) override {}

private:
    MatrixView& view() const { return *static_cast<MatrixView*>(widget()); }

    mutable AccessibleItemCache<MatrixCell> m_cells;
};

void* MatrixAccessible::interface_cast(QAccessible::InterfaceType type) {
    return type == QAccessible::TableInterface ? static_cast<QAccessibleTableInterface*>(this)
                                               : QAccessibleWidget::interface_cast(type);
}

int MatrixAccessible::rowCount() const {
    return view().rows();
}

int MatrixAccessible::columnCount() const {
    return view().columns();
}

int MatrixAccessible::childCount() const {
    const QRect visible = view().visibleCells();
    return visible.width() * visible.height();
}

QAccessibleInterface* MatrixAccessible::child(int index) const {
    const QRect visible = view().visibleCells();
    if (index < 0 || index >= childCount()) {
        return nullptr;
    }
    return cellAt(visible.top() + index / visible.width(),
                  visible.left() + index % visible.width());
}

int MatrixAccessible::indexOfChild(const QAccessibleInterface* child) const {
    // The const_cast is safe, because tableCellInterface() does not modify the object.
    auto* cell = const_cast<QAccessibleInterface*>(child)->tableCellInterface();
    const QRect visible = view().visibleCells();
    if (cell == nullptr || !visible.contains(cell->columnIndex(), cell->rowIndex())) {
        return -1;
    }
    return (cell->rowIndex() - visible.top()) * visible.width() + cell->columnIndex() -
           visible.left();
}

QAccessibleInterface* MatrixAccessible::childAt(int x, int y) const {
    const QPoint at = view().cellAt(view().viewport()->mapFromGlobal(QPoint(x, y)));
    return cellAt(at.y(), at.x());
}

QAccessibleInterface* MatrixAccessible::focusChild() const {
    return view().hasFocus() ? cellAt(view().selectedRow(), view().selectedColumn()) : nullptr;
}

QAccessibleInterface* MatrixAccessible::cellAt(int row, int column) const {
    const bool hasRow = row >= 0 && row < rowCount();
    const bool hasColumn = column >= 0 && column < columnCount();
    if (!hasRow || !hasColumn) {
        return nullptr;
    }
    return m_cells.item(view(), {row, column});
}

int MatrixAccessible::selectedCellCount() const {
    return view().selectedRow() < 0 ? 0 : 1;
}

QList<QAccessibleInterface*> MatrixAccessible::selectedCells() const {
    QAccessibleInterface* cell = cellAt(view().selectedRow(), view().selectedColumn());
    return cell != nullptr ? QList<QAccessibleInterface*>{cell} : QList<QAccessibleInterface*>{};
}

QString MatrixAccessible::columnDescription(int column) const {
    return column < 0 || column >= columnCount() ? QString() : view().columnName(column).escaped();
}

QString MatrixAccessible::rowDescription(int row) const {
    return row < 0 || row >= rowCount() ? QString() : view().rowName(row).escaped();
}

}  // namespace

void installMatrixAccessible() {
    installAccessible<MatrixView, MatrixAccessible>();
}

}  // namespace swimscope::gui
