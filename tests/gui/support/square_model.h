#pragma once

#include "gui/models/common/matrix_model.h"

namespace swimscope::gui::test {

/// Matrix of `edge` by `edge` cells with numbered names.
class SquareModel final : public MatrixModel {
public:
    explicit SquareModel(int edge) : m_edge(edge) {}
    int rowCount(const QModelIndex& = {}) const override { return m_edge; }
    int columnCount(const QModelIndex& = {}) const override { return m_edge; }
    QString rowName(int row) const override { return rowPrefix + QString::number(row); }
    QString columnName(int column) const override { return columnPrefix + QString::number(column); }
    QModelIndex findCell(const QString&, const QString&) const override { return {}; }

    QString rowPrefix = "row-";
    QString columnPrefix = "head-";

private:
    int m_edge;
};

/// Base class that constructs the model before the MatrixView of a test.
struct SquareModelOwner {
    explicit SquareModelOwner(int edge) : model(edge) {}
    SquareModel model;
};

}  // namespace swimscope::gui::test
