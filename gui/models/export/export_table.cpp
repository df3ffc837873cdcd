#include "gui/models/export/export_table.h"

#include <QBuffer>
#include <QCoreApplication>
#include <QDateTime>
#include <QRegularExpression>
#include <algorithm>

#include "engine/common/base/redactor.h"
#include "engine/common/json/json.h"
#include "gui/models/common/text_format.h"
#include "gui/models/common/wall_clock.h"
#include "gui/models/storage/files.h"

namespace swimscope::gui {

namespace {

QString formatTimeCell(const QVariant& cell) {
    return TextFormat::isoTime(fromDateTime(cell.toDateTime()));
}

json::Value cellToJson(const QVariant& cell) {
    if (cell.metaType() == QMetaType::fromType<json::Value>()) {
        return cell.value<json::Value>();
    }
    switch (cell.typeId()) {
        case QMetaType::UnknownType:
            return {};
        case QMetaType::Bool:
            return json::makeBool(cell.toBool());
        case QMetaType::Int:
        case QMetaType::UInt:
        case QMetaType::LongLong:
        case QMetaType::ULongLong:
            return json::makeNumber(cell.toString().toStdString());
        case QMetaType::Double:
            if (!qIsFinite(cell.toDouble())) {
                return {};
            }
            return json::makeNumber(
                QString::number(cell.toDouble(), 'f', QLocale::FloatingPointShortest)
                    .toStdString());
        case QMetaType::QDateTime:
            return json::makeString(formatTimeCell(cell).toStdString());
        case QMetaType::QStringList:
        case QMetaType::QVariantList: {
            json::Value list{json::Type::Array};
            for (const QVariant& item : cell.toList()) {
                list.children.push_back(cellToJson(item));
            }
            return list;
        }
        case QMetaType::QVariantMap: {
            json::Value object{json::Type::Object};
            const QVariantMap map = cell.toMap();
            for (auto member = map.begin(); member != map.end(); ++member) {
                object.add(member.key().toStdString(), cellToJson(member.value()));
            }
            return object;
        }
        default:
            return json::makeString(cell.toString().toStdString());
    }
}

QString formatJsonCell(const QVariant& cell) {
    return QString::fromStdString(json::write(cellToJson(cell)));
}

/// Inserts an apostrophe wherever a spreadsheet could read the start of a formula. That is at the
/// start of the cell and, in locales that split CSV at semicolons and therefore ignore the quotes,
/// after a semicolon or line break. East Asian locales also accept the full-width operators.
QString escapeFormulas(QString text) {
    static const QRegularExpression formula(
        QStringLiteral(R"((^|[;\n\r])(?=[\s"]*[=+\-@\x{ff1d}\x{ff0b}\x{ff0d}\x{ff20}]))"),
        QRegularExpression::UseUnicodePropertiesOption);
    return text.replace(formula, QStringLiteral("\\1'"));
}

QString cellToText(const QVariant& cell) {
    if (cell.metaType() == QMetaType::fromType<json::Value>()) {
        const auto value = cell.value<json::Value>();
        if (value.type == json::Type::String) {
            return escapeFormulas(TextFormat::escapeForDisplay(value.text));
        }
        return value.type == json::Type::Number ? formatJsonCell(cell)
                                                : escapeFormulas(formatJsonCell(cell));
    }
    switch (cell.typeId()) {
        case QMetaType::QString:
            return escapeFormulas(cell.toString());
        case QMetaType::Double:
            return QString::number(cell.toDouble(), 'g', QLocale::FloatingPointShortest);
        case QMetaType::QStringList:
            return cell.toStringList().isEmpty() ? QString() : escapeFormulas(formatJsonCell(cell));
        case QMetaType::QVariantMap:
            return escapeFormulas(formatJsonCell(cell));
        case QMetaType::QDateTime:
            return formatTimeCell(cell);
        default:
            return cell.toString();
    }
}

QString escapeCsv(QString text) {
    const bool plain = std::none_of(text.begin(), text.end(),
                                    [](QChar c) { return QStringView(u",;\"\n\r").contains(c); });
    if (plain) {
        return text;
    }
    text.replace(QLatin1Char('"'), QLatin1String("\"\""));
    return QLatin1Char('"') + text + QLatin1Char('"');
}

QString escapeTsv(QString text) {
    for (const char special : {'\t', '\n', '\r'}) {
        text.replace(QLatin1Char(special), QLatin1Char(' '));
    }
    return text;
}

