#include "gui/pages/table_page.h"

#include <QAbstractItemView>
#include <algorithm>
#include <numeric>

#include "gui/widgets/tables/filter_bar.h"
#include "gui/widgets/tables/matrix_view.h"

namespace swimscope::gui {

void TablePage::addFilterTerm(const QString& term) {
    FilterBar& bar = *traits().filterBar;
    bar.setText(appendFilterTerm(bar.text(), term));
}

QList<int> rowIndexes(const QAbstractItemView& view, TablePage::RowScope which) {
    if (which == TablePage::RowScope::Visible) {
        return allRows(view.model()->rowCount());
    }
    QList<int> rows;
    for (const QModelIndex& index : view.selectionModel()->selectedRows()) {
        rows << index.row();
    }
    std::sort(rows.begin(), rows.end());
    return rows;
}

QList<int> rowIndexes(const MatrixView& matrix, TablePage::RowScope which) {
    if (which == TablePage::RowScope::Visible) {
        return allRows(matrix.rows());
    }
    return matrix.selectedRow() < 0 ? QList<int>() : QList<int>{matrix.selectedRow()};
}

NodeNames selectedCellNodes(const MatrixView& matrix) {
    if (matrix.selectedRow() < 0) {
        return {};
    }
    const NodeName row = matrix.rowName(matrix.selectedRow());
    const NodeName column = matrix.columnName(matrix.selectedColumn());
    return row == column ? NodeNames{row} : NodeNames{row, column};
}

QList<int> allRows(int count) {
    QList<int> rows(count);
    std::iota(rows.begin(), rows.end(), 0);
    return rows;
}

}  // namespace swimscope::gui
