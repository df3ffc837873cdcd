#include "gui/models/logs/console_model.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include "engine/monitor/diagnosis/findings/node_label.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/events/feed_digest.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/node_label.h"
#include "gui/models/common/text_format.h"
#include "gui/models/connection/message_draft.h"

namespace swimscope::gui {
namespace {

constexpr double kMinClockStepSeconds = 1;
/// The cost of searching a line, without its payload; see SlicedSearch::charge().
constexpr std::size_t kSearchBytesPerLine = 100;

ConsoleModel::Group findConsoleGroup(const ConsoleRow& row) {
    if (!row.entry()) {
        return ConsoleModel::Messages;
    }
    if (row.entry()->isRoutine) {
        return ConsoleModel::Routine;
    }
    const bool isFinding = row.entry()->category() == events::JournalCategory::Findings;
    return isFinding ? ConsoleModel::Findings : ConsoleModel::Nodes;
}

/// Returns true for a row that is shown even if its group is hidden.
bool isUrgentRow(const ConsoleRow& row) {
    if (const events::JournalEntry* entry = row.entry()) {
        return !entry->isRoutine && entry->severity >= events::JournalSeverity::Warning;
    }
    return row.message()->hasFailed();
}

/// Returns true if `text` is an argument of `phrase`, at any depth.
bool hasArgument(const base::Phrase& phrase, const std::string& text) {
    return std::ranges::any_of(phrase.arguments(), [&](const base::Argument& argument) {
        return argument.text == text || hasArgument(argument.nested, text);
    });
}

/// Returns true if the entry has the title of a finding, and that title names the entry's node.
bool isNamedInTitle(const events::JournalEntry& entry) {
    if (entry.findingId.empty()) {
        return false;
    }
    // A title has the address of a node with a generated name.
    return diagnosis::isGeneratedName(entry.node()) || hasArgument(entry.text, entry.node());
}

/// Adds the type, the note and the call to the details, because the Console has no columns for
/// them.
QString describeConsoleCell(const ConsoleRow& row, int column) {
    if (column == ConsoleRow::Time) {
        return TextFormat::dateAndTime(row.time());
    }
    QStringList lines{row.text(column)};
    if (column == ConsoleRow::Detail) {
        lines << row.text(ConsoleRow::Note) << row.text(ConsoleRow::Kind)
              << row.text(ConsoleRow::Call);
    }
    lines.removeAll(QString());
    return lines.join(u'\n');
}

base::Endpoint findAddress(const diagnosis::ClusterStatus* status, const std::string& node) {
    const diagnosis::MemberStatus* member = status ? status->find(node) : nullptr;
    return member ? member->address() : base::Endpoint();
}

}  // namespace

ConsoleModel::ConsoleModel(QObject* parent)
    : KeyedModel(parent),
      m_search([this] { return searchSlice(); }, [this] { Q_EMIT searchProgressed(); }) {}

int ConsoleModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_rows.size());
}

int ConsoleModel::columnCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : ConsoleRow::ColumnCount + static_cast<int>(m_paths.size());
}

QVariant ConsoleModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid() || index.row() >= rowCount()) {
        return {};
    }
    if (index.column() >= ConsoleRow::ColumnCount) {
        const std::vector<FieldCell>& cells =
            readCells(*m_rows[static_cast<std::size_t>(index.row())]);
        const QString text =
            cells.empty()
                ? QString()
                : formatFieldCell(
                      cells[static_cast<std::size_t>(index.column() - ConsoleRow::ColumnCount)]);
        if (role == Qt::DisplayRole || role == Qt::AccessibleTextRole) {
            return text;
        }
        return role == Qt::ToolTipRole ? TextFormat::toolTip(text) : QVariant();
    }
    switch (role) {
        case Qt::DisplayRole:
            return at(index.row()).text(index.column());
        case Qt::AccessibleTextRole:
            return describeConsoleCell(at(index.row()), index.column());
        case Qt::ToolTipRole:
            return TextFormat::toolTip(describeConsoleCell(at(index.row()), index.column()));
        default:
            return {};
    }
}

