#pragma once

#include <QString>
#include <QStringList>
#include <QVariant>
#include <functional>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/common/base/time.h"
#include "engine/common/json/json.h"

class QIODevice;

namespace swimscope::gui {

/// Table data for export to a file or the clipboard. Values are raw and have no units, and field
/// names match `swimscope-node --json`. The table is independent of its model, so another thread
/// can write it while the model changes.
struct ExportTable {
    /// Base name for the exported file, such as "nodes".
    QString name;
    QStringList fields;
    qsizetype count = 0;
    /// Returns the cells of a row, one per field: strings, numbers, booleans, timestamps, or lists
    /// and maps of strings. An invalid QVariant means that the value is unknown.
    std::function<QVariantList(qsizetype row)> row;
};

/// An exported field: its name and the function that extracts its value from a row.
template <typename Row>
struct ExportField {
    QString name;
    std::function<QVariant(const Row&)> cell;
};

/// Creates a table with the given fields. `rowAt` returns a row by index and may be called from any
/// thread.
template <typename Row, typename RowAt>
ExportTable makeExportTable(const QString& name, std::vector<ExportField<Row>> fields,
                            qsizetype count, RowAt rowAt) {
    ExportTable table{name, {}, count, {}};
    for (const ExportField<Row>& field : fields) {
        table.fields << field.name;
    }
    table.row = [fields = std::move(fields), rowAt = std::move(rowAt)](qsizetype at) {
        const Row& row = rowAt(at);
        QVariantList cells;
        cells.reserve(static_cast<qsizetype>(fields.size()));
        for (const ExportField<Row>& field : fields) {
            cells << field.cell(row);
        }
        return cells;
    };
    return table;
}

/// Creates a table that owns its rows.
template <typename Row>
ExportTable makeExportTable(const QString& name, std::vector<ExportField<Row>> fields,
                            std::vector<Row> rows) {
    const auto count = static_cast<qsizetype>(rows.size());
    return makeExportTable(
        name, std::move(fields), count,
        [stored = std::make_shared<const std::vector<Row>>(std::move(rows))](
            qsizetype at) -> const Row& { return (*stored)[static_cast<std::size_t>(at)]; });
}

/// Returns `text` as a cell, or an invalid cell if it is empty.
QVariant makeTextCell(const QString& text);
/// Returns a cell that keeps the digits of its numbers, or an invalid cell for a null value.
QVariant makeJsonCell(json::Value value);
/// Returns a UTC timestamp cell. The cell is invalid for nullopt and for the Unix epoch, which
/// applications send for an unset time.
QVariant makeTimeCell(std::optional<base::WallTime> time);
/// Returns a number cell in milliseconds, or an invalid cell for nullopt.
QVariant makeMillisecondsCell(std::optional<base::Duration> duration);
/// Returns `value` as a cell, rounded to three decimals.
QVariant makeNumberCell(std::optional<double> value);
/// makePrintableCell() returns the bytes as text, or an invalid cell if any byte is unprintable.
/// makeHexCell() returns the bytes as hex digits, or an invalid cell if all bytes are printable.
QVariant makePrintableCell(base::BytesView bytes);
QVariant makeHexCell(base::BytesView bytes);

/// Writes RFC 4180 CSV in UTF-8. Text that a spreadsheet would evaluate as a formula is prefixed
/// with an apostrophe. Lists and maps are written as JSON.
void writeCsv(const ExportTable& table, QIODevice& out);
/// Writes a JSON array with one object per line, omitting unknown values.
void writeJson(const ExportTable& table, QIODevice& out);
/// Formats the table for the clipboard, as tab-separated values or JSON. Returns an empty string if
/// there are no rows.
QString toTsv(const ExportTable& table);
QString toJson(const ExportTable& table);

/// Writes the table atomically, as JSON if `path` ends in .json and otherwise as CSV. Returns an
/// error message, or an empty string on success. If `onProgress` is set, it receives the percentage
/// of written rows and returns false to cancel, which leaves the file unchanged.
QString saveTable(const ExportTable& table, const QString& path,
                  const std::function<bool(int percent)>& onProgress = {});

}  // namespace swimscope::gui
