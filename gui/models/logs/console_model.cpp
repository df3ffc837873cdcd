#include "gui/models/logs/console_model.h"

#include <algorithm>
#include <iterator>

#include "gui/models/common/text_format.h"
#include "gui/models/logs/event_line.h"

namespace swimscope::gui {

ConsoleModel::ConsoleModel(const EventLogModel& eventLog, const MessageLogModel& messageLog,
                           QObject* parent)
    : KeyedModel(parent), m_events(eventLog), m_messages(messageLog) {
    follow(eventLog, Log::Events);
    follow(messageLog, Log::Messages);
    rebuild();
}

void ConsoleModel::follow(const QAbstractItemModel& model, Log log) {
    connect(
        &model, &QAbstractItemModel::rowsInserted, this,
        [this, log](const QModelIndex&, int first, int last) { add(makeRows(log, first, last)); });
    connect(&model, &QAbstractItemModel::rowsAboutToBeRemoved, this,
            [this, log](const QModelIndex&, int first, int last) {
                remove(makeRows(log, first, last));
            });
    connect(&model, &QAbstractItemModel::dataChanged, this,
            [this, log](const QModelIndex& first, const QModelIndex& last) {
                const std::vector<Row> rows = makeRows(log, first.row(), last.row());
                Q_EMIT dataChanged(index(findRow(rows.front()), 0),
                                   index(findRow(rows.back()), ColumnCount - 1));
            });
    connect(&model, &QAbstractItemModel::layoutChanged, this,
            [this] { rearrange([this] { rebuild(); }); });
    connect(&model, &QAbstractItemModel::modelReset, this, [this] {
        beginResetModel();
        rebuild();
        endResetModel();
    });
}

int ConsoleModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_rows.size());
}

int ConsoleModel::columnCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant ConsoleModel::data(const QModelIndex& index, int role) const {
    const QModelIndex cell = mapToLog(index.row(), index.column());
    const bool isFullText = role == Qt::ToolTipRole || role == Qt::AccessibleTextRole;
    if (index.column() != Detail || !isFullText) {
        return cell.data(role);
    }
    // The Console shows no separate column for the note.
    QStringList lines{cell.data().toString(), cell.siblingAtColumn(Note).data().toString()};
    lines.removeAll(TextFormat::placeholder());
    const QString text = lines.join(u'\n');
    return role == Qt::ToolTipRole ? TextFormat::toolTip(text) : text;
}

QVariant ConsoleModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole) {
        return {};
    }
    return QStringList{tr("Time"), tr("Type"), tr("Node"), tr("Details"), tr("Result or source"),
                       tr("Call")}
        .value(section);
}

const LoggedMessage* ConsoleModel::message(int row) const {
    const QModelIndex cell = mapToLog(row, 0);
    return cell.model() == &m_messages ? &m_messages.message(cell.row()) : nullptr;
}

int ConsoleModel::findMessage(int logRow) const {
    return findRow(makeRow(Log::Messages, logRow));
}

ExportTable ConsoleModel::exportRows(const QList<int>& rows) const {
    QList<int> eventRows;
    QList<int> messageRows;
    QList<std::pair<Log, qsizetype>> positions;
    for (const int row : rows) {
        const Log log = m_rows[static_cast<std::size_t>(row)].log;
        QList<int>& logRows = log == Log::Events ? eventRows : messageRows;
        positions.emplaceBack(log, logRows.size());
        logRows << mapToLog(row, 0).row();
    }
    const ExportTable eventTable = m_events.exportRows(eventRows);
    const ExportTable messageTable = m_messages.exportRows(messageRows);
    QStringList fields = eventTable.fields + messageTable.fields;
    fields.removeDuplicates();
    const auto makeCells = [positions, eventTable, messageTable, fields](qsizetype row) {
        const auto [log, position] = positions[row];
        const ExportTable& table = log == Log::Events ? eventTable : messageTable;
        const QVariantList values = table.row(position);
        QVariantList cells;
        for (const QString& field : fields) {
            cells << values.value(table.fields.indexOf(field));
        }
        return cells;
    };
    return {QStringLiteral("console"), fields, rows.size(), makeCells};
}

ConsoleModel::Row ConsoleModel::makeRow(Log log, int logRow) const {
    if (log == Log::Events) {
        return {m_events.lines().at(logRow).instant, log, m_events.lines().lineNumberAt(logRow)};
    }
    return {m_messages.lines().at(logRow).instant, log, m_messages.lines().lineNumberAt(logRow)};
}

std::vector<ConsoleModel::Row> ConsoleModel::makeRows(Log log, int first, int last) const {
    std::vector<Row> rows;
    for (int row = first; row <= last; ++row) {
        rows.push_back(makeRow(log, row));
    }
    std::ranges::sort(rows);
    return rows;
}

int ConsoleModel::lowerBound(const Row& row) const {
    return static_cast<int>(std::ranges::lower_bound(m_rows, row) - m_rows.begin());
}

int ConsoleModel::findRow(const Row& row) const {
    return std::ranges::binary_search(m_rows, row) ? lowerBound(row) : -1;
}

QModelIndex ConsoleModel::mapToLog(int row, int column) const {
    if (row < 0 || row >= rowCount()) {
        return {};
    }
    const Row& key = m_rows[static_cast<std::size_t>(row)];
    if (key.log == Log::Events) {
        return m_events.index(m_events.lines().findRow(key.lineNumber), column);
    }
    return m_messages.index(m_messages.lines().findRow(key.lineNumber), column);
}

void ConsoleModel::add(const std::vector<Row>& rows) {
    const int first = lowerBound(rows.front());
    if (first == lowerBound(rows.back())) {
        beginInsertRows({}, first, first + static_cast<int>(rows.size()) - 1);
        m_rows.insert(m_rows.begin() + first, rows.begin(), rows.end());
        endInsertRows();
        return;
    }
    rearrange([&] {
        const auto added = m_rows.insert(m_rows.end(), rows.begin(), rows.end());
        std::inplace_merge(m_rows.begin() + first, added, m_rows.end());
    });
}

void ConsoleModel::remove(const std::vector<Row>& rows) {
    rearrange([&] {
        const auto begin = std::ranges::lower_bound(m_rows, rows.front());
        const auto end = std::ranges::upper_bound(m_rows, rows.back());
        const auto isRemoved = [&](const Row& row) {
            return std::ranges::binary_search(rows, row);
        };
        m_rows.erase(std::remove_if(begin, end, isRemoved), end);
    });
}

void ConsoleModel::rebuild() {
    m_rows.clear();
    std::ranges::merge(makeRows(Log::Events, 0, m_events.rowCount() - 1),
                       makeRows(Log::Messages, 0, m_messages.rowCount() - 1),
                       std::back_inserter(m_rows));
}

/// Applies a change of rows that may be interleaved with those of the other log.
void ConsoleModel::rearrange(const std::function<void()>& change) {
    changeRows(
        change, [this](int row) { return m_rows[static_cast<std::size_t>(row)]; },
        [this](const Row& row) { return findRow(row); });
}

}  // namespace swimscope::gui

#include "moc_console_model.cpp"