QVariant ConsoleModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole) {
        return {};
    }
    if (section >= ConsoleRow::ColumnCount && section < columnCount()) {
        return formatFieldPath(
            m_paths[static_cast<std::size_t>(section - ConsoleRow::ColumnCount)]);
    }
    return QStringList{tr("Time"), tr("Type"), tr("Node"), tr("Details"), tr("Result or source"),
                       tr("Call")}
        .value(section);
}

events::MessageRef ConsoleModel::message(int row) const {
    return row >= 0 && row < rowCount() ? at(row).message() : nullptr;
}

events::MessageRef ConsoleModel::findMessage(events::MessageId id) const {
    const auto line = m_messageLines.find(id);
    return line == m_messageLines.end() ? nullptr : line->second->content.message();
}

int ConsoleModel::findMessageRow(events::MessageId id) const {
    const auto line = m_messageLines.find(id);
    return line == m_messageLines.end() ? -1 : findRow(*line->second);
}

QString ConsoleModel::nodeLabel(const std::string& node) const {
    return labelNode(NodeName(node), findAddress(m_status.get(), node));
}

QString ConsoleModel::describeDetail(const ConsoleRow& row) const {
    // An update quotes metadata, which must stay unchanged.
    if (!row.entry() || row.entry()->kind == events::JournalKind::Updated) {
        return row.text(ConsoleRow::Detail);
    }
    return translateCapitalized(m_domain.shorten(row.entry()->text));
}

QString ConsoleModel::describeSubject(const ConsoleRow& row) const {
    if (row.entry() && row.entry()->kind == events::JournalKind::ClusterJoined) {
        return m_localName ? m_localName->escaped() : tr("Local node");
    }
    const NodeNames nodes = row.nodes();
    if (nodes.size() > 1) {
        return ConsoleRow::tr("%n node(s)", nullptr, static_cast<int>(nodes.size()));
    }
    QString text = row.text(ConsoleRow::Node);
    if (row.message() && text == TextFormat::placeholder()) {
        return row.text(ConsoleRow::Kind);
    }
    if (nodes.isEmpty()) {
        return text;
    }
    if (row.entry() && isNamedInTitle(*row.entry())) {
        return tr("Finding");
    }
    if (row.entry() && row.entry()->identity) {
        return labelNode(nodes.first(), row.entry()->identity->address(), m_domain);
    }
    return labelNode(nodes.first(), findAddress(m_status.get(), nodes.first().wireBytes()),
                     m_domain);
}

QString ConsoleModel::describeSender(const ConsoleRow& row) const {
    const events::MessageRecord& message = *row.message();
    if (message.isOutgoing()) {
        const bool isFromLocalNode = message.hasCallback && m_localName;
        return isFromLocalNode ? m_localName->escaped() : QStringLiteral("Swimscope");
    }
    if (row.text(ConsoleRow::Node) == TextFormat::placeholder()) {
        return TextFormat::placeholder();
    }
    const std::string origin = message.origin();
    return labelNode(NodeName(origin), findAddress(m_status.get(), origin), m_domain);
}

std::optional<OutgoingMessage> ConsoleModel::makeFollowUp(
    const events::MessageRecord& broadcast) const {
    if (broadcast.delivery != events::Delivery::Broadcast || !broadcast.isOutgoing()) {
        return std::nullopt;
    }
    if (broadcast.isPending || broadcast.omitted > 0 || events::isRelayedUnseen(broadcast)) {
        return std::nullopt;
    }
    NodeNames nodes = listUnknownRecipients(broadcast);
    nodes.removeIf([this](const NodeName& node) {
        const diagnosis::MemberStatus* member =
            m_status ? m_status->find(node.wireBytes()) : nullptr;
        return m_status &&
               (member == nullptr || !wire::isLiveState(diagnosis::toNodeState(member->verdict())));
    });
    for (const auto& line : std::views::reverse(m_messages.lines)) {
        const events::MessageRef later = line.content.message();
        if (later->id == broadcast.id) {
            break;
        }
        if (later->delivery == events::Delivery::Reliable &&
            *later->payload == *broadcast.payload) {
            for (const std::string& node : later->addressees) {
                nodes.removeOne(NodeName(node));
            }
        }
    }
    if (nodes.isEmpty()) {
        return std::nullopt;
    }
    OutgoingMessage followUp = OutgoingMessage::fromRecord(broadcast);
    followUp.delivery = events::Delivery::Reliable;
    followUp.nodes = nodes.mid(0, MessageDraft::kMaxRecipients);
    return followUp;
}

