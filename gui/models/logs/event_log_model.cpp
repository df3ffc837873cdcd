#include "gui/models/logs/event_log_model.h"

#include <algorithm>
#include <utility>

#include "gui/models/common/event_access.h"
#include "gui/models/common/saturating.h"
#include "gui/models/common/text_format.h"
#include "gui/models/common/wall_clock.h"
#include "gui/models/logs/event_line.h"
#include "gui/models/logs/filtered_log.h"

namespace swimscope::gui {

namespace {

/// Maximum age of a line into which repeated events are merged. A later repetition starts a new
/// line, so that the log shows roughly when the repetitions occurred.
constexpr std::chrono::seconds kMergeWindow{60};

/// Upper bound on the time that gossip takes to spread. If a state change is reported again after
/// this time, it counts as a separate event.
constexpr std::chrono::seconds kDuplicateWindow{30};

/// Maximum number of changes taken from the history. Each jump of a replay formats them again.
constexpr std::size_t kMaxRecordedChanges = 3000;

/// Maximum number of lines that wait for the next status to name their peer.
constexpr std::size_t kMaxUnnamedLines = 100;

bool isLaterLine(const EventLine& a, const EventLine& b) {
    return a.instant > b.instant;
}

/// Returns the last changes and the starts and ends of the findings in `range`, sorted by time.
std::vector<events::EventRecord> collectRecordedEvents(const recording::Summary& summary,
                                                       const recording::TimeRange& range,
                                                       const WallClock& clock,
                                                       const std::set<std::string>& omittedEnds) {
    using diagnosis::FindingEvent;
    const auto toInstant = [&](base::WallTime time) { return clock.instant + (time - clock.wall); };
    std::vector<events::EventRecord> records;
    for (auto event = summary.events.rbegin();
         event != summary.events.rend() && records.size() < kMaxRecordedChanges; ++event) {
        if (range.contains(event->at)) {
            const base::Instant at = toInstant(event->at);
            records.push_back({.instant = at,
                               .wallTime = event->at,
                               .event = diagnosis::Change{event->kind, at, event->node,
                                                          event->severity, event->text}});
        }
    }
    std::ranges::reverse(records);
    for (const recording::FindingSpan& span : summary.findings) {
        const auto add = [&](base::WallTime at, FindingEvent::Kind kind,
                             diagnosis::FindingState state) {
            if (range.contains(at)) {
                diagnosis::Finding finding = span.finding;
                finding.state = state;
                records.push_back({.instant = toInstant(at),
                                   .wallTime = at,
                                   .event = FindingEvent{kind, std::move(finding)}});
            }
        };
        add(span.detectedAt, FindingEvent::Kind::Began, diagnosis::FindingState::Active);
        if (span.isResolved && !omittedEnds.contains(span.finding.id)) {
            add(std::max(span.time.until, span.detectedAt), FindingEvent::Kind::Ended,
                diagnosis::FindingState::Resolved);
        }
    }
    std::ranges::stable_sort(records, {}, &events::EventRecord::instant);
    return records;
}

bool isWithinDuplicateWindow(base::WallTime loggedAt, const events::EventRecord& report) {
    return timeBetween(loggedAt, wallTime(report)) <= kDuplicateWindow;
}

const char* severityName(EventLogModel::Severity severity) {
    switch (severity) {
        case EventLogModel::Severity::Info:
            return "info";
        case EventLogModel::Severity::Notice:
            return "notice";
        case EventLogModel::Severity::Warning:
            return "warning";
        case EventLogModel::Severity::Error:
            break;
    }
    return "error";
}

std::vector<ExportField<EventLine>> eventFields() {
    return {
        {"at", [](const EventLine& line) { return makeTimeCell(line.at); }},
        {"severity", [](const EventLine& line) { return severityName(line.severity); }},
        {"kind", [](const EventLine& line) { return line.kind; }},
        {"node", [](const EventLine& line) { return makeTextCell(line.node); }},
        {"state",
         [](const EventLine& line) {
             return line.state ? QVariant(swim::stateName(*line.state)) : QVariant();
         }},
        {"text", [](const EventLine& line) { return line.detailText(); }},
        {"source", [](const EventLine& line) { return line.source; }},
        {"call", [](const EventLine& line) { return makeTextCell(line.call); }},
        {"count",
         [](const EventLine& line) {
             return line.repeatCount > 1 ? QVariant(line.repeatCount) : QVariant();
         }},
        {"lastAt", [](const EventLine& line) { return makeTimeCell(line.lastAt); }},
    };
}

}  // namespace

EventLogModel::EventLogModel(QObject* parent) : KeyedModel(parent) {
    m_log = std::make_unique<FilteredLog<EventLine>>(
        static_cast<std::size_t>(kMaxRows), kMaxBytes,
        FilteredLog<EventLine>::RowChangeCallbacks{
            [this](int first, int last) { beginInsertRows({}, first, last); },
            [this] { endInsertRows(); },
            [this](int first, int last) { beginRemoveRows({}, first, last); },
            [this] { endRemoveRows(); }});
    reapplyFilter();
}

EventLogModel::~EventLogModel() = default;

int EventLogModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : m_log->rowCount();
}

