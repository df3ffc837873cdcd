#include "gui/models/state/state_table_model.h"

#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"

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

bool matchesStateRow(const FilterTerm& term, const diagnosis::StateRow& row) {
    const auto matches = [&term](const diagnosis::StateCell& cell) {
        const auto* names = std::get_if<std::vector<std::string>>(&cell.value);
        return names ? term.matchesAny(TextFormat::nodeNames(*names))
                     : term.matchesText(stateValueText(cell.value));
    };
    if (!term.field) {
        return std::ranges::any_of(row.cells, matches);
    }
    return matches(row.cells[static_cast<std::size_t>(*term.field)]);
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
    QVariant operator()(base::Duration age) const {
        return makeNumberCell(base::toMilliseconds(age));
    }
    QVariant operator()(const std::vector<std::string>& names) const {
        return TextFormat::nodeNames(names);
    }
};

}  // namespace

void StateTableModel::setTable(diagnosis::StateTable table, const Filter& filter) {
    QList<std::size_t> columns;
    for (std::size_t i = 0; i < table.columns.size(); ++i) {
        if (table.isDisplayed(i)) {
            columns << i;
        }
    }
    const auto change = [&] {
        m_table = std::move(table);
        m_columns = columns;
        m_rows.clear();
        for (std::size_t i = 0; i < m_table.rows.size(); ++i) {
            if (filter.matches([&](const FilterTerm& term) {
                    return matchesStateRow(term, m_table.rows[i]);
                })) {
                m_rows << i;
            }
        }
    };
    if (columns != m_columns || table.title != m_table.title) {
        beginResetModel();
        change();
        endResetModel();
        return;
    }
    // The key of a group changes with its content, so the selection follows the first node.
    const bool isGrouped = table.payloads == diagnosis::StateTable::Payloads::States;
    changeRows(
        change, [&](int row) { return isGrouped ? rowAt(row)->nodes.front() : rowAt(row)->key; },
        [&](const std::string& key) {
            return findRowOf(m_rows, true, [&](std::size_t i) {
                const diagnosis::StateRow& row = m_table.rows[i];
                return isGrouped ? findRowOf(row.nodes, key) >= 0 : row.key == key;
            });
        });
}

const diagnosis::StateRow* StateTableModel::rowAt(int row) const {
    return row >= 0 && row < m_rows.size() ? &m_table.rows[m_rows[row]] : nullptr;
}

bool StateTableModel::isFreeText(int column) const {
    static const QByteArrayList kKeys{"nodes",   "name",      "left",      "matchers",
                                      "comment", "missingOn", "outdatedOn"};
    return column < m_columns.size() && kKeys.contains(m_table.columns[m_columns[column]].key);
}

ExportTable StateTableModel::exportRows(const QList<int>& rows) const {
    std::vector<ExportField<diagnosis::StateRow>> fields;
    for (std::size_t i = 0; i < m_table.columns.size(); ++i) {
        fields.push_back(
            {QLatin1String(m_table.columns[i].key), [i](const diagnosis::StateRow& row) {
                 return std::visit(StateValueExporter(), row.cells[i].value);
             }});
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
        fields.push_back(
            {static_cast<int>(fields.size()), QString::fromLatin1(column.key).toLower()});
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
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole || section < 0 ||
        section >= m_columns.size()) {
        return {};
    }
    return translatePhrase(m_table.columns[m_columns[section]].title);
}

}  // namespace swimscope::gui