ExportTable ConsoleModel::exportRows(const QList<int>& rows) const {
    std::vector<ConsoleRow> copies;
    copies.reserve(static_cast<std::size_t>(rows.size()));
    for (const int row : rows) {
        copies.push_back(at(row));
    }
    return ConsoleRow::makeTable(std::move(copies), m_paths);
}

void ConsoleModel::apply(const std::vector<events::FeedRecord>& records) {
    Lines added;
    std::vector<Line*> updated;
    const events::JournalHistory* history = nullptr;
    bool hasMessages = false;
    for (const events::FeedRecord& record : records) {
        if (record.as<events::JournalEntry>()) {
            addEntry(record);
        } else if (record.as<events::MessageRecord>()) {
            storeMessage(record, added, updated);
            hasMessages = true;
        } else if (const auto* latest = record.as<events::JournalHistory>()) {
            history = latest;
        } else if (const auto* update = record.as<events::StatusUpdate>()) {
            m_status = update->status;
            m_domain = SharedDomain(m_status.get());
        } else if (const auto* start = record.asChangeOf(events::SessionUpdate::Part::Start)) {
            if (const auto name = NodeName::fromOptionalField(start->started->name)) {
                m_localName = name;
            }
        }
    }
    if (history) {
        setHistory(*history);
    }
    m_search.resume();
    for (Line* line : updated) {
        updateRow(*line);
    }
    announceMessages(added);
    discardOldest(m_entries, kMaxEntries, kMaxEntryBytes);
    discardOldest(m_routine, kMaxRoutineEntries, kMaxEntryBytes);
    shortenOldPayloads();
    discardOldest(m_messages, kMaxMessages, kMaxMessageBytes);
    if (hasMessages) {
        Q_EMIT messagesChanged();
    }
}

ConsoleModel::Line& ConsoleModel::append(Log& log, const events::FeedRecord& record,
                                         ConsoleRow content, std::size_t bytes) {
    const double offset = base::toSeconds(record.wallTime.time_since_epoch()) -
                          base::toSeconds(record.instant.time_since_epoch());
    if (m_clockOffsetSeconds && offset < *m_clockOffsetSeconds - kMinClockStepSeconds) {
        ++m_lastPosition.clockSteps;
    }
    m_clockOffsetSeconds = offset;
    m_lastPosition.unixMilliseconds = base::toUnixMilliseconds(content.time());
    ++m_lastPosition.number;
    log.bytes += bytes;
    log.lines.push_back({m_lastPosition, std::move(content), bytes});
    return log.lines.back();
}

void ConsoleModel::addEntry(const events::FeedRecord& record) {
    const events::JournalEntry& entry = *record.as<events::JournalEntry>();
    Log& log = entry.isRoutine ? m_routine : m_entries;
    append(log, record, ConsoleRow(entry), events::estimateSize(record));
    const auto joins = std::min<std::size_t>(entry.singleJoinCount(), kMaxRoutineEntries);
    for (std::size_t i = 0; i < joins; ++i) {
        append(m_routine, record, ConsoleRow(entry.makeSingleJoin(i)), sizeof(Line));
    }
}

void ConsoleModel::storeMessage(const events::FeedRecord& record, Lines& added,
                                std::vector<Line*>& updated) {
    const auto& latest = std::get<events::MessageRef>(record.value);
    Line*& line = m_messageLines[latest->id];
    if (line == nullptr) {
        line = &append(m_messages, record, ConsoleRow(latest, m_schema), latest->memoryUsage());
        added.push_back(line);
        return;
    }
    replaceMessage(*line, events::keepLongerPayload(latest, *line->content.message()));
    updated.push_back(line);
}

void ConsoleModel::replaceMessage(Line& line, const events::MessageRef& message) {
    const std::size_t bytes = message->memoryUsage();
    m_messages.bytes = m_messages.bytes - line.bytes + bytes;
    line.bytes = bytes;
    if (!line.cells.empty() && message->payload->size() > line.content.message()->payload->size()) {
        // The cells determine the place of the row.
        hideLines({&line});
        line.cells.clear();
    }
    line.content = ConsoleRow(message, m_schema);
}

