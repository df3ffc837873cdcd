#pragma once

#include <QAbstractTableModel>
#include <utility>

#include "gui/models/common/keyed_model.h"
#include "gui/models/common/node_name.h"

namespace swimscope::gui {

/// Model with a node in each row and in each column. It provides indexes but no cell data, because
/// a MatrixView paints from the typed accessors of the subclass.
class MatrixModel : public KeyedModel<QAbstractTableModel> {
public:
    using KeyedModel::KeyedModel;

    QVariant data(const QModelIndex&, int) const override { return {}; }
    virtual NodeName rowName(int row) const = 0;
    virtual NodeName columnName(int column) const = 0;
    /// Returns an invalid index if the matrix lacks one of the nodes.
    virtual QModelIndex findCell(const NodeName& row, const NodeName& column) const = 0;

protected:
    /// Calls `change`, which may add, remove and move rows and columns.
    template <typename Change>
    void changeCells(const Change& change) {
        changeLayout(
            change,
            [this](const QModelIndex& cell) {
                return std::pair(rowName(cell.row()), columnName(cell.column()));
            },
            [this](const auto& names) { return findCell(names.first, names.second); });
    }
};

}  // namespace swimscope::gui
