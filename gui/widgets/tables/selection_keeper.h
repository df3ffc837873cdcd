#pragma once

#include <QObject>
#include <QSet>
#include <functional>

class QTableView;

namespace swimscope::gui {

/// Preserves a table's selection across model resets, using stable row IDs. Selected rows that a
/// filter hides are remembered until the selection changes.
class SelectionKeeper final : public QObject {
    Q_OBJECT

public:
    /// `numberRole` provides a row's stable ID, and `rowOf` maps an ID to its current row or -1.
    /// Construct this after setting the table's model. The table takes ownership.
    SelectionKeeper(QTableView& table, int numberRole, std::function<int(quint64)> rowOf);

private:
    void saveSelection();
    void restoreSelection();

    QTableView& m_table;
    const int m_numberRole;
    std::function<int(quint64)> m_rowOf;
    QSet<quint64> m_numbers;
    quint64 m_current = 0;
    bool m_restoring = false;
};

}  // namespace swimscope::gui