void ConsoleModel::shortenOldPayloads() {
    for (Line& line : m_messages.lines) {
        if (m_messages.bytes <= kMaxMessageBytes) {
            return;
        }
        if (line.bytes > kMaxPayloadBytes &&
            line.content.message()->payload->size() > kMaxPayloadBytes) {
            auto shortened = std::make_shared<events::MessageRecord>(*line.content.message());
            shortened->truncatePayload(kMaxPayloadBytes);
            replaceMessage(line, shortened);
            updateRow(line);
        }
    }
}

std::vector<events::MessageRef> ConsoleModel::listMessages() const {
    std::vector<events::MessageRef> messages;
    for (const Line& line : m_messages.lines) {
        messages.push_back(line.content.message());
    }
    return messages;
}

std::vector<events::MessageRef> ConsoleModel::listShownMessages() const {
    std::vector<events::MessageRef> messages;
    for (const Line* line : m_rows) {
        if (events::MessageRef shown = line->content.message()) {
            messages.push_back(std::move(shown));
        }
    }
    return messages;
}

std::vector<ConsoleRow> ConsoleModel::listLatestMessages(std::size_t count) const {
    std::vector<ConsoleRow> latest;
    for (const Line& line : std::views::reverse(m_messages.lines)) {
        if (latest.size() == count) {
            break;
        }
        if (m_range.contains(line.content.time())) {
            latest.push_back(line.content);
        }
    }
    return {latest.rbegin(), latest.rend()};
}

void ConsoleModel::setHistory(const events::JournalHistory& history) {
    rearrange([&] {
        m_history = {};
        std::int64_t number = -std::ssize(*history.entries);
        for (const events::JournalEntry& entry : *history.entries) {
            m_history.lines.push_back(
                {.position = {0, base::toUnixMilliseconds(entry.time), number},
                 .content = ConsoleRow(entry),
                 .match = m_filter.isEmpty() ? filter::Match::Yes : filter::Match::No});
            ++number;
        }
        rebuildRows();
    });
}

void ConsoleModel::announceMessages(const Lines& added) {
    for (const Line* line : added) {
        const events::MessageRef record = line->content.message();
        if (!record || !record->isOutgoing()) {
            continue;
        }
        // An update can restore a discarded row, which has already been announced.
        if (record->isUpdate && m_messages.discarded > 0) {
            continue;
        }
        Q_EMIT sentMessageAdded(record->id);
    }
}

void ConsoleModel::discardOldest(Log& log, int maxLines, std::size_t maxBytes) {
    Lines oldest;
    for (const Line& line : log.lines) {
        if (std::ssize(log.lines) - std::ssize(oldest) <= maxLines && log.bytes <= maxBytes) {
            break;
        }
        oldest.push_back(&line);
        log.bytes -= line.bytes;
    }
    log.discarded += oldest.size();
    log.searched -= std::min(log.searched, oldest.size());
    hideLines(oldest);
    for (const Line* line : oldest) {
        if (const events::MessageRef record = line->content.message()) {
            m_messageLines.erase(record->id);
        }
    }
    log.lines.erase(log.lines.begin(), log.lines.begin() + std::ssize(oldest));
}

void ConsoleModel::clear() {
    beginResetModel();
    m_rows.clear();
    m_status.reset();
    m_domain = {};
    m_localName.reset();
    m_history = {};
    m_entries = {};
    m_routine = {};
    m_messages = {};
    m_messageLines.clear();
    m_lastPosition = {};
    m_clockOffsetSeconds.reset();
    endResetModel();
}

FilterError ConsoleModel::setFilter(const QString& text) {
    m_filter = Filter(text, filter::messageFields());
    restartSearch();
    return m_filter.error();
}

void ConsoleModel::setDecoding(payload::SchemaRef schema, std::vector<payload::FieldPath> columns) {
    if (schema == m_schema && columns == m_paths) {
        return;
    }
    const bool hasOtherColumns = columns != m_paths;
    if (hasOtherColumns && !m_paths.empty()) {
        m_requestedOrder = {};
    }
    rearrange([&] {
        m_order = {};
        m_schema = std::move(schema);
        for (Line& line : m_messages.lines) {
            line.content = ConsoleRow(line.content.message(), m_schema);
            line.cells.clear();
        }
        rebuildRows();
    });
    if (hasOtherColumns) {
        replaceColumns(std::move(columns));
    }
    restartSearch();
}

