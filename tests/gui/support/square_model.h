#pragma once

#include <set>

#include "gui/models/common/node_name.h"
#include "gui/widgets/tables/matrix_view.h"

namespace swimscope::gui::test {

/// Matrix of `edge` by `edge` cells with numbered names. It records which cells were painted.
class SquareModel final : public MatrixModel, public MatrixContent {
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

    const MatrixModel& model() const override { return *this; }
    Structure structure() const override { return {.rowBreaks = breaks, .columnBreaks = breaks}; }
    MatrixTile tile(int row, int column) const override {
        painted.insert({row, column});
        return {.glyph = Glyph::Alive};
    }
    QString cellText(int row, int column) const override {
        return QStringLiteral("%1 about %2").arg(column).arg(row);
    }
    QString label(const NodeName& name) const override { return name.escaped(); }
    Note rowNote(int) const override { return {}; }

    std::vector<int> breaks;
    mutable std::set<std::pair<int, int>> painted;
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
