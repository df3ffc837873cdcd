#pragma once

#include <QAbstractTableModel>
#include <vector>

#include "engine/recording/comparison.h"

namespace swimscope::gui {

/// The differences between two instants, one per row. GUI thread only.
class DifferenceModel final : public QAbstractTableModel {
    Q_OBJECT

public:
    enum Column { Change, Node, Before, After, ColumnCount };

    using QAbstractTableModel::QAbstractTableModel;

    void setDifferences(std::vector<recording::Difference> differences);
    const recording::Difference& differenceAt(int row) const;

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    static QString kindLabel(recording::Difference::Kind kind);

    std::vector<recording::Difference> m_differences;
};

}  // namespace swimscope::gui
