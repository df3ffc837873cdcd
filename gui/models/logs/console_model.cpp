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

int ConsoleModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_rows.size());
}

int ConsoleModel::columnCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : ConsoleRow::ColumnCount;
}

QVariant ConsoleModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid() || index.row() >= rowCount()) {
        return {};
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
    return QStringList{tr("Time"), tr("Type"), tr("Node"), tr("Details"), tr("Result or source"),
                       tr("Call")}
        .value(section);
}

events::MessageRef ConsoleModel::message(int row) const {
    return row >= 0 && row < rowCount() ? at(row).message() : nullptr;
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
    return ConsoleRow::makeTable(std::move(copies));
}

void ConsoleModel::apply(const std::vector<events::FeedRecord>& records) {
    Lines added;
    Lines updated;
    const events::JournalHistory* history = nullptr;
    bool hasMessages = false;
    for (const events::FeedRecord& record : records) {
        if (record.as<events::JournalEntry>()) {
            addEntry(record, added);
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
    showLines(added);
    for (const Line* line : updated) {
        updateRow(*line);
    }
    if (history) {
        setHistory(*history);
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

void ConsoleModel::addEntry(const events::FeedRecord& record, Lines& added) {
    const events::JournalEntry& entry = *record.as<events::JournalEntry>();
    Log& log = entry.isRoutine ? m_routine : m_entries;
    added.push_back(&append(log, record, ConsoleRow(entry), events::estimateSize(record)));
    const auto joins = std::min<std::size_t>(entry.singleJoinCount(), kMaxRoutineEntries);
    for (std::size_t i = 0; i < joins; ++i) {
        added.push_back(
            &append(m_routine, record, ConsoleRow(entry.makeSingleJoin(i)), sizeof(Line)));
    }
}

void ConsoleModel::storeMessage(const events::FeedRecord& record, Lines& added, Lines& updated) {
    const auto& latest = std::get<events::MessageRef>(record.value);
    Line*& line = m_messageLines[latest->id];
    if (line == nullptr) {
        line = &append(m_messages, record, ConsoleRow(latest), latest->memoryUsage());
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
    line.content = ConsoleRow(message);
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
        m_history.clear();
        std::int64_t number = -std::ssize(*history.entries);
        for (const events::JournalEntry& entry : *history.entries) {
            m_history.push_back(
                {{0, base::toUnixMilliseconds(entry.time), number}, ConsoleRow(entry)});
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
        if (const int row = findRow(line->position); row >= 0) {
            Q_EMIT sentMessageAdded(row);
        }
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
        if (const events::MessageRef record = line.content.message()) {
            m_messageLines.erase(record->id);
        }
    }
    log.discarded += oldest.size();
    hideLines(oldest);
    log.lines.erase(log.lines.begin(), log.lines.begin() + std::ssize(oldest));
}

void ConsoleModel::clear() {
    beginResetModel();
    m_rows.clear();
    m_status.reset();
    m_domain = {};
    m_localName.reset();
    m_history.clear();
    m_entries = {};
    m_routine = {};
    m_messages = {};
    m_messageLines.clear();
    m_lastPosition = {};
    m_clockOffsetSeconds.reset();
    endResetModel();
}

FilterError ConsoleModel::setFilter(const QString& text) {
    m_filter = Filter(text, ConsoleRow::filterFields());
    rearrange([this] { rebuildRows(); });
    return m_filter.error();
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
    return static_cast<int>(m_history.size() + m_entries.lines.size() + m_routine.lines.size() +
                            m_messages.lines.size());
}

/// Lets the user search for the address that replaces a generated name.
bool ConsoleModel::matchesAddress(const ConsoleRow& row, const FilterTerm& term) const {
    // Looking up the label of every row would slow down other searches.
    if (!term.token.value.contains(u'.') && !term.token.value.contains(u':')) {
        return false;
    }
    return term.field.value_or(ConsoleRow::Node) == ConsoleRow::Node &&
           term.matchesText(describeSubject(row));
}

bool ConsoleModel::isShown(const Line& line) const {
    const ConsoleRow& row = line.content;
    if (!isUrgentRow(row) && m_hiddenGroups.contains(findConsoleGroup(row))) {
        return false;
    }
    return m_range.contains(row.time()) && m_filter.matches([&](const FilterTerm& term) {
        return row.matches(term) || matchesAddress(row, term);
    });
}

int ConsoleModel::lowerBound(const Position& position) const {
    return static_cast<int>(std::ranges::lower_bound(m_rows, position, {}, &Line::position) -
                            m_rows.begin());
}

int ConsoleModel::findRow(const Position& position) const {
    const int row = lowerBound(position);
    return row < rowCount() && m_rows[static_cast<std::size_t>(row)]->position == position ? row
                                                                                           : -1;
}

void ConsoleModel::showLines(Lines lines) {
    std::erase_if(lines, [this](const Line* line) { return !isShown(*line); });
    if (lines.empty()) {
        return;
    }
    std::ranges::sort(lines, {}, &Line::position);
    const int first = lowerBound(lines.front()->position);
    if (first == lowerBound(lines.back()->position)) {
        beginInsertRows({}, first, first + static_cast<int>(lines.size()) - 1);
        m_rows.insert(m_rows.begin() + first, lines.begin(), lines.end());
        endInsertRows();
        return;
    }
    rearrange([&] {
        m_rows.insert(m_rows.end(), lines.begin(), lines.end());
        std::ranges::sort(m_rows.begin() + first, m_rows.end(), {}, &Line::position);
    });
}

void ConsoleModel::hideLines(Lines lines) {
    std::erase_if(lines, [this](const Line* line) { return findRow(line->position) < 0; });
    if (lines.empty()) {
        return;
    }
    std::ranges::sort(lines, {}, &Line::position);
    rearrange([&] {
        const auto begin = m_rows.begin() + findRow(lines.front()->position);
        const auto end = m_rows.begin() + findRow(lines.back()->position) + 1;
        const auto isHidden = [&lines](const Line* line) {
            return std::ranges::binary_search(lines, line->position, {}, &Line::position);
        };
        m_rows.erase(std::remove_if(begin, end, isHidden), end);
    });
}

void ConsoleModel::updateRow(const Line& line) {
    const int row = findRow(line.position);
    if (row < 0) {
        showLines({&line});
    } else if (isShown(line)) {
        Q_EMIT dataChanged(index(row, 0), index(row, ConsoleRow::ColumnCount - 1));
    } else {
        hideLines({&line});
    }
}

void ConsoleModel::rebuildRows() {
    Lines shown;
    for (const auto* lines : {&m_history, &m_entries.lines, &m_routine.lines, &m_messages.lines}) {
        for (const Line& line : *lines) {
            if (isShown(line)) {
                shown.push_back(&line);
            }
        }
    }
    std::ranges::sort(shown, {}, &Line::position);
    m_rows.assign(shown.begin(), shown.end());
}

void ConsoleModel::rearrange(const std::function<void()>& change) {
    changeRows(
        change, [this](int row) { return m_rows[static_cast<std::size_t>(row)]->position; },
        [this](const Position& position) { return findRow(position); });
}

}  // namespace swimscope::gui

#include "moc_console_model.cpp"
