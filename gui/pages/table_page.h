#pragma once

#include <optional>

#include "gui/models/common/node_name.h"
#include "gui/models/export/export_table.h"
#include "gui/pages/page.h"

class QAbstractItemView;

namespace swimscope::gui {

class MatrixView;

/// A page whose rows can be copied, exported and used in a context menu.
class TablePage : public Page {
public:
    enum class RowScope { Visible, Selected };
    /// The nodes and the filter term that the current row or cell refers to.
    struct RowContext {
        /// The nodes that the row is about, followed by the nodes that reported it.
        NodeNames members;
        /// Filter term that matches similar rows. Empty if the filter cannot express this; nullopt
        /// if the page has no filter.
        std::optional<QString> filterTerm;
    };

    using Page::Page;
    /// Returns the visible or selected rows as plain data, in display order.
    virtual ExportTable exportRows(RowScope which) const = 0;
    virtual RowContext rowContext() const = 0;
    /// Returns the nodes that the selected rows refer to.
    virtual NodeNames selectedNodes() const { return rowContext().members; }
    /// Adds a term to the page's filter, so that rows must match both the existing filter and the
    /// term. The page must have a filter.
    void addFilterTerm(const QString& term);
    /// Returns the selected rows as text for the clipboard.
    virtual QString selectedText() const { return toTsv(exportRows(RowScope::Selected)); }
};

/// Returns the indexes of a view's visible or selected rows, in ascending order.
QList<int> rowIndexes(const QAbstractItemView& view, TablePage::RowScope which);
QList<int> rowIndexes(const MatrixView& matrix, TablePage::RowScope which);
/// Returns the names of the selected cell's row and column, without duplicates.
NodeNames selectedCellNodes(const MatrixView& matrix);
/// Returns the indexes 0 to `count` - 1.
QList<int> allRows(int count);

}  // namespace swimscope::gui