int EventLogModel::columnCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant EventLogModel::data(const QModelIndex& index, int role) const {
    if (!checkIndex(index, CheckIndexOption::IndexIsValid)) {
        return {};
    }
    const EventLine& line = m_log->at(index.row());
    switch (role) {
        case SeverityRole:
            return static_cast<int>(line.severity);
        case MembersRole:
            return QVariant::fromValue(line.nodeNames);
        case TimeRole:
            return QVariant::fromValue(line.at);
        case ReportedAtRole:
            return QVariant::fromValue(line.reportedAt);
        case StateRole:
            return line.state ? QVariant(static_cast<int>(*line.state)) : QVariant();
        case GroupRole:
            return line.group;
        case Qt::ToolTipRole:
            if (index.column() == Time) {
                return TextFormat::dateAndTime(line.at);
            }
            if (index.column() == Note) {
                return TextFormat::toolTip(line.peer ? line.peerAddress() : line.source);
            }
            return TextFormat::toolTip(index.column() == Node ? line.node : line.detailText());
        case FilterRole:
            return makeCellTerm(line, index.column());
        case Qt::DisplayRole:
            return index.column() == Detail ? line.detailWithCount()
                                            : cellText(line, index.column());
        default:
            return {};
    }
}

QString EventLogModel::cellText(const EventLine& line, int column) const {
    switch (column) {
        case Time:
            return TextFormat::dayPrefix(line.at) +
                   TextFormat::timeOfDay(line.at, /*withMilliseconds=*/true);
        case Kind:
            return line.kind;
        case Node:
            return line.node;
        case Detail:
            return line.detailText();
        case Note:
            return line.source;
        case Call:
            return line.call;
        default:
            return {};
    }
}

QString EventLogModel::makeCellTerm(const EventLine& line, int column) const {
    const QString value =
        column == Node ? escapeOrEmpty(firstNode(line.nodeNames)) : cellText(line, column);
    for (const FilterField& field : filterFields()) {
        if (field.id == column) {
            return makeFilterTerm(field.name, QStringLiteral(":"), value);
        }
    }
    return makeFilterTerm({}, {}, value);
}

void EventLogModel::apply(const std::vector<events::EventRecord>& reports) {
    std::vector<EventLine> lines;
    std::vector<EventLine> late;
    std::erase_if(m_localStateTimes, [&](const auto& entry) {
        return !reports.empty() && !isWithinDuplicateWindow(entry.second, reports.front());
    });
    for (const events::EventRecord& report : reports) {
        if (const auto* started = std::get_if<events::SessionStarted>(&report.event)) {
            m_localName = NodeName::fromOptionalField(started->name);
        }
        if (const auto* status = eventAs<events::StatusUpdated>(report)) {
            m_peerNames.setStatus(status->status);
        }
        auto line = makeEventLine(report, m_localName);
        const bool isRepetition = m_repetitions.add(report);
        if (isRepetition && line && !m_isPassive) {
            line->isRoutine = true;
        }
        m_clock = WallClock::fromEvent(report);
        const auto* update = eventAs<diagnosis::FindingEvent>(report);
        if (line && (update != nullptr || eventAs<diagnosis::Change>(report) != nullptr)) {
            m_streamStart = std::min(m_streamStart, m_clock.wall);
        }
        if (update != nullptr && update->finding->until &&
            m_clock.toWallTime(update->finding->since) < m_streamStart) {
            m_endedFindings.insert(update->finding->id);
        }
        if (!line || isDuplicate(report, *line)) {
            continue;
        }
        if (line->isMergeable) {
            const bool wasMerged = mergeRepeatedLine(*line, lines);
            if (wasMerged) {
                continue;
            }
        }
        if (line->isRoutine) {
            ++m_routineCount;
        }
        if (line->instant < report.instant) {
            late.push_back(std::move(*line));
        } else {
            namePeer(*line, m_log->nextLineNumber(lines.size()));
            lines.push_back(std::move(*line));
        }
    }
    m_log->append(std::move(lines));
    if (std::ranges::any_of(reports, [](const auto& report) {
            return eventAs<events::StatusUpdated>(report) != nullptr;
        })) {
        nameRecentPeers();
    }
    // A change can be detected after later events were logged. Insert its line in chronological
    // order instead of appending it.
    std::ranges::stable_sort(late, {}, &EventLine::instant);
    m_log->insert(std::move(late), isLaterLine);
    for (const std::uint64_t number : std::exchange(m_updatedLines, {})) {
        emitLineChanged(number);
    }
    if (m_routineCount >= kRoutineRows) {
        dropOldRoutineLines();
    }
}

