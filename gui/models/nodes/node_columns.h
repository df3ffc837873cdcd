#pragma once

#include <QVariant>

#include "gui/models/nodes/node_record.h"
#include "gui/models/nodes/node_table_model.h"

namespace swimscope::gui {

/// All that there is to know of a column of the node table. A function that is left out does what
/// its comment says. `now` is in milliseconds since the epoch.
struct NodeColumn {
    using Text = QString (*)(const NodeRecord& record, qint64 now);

    NodeTableModel::Column column;
    QString (*title)();
    /// The title.
    QString (*headerToolTip)() = nullptr;
    /// Pixels at the design's body size; the last column stretches.
    int width;
    /// At the right, or else at the left.
    bool isNumber = false;
    /// The NodeStore::Field that it shows; none when it only ages.
    unsigned changeFlag = 0;
    Text text;
    /// The text.
    Text toolTip = nullptr;
    /// The text, for a screen reader.
    Text accessibleText = nullptr;
    /// Smaller numbers first; else by the text, with the numbers in it as numbers.
    double (*sortKey)(const NodeRecord& record) = nullptr;
    /// What a filter says to find others like it; of what is measured, those that are no better.
    /// Nothing.
    Text filter = nullptr;
};

/// By NodeTableModel::Column.
const NodeColumn& nodeColumn(int column);

/// One cell of the node table for a role of NodeTableModel, RecordRole aside.
QVariant nodeCellData(const NodeRecord& record, int column, int role, qint64 now);
/// Title, alignment or explanation of a column.
QVariant nodeHeaderData(int column, int role);

}  // namespace swimscope::gui