void ConsoleModel::replaceColumns(std::vector<payload::FieldPath> columns) {
    if (!m_paths.empty()) {
        beginRemoveColumns({}, ConsoleRow::ColumnCount, columnCount() - 1);
        m_paths.clear();
        endRemoveColumns();
    }
    if (!columns.empty()) {
        beginInsertColumns({}, ConsoleRow::ColumnCount,
                           ConsoleRow::ColumnCount + static_cast<int>(columns.size()) - 1);
        m_paths = std::move(columns);
        for (const Line& line : m_messages.lines) {
            line.cells.clear();
        }
        endInsertColumns();
    }
}

void ConsoleModel::sort(int column, Qt::SortOrder order) {
    const bool isField = column >= ConsoleRow::ColumnCount && column < columnCount();
    m_requestedOrder =
        isField ? Order{static_cast<std::size_t>(column - ConsoleRow::ColumnCount), order}
                : Order();
    m_search.resume();
}

void ConsoleModel::restartSearch() {
    for (Log* log : listLogs()) {
        log->searched = 0;
    }
    m_search.start();
}

bool ConsoleModel::searchSlice() {
    const bool readsContent = !m_filter.isEmpty() || !m_paths.empty();
    Lines shown;
    Lines hidden;
    for (Log* log : listLogs()) {
        for (; log->searched < log->lines.size() && m_search.hasBudget(); ++log->searched) {
            Line& line = log->lines[log->searched];
            line.match = matchFilter(line.content);
            readCells(line);
            if (line.hasRow != isShown(line)) {
                (line.hasRow ? hidden : shown).push_back(&line);
            }
            if (readsContent) {
                const events::MessageRef message = line.content.message();
                m_search.charge(kSearchBytesPerLine + (message ? message->payload->size() : 0));
            }
        }
    }
    const bool hasRemainingLines = !m_search.hasBudget();
    hideLines(std::move(hidden));
    showLines(std::move(shown));
    if (!hasRemainingLines && m_order != m_requestedOrder) {
        rearrange([this] {
            m_order = m_requestedOrder;
            rebuildRows();
        });
    }
    return hasRemainingLines;
}

int ConsoleModel::countUnsearchedMessages() const {
    if (m_filter.isEmpty() || m_hiddenGroups.contains(Messages)) {
        return 0;
    }
    return static_cast<int>(std::ranges::count_if(m_messages.lines, [this](const Line& line) {
        return line.match == filter::Match::Unknown && m_range.contains(line.content.time());
    }));
}

void ConsoleModel::setGroupVisible(Group group, bool isVisible) {
    if (isVisible) {
        m_hiddenGroups.erase(group);
    } else {
        m_hiddenGroups.insert(group);
    }
    rearrange([this] { rebuildRows(); });
}

void ConsoleModel::setRange(const recording::TimeRange& range) {
    if (m_range != range) {
        m_range = range;
        rearrange([this] { rebuildRows(); });
    }
}

int ConsoleModel::totalCount() const {
    return static_cast<int>(m_history.lines.size() + m_entries.lines.size() +
                            m_routine.lines.size() + m_messages.lines.size());
}

/// Lets the user search for the address that replaces a generated name.
bool ConsoleModel::matchesAddress(const ConsoleRow& row, const FilterTerm& term) const {
    // Looking up the label of every row would slow down other searches.
    if (!term.token.value.contains('.') && !term.token.value.contains(':')) {
        return false;
    }
    return term.field.value_or(filter::NodeField) == filter::NodeField &&
           matchesText(term, describeSubject(row));
}

filter::Match ConsoleModel::matchFilter(const ConsoleRow& row) const {
    if (m_filter.isEmpty()) {
        return filter::Match::Yes;
    }
    std::optional<filter::MessageMatcher> matcher;
    if (!row.entry()) {
        matcher.emplace(row.makeMatcher());
    }
    return m_filter.evaluate([&](const FilterTerm& term) {
        if (row.matchesTime(term) || matchesAddress(row, term)) {
            return filter::Match::Yes;
        }
        if (matcher) {
            return matcher->match(term);
        }
        return row.matchesEntry(term) ? filter::Match::Yes : filter::Match::No;
    });
}

