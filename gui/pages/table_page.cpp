#include "gui/pages/table_page.h"

#include <QAbstractItemView>
#include <algorithm>
#include <numeric>

#include "gui/widgets/tables/matrix_view.h"

namespace swimscope::gui {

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
    const int selected = matrix.selectedRow();
    return which == TablePage::RowScope::Visible ? allRows(matrix.rows())
           : selected < 0                        ? QList<int>()
                                                 : QList<int>{selected};
}

QStringList selectedCellNodes(const MatrixView& matrix) {
    if (matrix.selectedRow() < 0) {
        return {};
    }
    QStringList names{matrix.rowName(matrix.selectedRow()),
                      matrix.columnName(matrix.selectedColumn())};
    names.removeDuplicates();
    return names;
}

QList<int> allRows(int count) {
    QList<int> rows(count);
    std::iota(rows.begin(), rows.end(), 0);
    return rows;
}

}  // namespace swimscope::gui
