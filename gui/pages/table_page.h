#pragma once

#include <QStringList>
#include <optional>

#include "gui/models/export/export_table.h"

class QAbstractItemView;

namespace swimscope::gui {

class MatrixView;

/// A page whose rows can be copied, exported and asked about.
class TablePage {
public:
    enum class Rows { Visible, Selected };
    /// What the current row or cell is about.
    struct RowContext {
        /// As they are shown; those that say something of others come last.
        QStringList members;
        /// What the page's filter would say to find others like it. Empty: it cannot say that;
        /// none: the page has no filter.
        std::optional<QString> filterTerm;
    };

    virtual ~TablePage() = default;
    /// In the order shown.
    virtual ExportTable plainRows(Rows which) const = 0;
    virtual RowContext rowContext() const = 0;
    /// Whom all chosen rows are about.
    virtual QStringList selectedMembers() const { return rowContext().members; }
    /// Shows only what this term finds as well.
    virtual void filterBy(const QString&) {}
    /// The chosen rows as a person passes them on.
    virtual QString selectedText() const { return toTsv(plainRows(Rows::Selected)); }
};

/// The numbers of a view's rows, in their order.
QList<int> rowIndexes(const QAbstractItemView& view, TablePage::Rows which);
QList<int> rowIndexes(const MatrixView& matrix, TablePage::Rows which);
/// Who stands for the chosen cell's row and column.
QStringList selectedCellNodes(const MatrixView& matrix);
/// As many as there are.
QList<int> allRows(int count);

}  // namespace swimscope::gui
