#pragma once

#include <QString>
#include <QStringList>
#include <QVariant>
#include <functional>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "engine/base/bytes.h"

class QIODevice;

namespace swimscope::gui {

/// Rows as files and the clipboard hold them: whole values without units, under the names that
/// `swimscope-node --json` gives them. Needs its model no more, so that another thread can write it
/// while the model goes on.
struct ExportTable {
    /// What the rows are, as a file would be called: "nodes".
    QString name;
    QStringList fields;
    qsizetype count = 0;
    /// The cells of a row, by field: texts, numbers, truths, points in time, and lists and maps of
    /// texts. An invalid one is not known.
    std::function<QVariantList(qsizetype row)> row;
};

/// A field and how its cell is read from a row of some model.
template <typename Row>
struct ExportField {
    QString name;
    std::function<QVariant(const Row&)> cell;
};

/// A table of `fields`; `rowAt` gives a row by its number, on whatever thread asks.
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

/// The same of rows that are kept for it.
template <typename Row>
ExportTable makeExportTable(const QString& name, std::vector<ExportField<Row>> fields,
                            std::vector<Row> rows) {
    const auto count = static_cast<qsizetype>(rows.size());
    return makeExportTable(
        name, std::move(fields), count,
        [stored = std::make_shared<const std::vector<Row>>(std::move(rows))](
            qsizetype at) -> const Row& { return (*stored)[static_cast<std::size_t>(at)]; });
}

/// Not known when it is empty.
QVariant exportText(const QString& text);
/// Milliseconds since the epoch; 0 is no time.
QVariant exportTime(qint64 milliseconds);
/// At most three decimals.
QVariant exportNumber(std::optional<double> value);
/// The bytes as text when all of them are printable, and as hexadecimal digits otherwise: each is
/// not known where the other is.
QVariant exportPrintable(base::BytesView bytes);
QVariant exportHex(base::BytesView bytes);

/// As RFC 4180 has it, in UTF-8. No cell runs as a formula in a spreadsheet: a text that would is
/// preceded by an apostrophe. Lists and maps are JSON in their cell.
void writeCsv(const ExportTable& table, QIODevice& out);
/// An array with one object a line, without what is not known.
void writeJson(const ExportTable& table, QIODevice& out);
/// The same for the clipboard; empty when there are no rows. Tabs part the cells, as spreadsheets
/// and chats like it.
QString toTsv(const ExportTable& table);
QString toJson(const ExportTable& table);

/// JSON when the file's name ends in .json, otherwise CSV. Gives the reason when the file cannot be
/// written, and leaves no half one behind.
QString saveTable(const ExportTable& table, const QString& path);

}  // namespace swimscope::gui
