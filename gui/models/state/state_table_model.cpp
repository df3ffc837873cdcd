#include "gui/models/state/state_table_model.h"

#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/logs/payload_text.h"

namespace swimscope::gui {
namespace {

QString stateValueText(const diagnosis::StateValue& value) {
    if (const auto* time = std::get_if<base::WallTime>(&value)) {
        return TextFormat::shortTime(*time);
    }
    if (const auto* size = std::get_if<diagnosis::ByteCount>(&value)) {
        return TextFormat::byteSize(static_cast<qint64>(size->bytes));
    }
    const base::Phrase text = diagnosis::formatStateValue(value);
    return text.empty() ? TextFormat::placeholder() : translatePhrase(text);
}

bool matchesStateCell(const FilterTerm& term, const diagnosis::StateCell& cell) {
    if (const auto* names = std::get_if<std::vector<std::string>>(&cell.value)) {
        return matchesAny(term, TextFormat::escapeNames(*names));
    }
    return matchesText(term, stateValueText(cell.value));
}

bool matchesStateRow(const FilterTerm& term, const diagnosis::StateRow& row,
                     const StateTexts& texts) {
    if (!term.field) {
        if (const auto text = texts.find(row.key);
            text != texts.end() && matchesText(term, text->second)) {
            return true;
        }
        return std::ranges::any_of(row.cells, [&term](const diagnosis::StateCell& cell) {
            return matchesStateCell(term, cell);
        });
    }
    return matchesStateCell(term, row.cells[static_cast<std::size_t>(*term.field)]);
}

QList<std::size_t> findDisplayedColumns(const diagnosis::StateTable& table) {
    QList<std::size_t> columns;
    for (std::size_t i = 0; i < table.columns.size(); ++i) {
        if (table.isDisplayed(i)) {
            columns << i;
        }
    }
    return columns;
}

QList<std::size_t> findMatchingRows(const diagnosis::StateTable& table, const Filter& filter,
                                    const StateTexts& texts) {
    QList<std::size_t> rows;
    for (std::size_t i = 0; i < table.rows.size(); ++i) {
        const auto matchesTerm = [&](const FilterTerm& term) {
            return matchesStateRow(term, table.rows[i], texts);
        };
        if (filter.matches(matchesTerm)) {
            rows << i;
        }
    }
    return rows;
}

struct StateValueExporter {
    QVariant operator()(std::monostate) const { return {}; }
    QVariant operator()(const std::string& text) const {
        return TextFormat::escapeForDisplay(text);
    }
    QVariant operator()(const base::Phrase& text) const { return englishText(text); }
    QVariant operator()(bool flag) const { return flag; }
    QVariant operator()(std::uint64_t number) const { return qulonglong{number}; }
    QVariant operator()(double percent) const { return makeNumberCell(percent); }
    QVariant operator()(diagnosis::ByteCount size) const { return qulonglong{size.bytes}; }
    QVariant operator()(base::WallTime time) const { return makeTimeCell(time); }
    QVariant operator()(base::Duration age) const { return makeMillisecondsCell(age); }
    QVariant operator()(const std::vector<std::string>& names) const {
        return TextFormat::escapeNames(names);
    }
};

}  // namespace

payload::PayloadRole findPayloadRole(const diagnosis::StateTable& table) {
    return table.payloads == diagnosis::StateTable::Payloads::States
               ? payload::PayloadRole::State
               : payload::PayloadRole::Message;
}

StateTexts decodeStateTexts(const diagnosis::StateReport& report, const StateTexts& previous,
                            const payload::SchemaRef& schema) {
    StateTexts texts;
    for (const diagnosis::StateTable& table : report.tables) {
        for (const diagnosis::StateRow& row : table.rows) {
            if (const auto known = previous.find(row.key); known != previous.end()) {
                texts.insert(*known);
            } else if (row.payload) {
                const QByteArray bytes = toByteArray(*row.payload);
                const std::optional<PayloadJson> json =
                    formatPayloadAsJson(bytes, {}, {schema, findPayloadRole(table)});
                texts[row.key] = json ? json->text.simplified().replace(QLatin1String("\": "),
                                                                        QLatin1String("\":"))
                                      : QString::fromUtf8(bytes.constData(), bytes.size());
            }
        }
    }
    return texts;
}

void StateTableModel::setTable(diagnosis::StateTable table, const Filter& filter,
                               const StateTexts& texts) {
    const QList<std::size_t> columns = findDisplayedColumns(table);
    const bool isSameTable = columns == m_columns && table.title == m_table.title;
    const bool isGrouped = table.payloads == diagnosis::StateTable::Payloads::States;
    const auto replaceTable = [&] {
        m_table = std::move(table);
        m_columns = columns;
        m_rows = findMatchingRows(m_table, filter, texts);
    };
    if (!isSameTable) {
        beginResetModel();
        replaceTable();
        endResetModel();
    } else if (isGrouped) {
        // The key of a group changes with its content, so the selection follows the first node.
        changeRows(
            replaceTable, [this](int row) { return rowAt(row)->nodes.front(); },
            [this](const std::string& node) { return findRowByNode(node); });
    } else {
        changeRows(
            replaceTable, [this](int row) { return rowAt(row)->key; },
            [this](const std::string& key) { return findRowByKey(key); });
    }
}

int StateTableModel::findRowByKey(const std::string& key) const {
    for (int row = 0; row < rowCount(); ++row) {
        if (rowAt(row)->key == key) {
            return row;
        }
    }
    return -1;
}

int StateTableModel::findRowByNode(const std::string& node) const {
    for (int row = 0; row < rowCount(); ++row) {
        const auto& nodes = rowAt(row)->nodes;
        if (std::ranges::find(nodes, node) != nodes.end()) {
            return row;
        }
    }
    return -1;
}

const diagnosis::StateRow* StateTableModel::rowAt(int row) const {
    if (row < 0 || row >= m_rows.size()) {
        return nullptr;
    }
    return &m_table.rows[m_rows[row]];
}

bool StateTableModel::isFreeText(int column) const {
    static const QByteArrayList kFreeTextKeys{"nodes",   "name",      "left",      "matchers",
                                              "comment", "missingOn", "outdatedOn"};
    return column < m_columns.size() &&
           kFreeTextKeys.contains(m_table.columns[m_columns[column]].key);
}

ExportTable StateTableModel::exportRows(const QList<int>& rows) const {
    std::vector<ExportField<diagnosis::StateRow>> fields;
    for (std::size_t i = 0; i < m_table.columns.size(); ++i) {
        const auto exportCell = [i](const diagnosis::StateRow& row) {
            return std::visit(StateValueExporter(), row.cells[i].value);
        };
        fields.push_back({QLatin1String(m_table.columns[i].key), exportCell});
    }
    std::vector<diagnosis::StateRow> copies;
    for (const int row : rows) {
        copies.push_back(*rowAt(row));
    }
    return makeExportTable(QStringLiteral("state"), std::move(fields), std::move(copies));
}

FilterFields StateTableModel::filterFields(const diagnosis::StateTable& table) {
    FilterFields fields;
    for (const diagnosis::StateColumn& column : table.columns) {
        fields.push_back({static_cast<int>(fields.size()),
                          QString::fromLatin1(column.key).toLower().toStdString()});
    }
    return fields;
}

int StateTableModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_rows.size());
}

int StateTableModel::columnCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_columns.size());
}

QVariant StateTableModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) {
        return {};
    }
    const diagnosis::StateCell& cell = rowAt(index.row())->cells[m_columns[index.column()]];
    switch (role) {
        case Qt::DisplayRole:
            return stateValueText(cell.value);
        case Qt::ToolTipRole:
            return TextFormat::toolTip(stateValueText(cell.value));
        case kMarkedRole:
            return cell.isMarked;
        default:
            return {};
    }
}

QVariant StateTableModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole) {
        return {};
    }
    if (section < 0 || section >= m_columns.size()) {
        return {};
    }
    return translatePhrase(m_table.columns[m_columns[section]].title);
}

}  // namespace swimscope::gui
