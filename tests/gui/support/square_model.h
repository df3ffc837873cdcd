#pragma once

#include "gui/models/common/matrix_model.h"
#include "gui/models/common/node_name.h"

namespace swimscope::gui::test {

/// Matrix of `edge` by `edge` cells with numbered names.
class SquareModel final : public MatrixModel {
public:
    explicit SquareModel(int edge) : m_edge(edge) {}
    int rowCount(const QModelIndex& = {}) const override { return m_edge; }
    int columnCount(const QModelIndex& = {}) const override { return m_edge; }
    NodeName rowName(int row) const override {
        return NodeName((rowPrefix + QString::number(row)).toStdString());
    }
    NodeName columnName(int column) const override {
        return NodeName((columnPrefix + QString::number(column)).toStdString());
    }
    QModelIndex findCell(const NodeName&, const NodeName&) const override { return {}; }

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
