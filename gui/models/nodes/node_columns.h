#pragma once

#include <QVariant>
#include <span>

#include "engine/common/base/time.h"
#include "gui/models/nodes/node_record.h"
#include "gui/models/nodes/node_table_model.h"

namespace swimscope::gui {

/// Definition of one node table column. Optional functions may be null.
struct NodeColumn {
    using Text = QString (*)(const NodeRecord& record, base::WallTime now);
    /// Default visibility.
    enum Visibility { Shown, Hidden };

    /// The position in the table. Set it only if NodeTableModel::Column has a name for the column.
    int column = -1;
    QString (*title)();
    /// Tool tip of the header. Defaults to the title.
    QString (*headerToolTip)() = nullptr;
    /// True for a list, which is shortened first if the table is too narrow.
    bool isFreeText = false;
    /// True if the values come from polls, probes or the diagnosis, which a capture lacks.
    bool isMeasured = false;
    /// Numeric columns are right-aligned; others are left-aligned.
    bool isNumber = false;
    /// The NodeStore::Field flag for this column, or 0 for none. A cell is highlighted when that
    /// field of its node changes.
    unsigned changeFlag = 0;
    /// True if the text changes with the time or with each ping. Every tick repaints the column.
    bool isTimeDependent = false;
    Visibility visibility = Shown;
    /// If set, the column is absent until this returns true for some node.
    bool (*hasData)(const NodeRecord& record) = nullptr;
    /// If set, `text` is exported under this field name. Fields with other types, such as numbers
    /// and times, are listed in node_export.cpp.
    const char* exportName = nullptr;
    Text text;
    /// Tool tip of a cell. Defaults to `text`.
    Text toolTip = nullptr;
    /// Text for screen readers. Defaults to `text`.
    Text accessibleText = nullptr;
    /// The value of a numeric column, for sorting and filtering.
    std::optional<double> (*number)(const NodeRecord& record, base::WallTime now) = nullptr;
    /// Overrides the sort order, which is by `number` or else by `text` in natural order.
    double (*sortKey)(const NodeRecord& record) = nullptr;
    /// Name of the filter field that tests `number`, or else `text`. Lowercase letters only.
    const char* field = nullptr;
    /// Needed only if the field is neither plain text nor a plain number.
    FilterField::Type fieldType = FilterField::Text;
    /// Overrides the term of "Filter by", which is `field>=number` or `field:text`.
    Text filter = nullptr;
};

/// Returns the latest samples, which the Trend column shows.
std::span<const RttSample> trendSamples(const NodeRecord& record);
/// Returns the definitions of all columns, in table order.
std::span<const NodeColumn> nodeColumns();
/// Returns the definition of a column below NodeTableModel::ColumnCount.
const NodeColumn& nodeColumn(int column);

/// Returns a cell's data for any NodeTableModel role except RecordRole.
QVariant nodeCellData(const NodeRecord& record, int column, int role, base::WallTime now);
/// Returns a column's title, alignment or tool tip, depending on `role`.
QVariant nodeHeaderData(int column, int role);
/// Like nodeCellData() and nodeHeaderData(), for the column of the tag `key`.
QVariant tagCellData(const NodeRecord& record, const QString& key, int role);
QVariant tagHeaderData(const QString& key, int role);

}  // namespace swimscope::gui