void EventLogModel::dropOldRoutineLines() {
    changeLines([this] {
        m_log->dropIf([this](const EventLine& line) {
            return line.isRoutine && line.instant <= m_routineStart;
        });
    });
    m_routineStart = m_clock.instant;
    m_routineCount = 0;
}

void EventLogModel::setHistory(const HistoryModel& history) {
    if (m_range != history.listedRange()) {
        m_range = history.listedRange();
        reapplyFilter();
    }
    const base::WallTime end = std::min(m_streamStart, m_clock.wall);
    const std::vector<events::EventRecord> records = collectRecordedEvents(
        *history.summary(),
        {history.summary()->range.from,
         std::min(history.summary()->range.until, end - std::chrono::milliseconds(1))},
        m_clock, m_endedFindings);
    recording::TimeRange period;
    if (!records.empty()) {
        period = {wallTime(records.front()), wallTime(records.back())};
    }
    // While a range slides forward, the lines stay, and so does the selection.
    const bool isLoaded = period.until == m_recorded.until && period.from >= m_recorded.from &&
                          records.size() <= m_recordedCount;
    if (isLoaded) {
        return;
    }
    m_recorded = period;
    m_recordedCount = records.size();
    std::vector<EventLine> lines;
    for (const events::EventRecord& record : records) {
        if (std::optional<EventLine> line = makeEventLine(record, {})) {
            line->isRecorded = true;
            lines.push_back(*std::move(line));
        }
    }
    changeLines([this] { m_log->dropIf(&EventLine::isRecorded); });
    m_log->insert(std::move(lines), isLaterLine);
}

bool EventLogModel::isDuplicate(const events::EventRecord& report, const EventLine& line) {
    const auto* change = eventAs<diagnosis::Change>(report);
    const bool isUpdate = eventAs<swim::NodeUpdated>(report) ||
                          (change && change->kind == diagnosis::Change::Kind::TagsChanged);
    if (!line.state && !isUpdate) {
        return false;
    }
    const std::pair key(line.nodeNames, line.state);
    if (change == nullptr) {
        m_localStateTimes[key] = line.at;
        return false;
    }
    const auto logged = m_localStateTimes.find(key);
    return logged != m_localStateTimes.end() && isWithinDuplicateWindow(logged->second, report);
}

bool EventLogModel::mergeRepeatedLine(EventLine& line, std::vector<EventLine>& batch) {
    std::erase_if(m_repeatGroups, [&](const auto& entry) {
        return timeBetween(entry.second.since, line.at) > kMergeWindow;
    });
    auto found = m_repeatGroups.find({line.source, line.detail});
    if (found == m_repeatGroups.end() && m_repeatGroups.size() >= kMaxRepeatGroups) {
        line.convertToOverflowLine();
        found = m_repeatGroups.find({line.source, line.detail});
    }
    const RepeatGroup first{m_log->nextLineNumber(batch.size()), line.at, batch.size()};
    if (found == m_repeatGroups.end()) {
        m_repeatGroups[{line.source, line.detail}] = first;
        return false;
    }
    const auto [number, since, batchIndex] = found->second;
    const bool isInBatch = number >= m_log->nextLineNumber();
    EventLine* earlier = isInBatch ? &batch[batchIndex] : m_log->find(number);
    if (earlier == nullptr) {
        found->second = first;
        return false;
    }
    ++earlier->repeatCount;
    earlier->lastAt = line.at;
    if (!isInBatch) {
        m_updatedLines.insert(number);
    }
    return true;
}