const std::vector<FieldCell>& ConsoleModel::readCells(const Line& line) const {
    if (!line.content.entry() && line.cells.empty() && !m_paths.empty()) {
        filter::MessageMatcher matcher = line.content.makeMatcher();
        for (const payload::FieldPath& path : m_paths) {
            line.cells.push_back(matcher.readField(path));
        }
    }
    return line.cells;
}

bool ConsoleModel::isShown(const Line& line) const {
    const ConsoleRow& row = line.content;
    if (!isUrgentRow(row) && m_hiddenGroups.contains(findConsoleGroup(row))) {
        return false;
    }
    return line.match == filter::Match::Yes && m_range.contains(row.time());
}

bool ConsoleModel::isBefore(const Line* a, const Line* b) const {
    if (m_order.field) {
        static const FieldCell kNoCell;
        const auto findCell = [this](const Line* line) -> const FieldCell& {
            return line->content.entry() ? kNoCell : readCells(*line)[*m_order.field];
        };
        if (const auto order = compareFieldCells(findCell(a), findCell(b), m_order.direction);
            order != 0) {
            return order < 0;
        }
    }
    return a->position < b->position;
}

int ConsoleModel::lowerBound(const Line& line) const {
    return static_cast<int>(std::ranges::lower_bound(m_rows, &line, lineOrder()) - m_rows.begin());
}

int ConsoleModel::findRow(const Line& line) const {
    const int row = lowerBound(line);
    return row < rowCount() && m_rows[static_cast<std::size_t>(row)]->position == line.position
               ? row
               : -1;
}

void ConsoleModel::showLines(Lines lines) {
    if (lines.empty()) {
        return;
    }
    for (const Line* line : lines) {
        line->hasRow = true;
    }
    if (!std::ranges::is_sorted(lines, lineOrder())) {
        std::ranges::sort(lines, lineOrder());
    }
    const int first = lowerBound(*lines.front());
    if (first == lowerBound(*lines.back())) {
        beginInsertRows({}, first, first + static_cast<int>(lines.size()) - 1);
        m_rows.insert(m_rows.begin() + first, lines.begin(), lines.end());
        endInsertRows();
        return;
    }
    rearrange([&] {
        const auto added = m_rows.insert(m_rows.end(), lines.begin(), lines.end());
        std::inplace_merge(m_rows.begin() + first, added, m_rows.end(), lineOrder());
    });
}

void ConsoleModel::hideLines(Lines lines) {
    const auto lacksRow = [](const Line* line) { return !line->hasRow; };
    std::erase_if(lines, lacksRow);
    if (lines.empty()) {
        return;
    }
    rearrange([&] {
        const auto [first, last] = std::ranges::minmax(lines, lineOrder());
        const auto begin = m_rows.begin() + findRow(*first);
        const auto end = m_rows.begin() + findRow(*last) + 1;
        for (const Line* line : lines) {
            line->hasRow = false;
        }
        m_rows.erase(std::remove_if(begin, end, lacksRow), end);
    });
}

void ConsoleModel::updateRow(Line& line) {
    line.match = matchFilter(line.content);
    const int row = findRow(line);
    if (!isShown(line)) {
        hideLines({&line});
    } else if (row < 0) {
        showLines({&line});
    } else {
        Q_EMIT dataChanged(index(row, 0), index(row, columnCount() - 1));
    }
}

void ConsoleModel::rebuildRows() {
    Lines shown;
    for (const Log* log : listLogs()) {
        for (const Line& line : log->lines) {
            line.hasRow = isShown(line);
            if (line.hasRow) {
                shown.push_back(&line);
            }
        }
    }
    std::ranges::sort(shown, lineOrder());
    m_rows.assign(shown.begin(), shown.end());
}

void ConsoleModel::rearrange(const std::function<void()>& change) {
    // A change can destroy the line of an entry, whose place depends only on its position.
    using Key = std::pair<Position, const Line*>;
    Line entry{{}, ConsoleRow(events::JournalEntry())};
    changeRows(
        change,
        [this](int row) {
            const Line* line = m_rows[static_cast<std::size_t>(row)];
            return Key(line->position, line->content.entry() ? nullptr : line);
        },
        [&](const Key& key) {
            entry.position = key.first;
            return findRow(key.second != nullptr ? *key.second : entry);
        });
}

}  // namespace swimscope::gui

#include "moc_console_model.cpp"
