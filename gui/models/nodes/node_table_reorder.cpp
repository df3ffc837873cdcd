// NodeTableModel methods that reorder rows while preserving the selection.
#include <algorithm>
#include <iterator>
#include <utility>

#include "gui/models/nodes/node_table_model.h"

namespace swimscope::gui {

void NodeTableModel::setRows(std::vector<int> target) {
    removeObsoleteRows(target);
    appendMissingRows(target);
    if (m_order != target) {
        reorderRows(std::move(target));
    }
}

void NodeTableModel::removeObsoleteRows(const std::vector<int>& target) {
    std::vector<bool> keep(m_rows.size(), false);
    for (const int record : target) {
        keep[static_cast<std::size_t>(record)] = true;
    }
    std::vector<int> order = m_order;
    const auto middle = std::stable_partition(order.begin(), order.end(), [&](int record) {
        return keep[static_cast<std::size_t>(record)];
    });
    if (middle == order.end()) {
        return;
    }
    const auto keptCount = static_cast<std::size_t>(middle - order.begin());
    if (order != m_order) {
        reorderRows(std::move(order));
    }
    beginRemoveRows({}, static_cast<int>(keptCount), rowCount() - 1);
    m_order.resize(keptCount);
    rebuildRowIndex();
    endRemoveRows();
}

void NodeTableModel::appendMissingRows(const std::vector<int>& target) {
    std::vector<int> missing;
    std::copy_if(target.begin(), target.end(), std::back_inserter(missing),
                 [&](int record) { return m_rows[static_cast<std::size_t>(record)] < 0; });
    if (missing.empty()) {
        return;
    }
    beginInsertRows({}, rowCount(), rowCount() + static_cast<int>(missing.size()) - 1);
    m_order.insert(m_order.end(), missing.begin(), missing.end());
    rebuildRowIndex();
    endInsertRows();
}

void NodeTableModel::reorderRows(std::vector<int> order) {
    Q_EMIT layoutAboutToBeChanged({}, VerticalSortHint);
    const QModelIndexList before = persistentIndexList();
    std::vector<int> records;
    records.reserve(static_cast<std::size_t>(before.size()));
    for (const QModelIndex& old : before) {
        records.push_back(m_order[static_cast<std::size_t>(old.row())]);
    }
    m_order = std::move(order);
    rebuildRowIndex();
    QModelIndexList after;
    after.reserve(before.size());
    for (qsizetype i = 0; i < before.size(); ++i) {
        const int record = records[static_cast<std::size_t>(i)];
        after.append(index(m_rows[static_cast<std::size_t>(record)], before[i].column()));
    }
    changePersistentIndexList(before, after);
    Q_EMIT layoutChanged({}, VerticalSortHint);
}

void NodeTableModel::rebuildRowIndex() {
    m_rows.assign(static_cast<std::size_t>(m_store.size()), -1);
    for (std::size_t row = 0; row < m_order.size(); ++row) {
        m_rows[static_cast<std::size_t>(m_order[row])] = static_cast<int>(row);
    }
}

void NodeTableModel::emitRowsChanged(const std::vector<int>& touched) {
    std::vector<int> rows;
    for (const int record : touched) {
        if (m_rows[static_cast<std::size_t>(record)] >= 0) {
            rows.push_back(m_rows[static_cast<std::size_t>(record)]);
        }
    }
    std::sort(rows.begin(), rows.end());
    for (std::size_t first = 0; first < rows.size();) {
        std::size_t last = first;
        while (last + 1 < rows.size() && rows[last + 1] == rows[last] + 1) {
            ++last;
        }
        Q_EMIT dataChanged(index(rows[first], 0), index(rows[last], columnCount() - 1));
        first = last + 1;
    }
}

}  // namespace swimscope::gui