QString formatLine(const QVariantList& cells, QString (*escape)(QString), QLatin1String separator,
                   QLatin1String end) {
    QStringList texts;
    texts.reserve(cells.size());
    for (const QVariant& cell : cells) {
        texts << escape(cellToText(cell));
    }
    return texts.join(separator) + end;
}

QByteArray maskRow(const QString& row) {
    return QByteArray::fromStdString(base::maskKnownKeys(row.toStdString()));
}

QVariantList headerCells(const ExportTable& table) {
    return {table.fields.begin(), table.fields.end()};
}

}  // namespace

QVariant makeJsonCell(json::Value value) {
    if (value.type == json::Type::Null) {
        return {};
    }
    // QVariant::fromValue() would copy the tree.
    QVariant cell(QMetaType::fromType<json::Value>());
    *static_cast<json::Value*>(cell.data()) = std::move(value);
    return cell;
}

QVariant makeTextCell(const QString& text) {
    return text.isEmpty() ? QVariant() : text;
}

QVariant makeTimeCell(std::optional<base::WallTime> time) {
    if (!time || *time == base::WallTime()) {
        return {};
    }
    return QDateTime::fromMSecsSinceEpoch(base::toUnixMilliseconds(*time), Qt::UTC);
}

QVariant makeMillisecondsCell(std::optional<base::Duration> duration) {
    return duration ? makeNumberCell(base::toMilliseconds(*duration)) : QVariant();
}

QVariant makeNumberCell(std::optional<double> value) {
    return value ? QVariant(static_cast<double>(qRound64(*value * 1000)) / 1000) : QVariant();
}

QVariant makePrintableCell(base::BytesView bytes) {
    return bytes.empty() || !base::isPrintableUtf8(bytes)
               ? QVariant()
               : TextFormat::escapeForDisplay(std::string(base::asText(bytes)));
}

QVariant makeHexCell(base::BytesView bytes) {
    return base::isPrintableUtf8(bytes) ? QVariant()
                                        : QString::fromLatin1(toByteArray(bytes).toHex());
}

void writeCsv(const ExportTable& table, QIODevice& out) {
    const auto write = [&out](const QVariantList& cells) {
        out.write(
            maskRow(formatLine(cells, &escapeCsv, QLatin1String(","), QLatin1String("\r\n"))));
    };
    write(headerCells(table));
    for (qsizetype row = 0; row < table.count; ++row) {
        write(table.row(row));
    }
}

void writeJson(const ExportTable& table, QIODevice& out) {
    out.write("[");
    for (qsizetype row = 0; row < table.count; ++row) {
        const QVariantList cells = table.row(row);
        QVariantMap object;
        for (qsizetype field = 0; field < cells.size(); ++field) {
            if (cells[field].isValid()) {
                object.insert(table.fields[field], cells[field]);
            }
        }
        out.write(row == 0 ? "\n" : ",\n");
        out.write(maskRow(formatJsonCell(object)));
    }
    out.write("\n]\n");
}

QString toTsv(const ExportTable& table) {
    const auto line = [](const QVariantList& cells) {
        return formatLine(cells, &escapeTsv, QLatin1String("\t"), QLatin1String("\n"));
    };
    QString text = table.count > 0 ? line(headerCells(table)) : QString();
    for (qsizetype row = 0; row < table.count; ++row) {
        text += line(table.row(row));
    }
    return text;
}

QString toJson(const ExportTable& table) {
    QBuffer buffer;
    buffer.open(QIODevice::WriteOnly);
    if (table.count > 0) {
        writeJson(table, buffer);
    }
    return QString::fromUtf8(buffer.data());
}

QString saveTable(const ExportTable& table, const QString& path,
                  const std::function<bool(int percent)>& onProgress) {
    bool isCanceled = false;
    ExportTable tracked = table;
    tracked.row = [&](qsizetype at) {
        if (onProgress && !onProgress(static_cast<int>(100 * at / table.count))) {
            isCanceled = true;
        }
        return isCanceled ? QVariantList() : table.row(at);
    };
    QBuffer buffer;
    buffer.open(QIODevice::WriteOnly);
    if (path.endsWith(QLatin1String(".json"), Qt::CaseInsensitive)) {
        writeJson(tracked, buffer);
    } else {
        writeCsv(tracked, buffer);
    }
    if (isCanceled) {
        return QCoreApplication::translate("ExportTable", "The export was canceled");
    }
    return writeFile(path, buffer.data());
}

}  // namespace swimscope::gui