void EventLogModel::namePeer(EventLine& line, std::uint64_t number) {
    if (!line.peer) {
        return;
    }
    if (const std::optional<NodeName> name = m_peerNames.find(*line.peer)) {
        line.namePeer(*name);
    } else if (m_unnamedLines.size() < kMaxUnnamedLines) {
        m_unnamedLines.push_back(number);
    }
}

void EventLogModel::nameRecentPeers() {
    for (const std::uint64_t number : std::exchange(m_unnamedLines, {})) {
        const EventLine* line = m_log->find(number);
        if (line == nullptr || !line->peer) {
            continue;
        }
        if (const std::optional<NodeName> name = m_peerNames.find(*line->peer)) {
            m_log->updateLine(number, [&name](EventLine& named) { named.namePeer(*name); });
            m_updatedLines.insert(number);
        }
    }
}

void EventLogModel::emitLineChanged(std::uint64_t number) {
    const int row = m_log->findRow(number);
    if (row >= 0) {
        Q_EMIT dataChanged(index(row, Detail), index(row, Note));
    }
}

void EventLogModel::clear() {
    beginResetModel();
    m_log->clear();
    m_repeatGroups.clear();
    m_routineCount = 0;
    m_routineStart = base::Instant::min();
    m_repetitions = {};
    m_peerNames = {};
    m_unnamedLines.clear();
    m_localStateTimes.clear();
    m_clock = {};
    m_streamStart = base::WallTime::max();
    m_endedFindings.clear();
    m_recorded = {};
    m_recordedCount = 0;
    endResetModel();
}

FilterError EventLogModel::setFilter(const QString& text) {
    m_filter = Filter(text, filterFields());
    reapplyFilter();
    return m_filter.error();
}

void EventLogModel::setGroupVisible(Group group, bool visible) {
    if (visible) {
        m_hiddenGroups.erase(group);
    } else {
        m_hiddenGroups.insert(group);
    }
    reapplyFilter();
}

void EventLogModel::setRoutineVisible(bool visible) {
    if (m_isRoutineVisible != visible) {
        m_isRoutineVisible = visible;
        reapplyFilter();
    }
}

void EventLogModel::reapplyFilter() {
    changeLines([this] { m_log->setFilter(std::bind_front(&EventLogModel::matches, this)); });
}

void EventLogModel::changeLines(const std::function<void()>& change) {
    changeRows(
        change, [this](int row) { return m_log->lineNumberAt(row); },
        [this](std::uint64_t number) { return m_log->findRow(number); });
}

int EventLogModel::totalCount() const {
    return static_cast<int>(m_log->size());
}

bool EventLogModel::hasDroppedLines() const {
    return m_log->hasDroppedLines() || m_recordedCount >= kMaxRecordedChanges;
}

std::optional<base::WallTime> EventLogModel::recordedUntil() const {
    if (m_recordedCount == 0) {
        return std::nullopt;
    }
    return m_recorded.until;
}

ExportTable EventLogModel::exportRows(const QList<int>& rows) const {
    std::vector<EventLine> lines;
    lines.reserve(static_cast<std::size_t>(rows.size()));
    for (const int row : rows) {
        lines.push_back(m_log->at(row));
    }
    return makeExportTable(QStringLiteral("events"), eventFields(), std::move(lines));
}

bool EventLogModel::matches(const EventLine& line) const {
    // A live session must not hide a warning, but a capture has one for every suspicion.
    const bool isUrgent = !m_isPassive && line.severity >= Severity::Warning;
    const bool isInShownGroup = isUrgent || !m_hiddenGroups.contains(line.group);
    const bool isSelected = line.isRoutine ? m_isRoutineVisible : isInShownGroup;
    if (!isSelected || !m_range.contains(line.at)) {
        return false;
    }
    return m_filter.matches([&](const FilterTerm& term) {
        if (!term.field) {
            return term.matchesAny({line.detailText(), line.node, line.kind, line.source, line.call,
                                    line.peerAddress()}) ||
                   term.matchesText(cellText(line, Time));
        }
        if (term.field == Note && line.peer) {
            return term.matchesAny({line.source, line.peerAddress()});
        }
        return term.field == Node ? term.matchesAny(escapeAll(line.nodeNames))
                                  : term.matchesText(cellText(line, *term.field));
    });
}

const FilteredLog<EventLine>& EventLogModel::lines() const {
    return *m_log;
}

}  // namespace swimscope::gui

#include "moc_event_log_model.cpp"
