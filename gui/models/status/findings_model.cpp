#include "gui/models/status/findings_model.h"

#include <algorithm>
#include <set>
#include <utility>
#include <variant>

#include "engine/diagnosis/formatting.h"
#include "engine/diagnosis/headline.h"
#include "engine/recording/timeline/wall_time_scale.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/saturating.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {

namespace {

constexpr std::size_t kMaxEndedFindings = 1000;

}  // namespace

base::WallTime FindingsModel::Row::timeOf(const diagnosis::FindingStage& stage) const {
    return addSaturating(since, stage.offset);
}

FindingsModel::FindingsModel(QObject* parent) : KeyedModel(parent) {}

int FindingsModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_rows.size());
}

int FindingsModel::columnCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : ColumnCount;
}

QString FindingsModel::severityLabel(diagnosis::Severity severity) {
    switch (severity) {
        case diagnosis::Severity::Critical:
            return tr("Critical");
        case diagnosis::Severity::Warning:
            return tr("Warning");
        case diagnosis::Severity::Info:
            break;
    }
    return tr("Info");
}

int FindingsModel::activeCount() const {
    return m_status ? static_cast<int>(m_status->findings.size()) : 0;
}

QString FindingsModel::summarize(const Row& row) {
    const diagnosis::Finding& finding = *row.finding;
    QString severity = severityLabel(finding.severity);
    if (finding.occurrences > 1) {
        severity += QStringLiteral(" · ") + translatePhrase(diagnosis::formatEpisodes(finding));
    }
    const QString since = TextFormat::findingStart(row.since, finding.startMargin);
    if (row.until) {
        return tr("%1 · Resolved · Began %2 · Ended %3")
            .arg(severity, since, TextFormat::findingEnd(*row.until, row.endMargin));
    }
    if (finding.state == diagnosis::FindingState::Recovering) {
        return tr("%1 · Recovering · Began %2").arg(severity, since);
    }
    return (finding.isAcknowledged ? tr("%1 · Acknowledged · Began %2")
                                   : tr("%1 · Active · Began %2"))
        .arg(severity, since);
}

QVariant FindingsModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid() || index.row() >= rowCount()) {
        return {};
    }
    const Row& row = m_rows[static_cast<std::size_t>(index.row())];
    const diagnosis::Finding& finding = *row.finding;
    switch (role) {
        case Qt::DisplayRole:
            if (index.column() == Since) {
                return TextFormat::findingStart(row.since, finding.startMargin);
            }
            return index.column() == Severity ? severityLabel(finding.severity)
                                              : translateCapitalized(finding.text);
        case Qt::AccessibleTextRole:
            return tr("%1: %2", "severity, finding")
                .arg(summarize(row), translateCapitalized(finding.text));
        case SeverityRole:
            return static_cast<int>(finding.severity);
        case SinceRole:
            return QVariant::fromValue(row.since);
        case DurationEstimatedRole:
            return !finding.isStartObserved() || row.endMargin != base::Duration();
        case UntilRole:
            return row.until ? QVariant::fromValue(*row.until) : QVariant();
        case SummaryRole:
            return summarize(row);
        case StageTimesRole:
        case StageTextsRole: {
            QStringList cells;
            for (const diagnosis::FindingStage& stage : finding.stages) {
                cells << (role == StageTimesRole ? TextFormat::shortTime(row.timeOf(stage))
                                                 : translateCapitalized(stage.text));
            }
            return cells;
        }
        case EvidenceRole:
            return translatePhrase(finding.evidence);
        case AdviceRole:
            return row.until ? QString() : translatePhrase(finding.advice);
        case NodesRole:
            return QVariant::fromValue(toNodeNames(finding.nodes));
        case CandidatesRole:
            return translatePhrase(diagnosis::formatCandidates(finding.candidates));
        case AcknowledgmentRole:
            return QVariant::fromValue(row.until ? Acknowledgment()
                                                 : Acknowledgment(finding, *m_status));
        case IsConnectivityRole:
            return diagnosis::pageForCause(finding.cause) ==
                   diagnosis::Headline::Page::Connectivity;
        case IdRole:
            return TextFormat::escapeName(finding.id);
        default:
            return {};
    }
}

QVariant FindingsModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole) {
        return {};
    }
    return QStringList{tr("Severity"), tr("Finding"), tr("Since")}.value(section);
}

void FindingsModel::apply(const std::vector<events::EventRecord>& reports) {
    bool hasChanged = false;
    for (const events::EventRecord& report : reports) {
        const WallClock clock = WallClock::fromEvent(report);
        const auto* event = std::get_if<diagnosis::FindingEvent>(&report.event);
        if (const auto* update = std::get_if<events::StatusUpdated>(&report.event)) {
            m_status = update->status;
            m_clock = clock;
            m_headline = {m_status, m_clock};
            hasChanged = true;
        } else if (event != nullptr && event->finding->until) {
            const auto finding = std::make_shared<const diagnosis::Finding>(*event->finding);
            m_ended.push_front({finding, clock.toWallTime(finding->since),
                                clock.toWallTime(*finding->until), finding->endMargin});
            m_ended.resize(std::min(m_ended.size(), kMaxEndedFindings));
            hasChanged = true;
        }
    }
    if (hasChanged) {
        updateRows();
        Q_EMIT statusUpdated();
    }
}

void FindingsModel::setHistory(const HistoryModel& history) {
    m_summary = history.summary();
    m_range = history.listedRange();
    m_cursor = history.cursor().value_or(base::WallTime::max());
    updateRows();
}

std::vector<FindingsModel::Row> FindingsModel::collectRows() const {
    std::vector<Row> rows;
    std::set<std::string_view> ids;
    if (m_status) {
        for (const diagnosis::Finding& finding : m_status->findings) {
            ids.insert(finding.id);
            rows.push_back({{m_status, &finding}, m_clock.toWallTime(finding.since)});
        }
    }
    const auto addEnded = [&](const Row& row) {
        if (*row.until > m_cursor ||
            !overlaps(recording::TimeRange{row.since, *row.until}, m_range)) {
            return;
        }
        const bool isNew = ids.insert(row.finding->id).second;
        if (isNew) {
            rows.push_back(row);
        }
    };
    std::ranges::for_each(m_ended, addEnded);
    for (const recording::FindingSpan& span : m_summary->findings) {
        // Before the first status, an unresolved finding may still be restored.
        if (span.isResolved || m_status) {
            addEnded({{m_summary, &span.finding},
                      span.time.from,
                      span.time.until,
                      span.isResolved ? span.finding.endMargin : diagnosis::kUnboundedMargin});
        }
    }
    std::ranges::stable_sort(rows.begin() + activeCount(), rows.end(), std::greater(), &Row::since);
    return rows;
}

void FindingsModel::updateRows() {
    std::vector<Row> rows = collectRows();
    const auto update = [&] { m_rows = std::move(rows); };
    // The title and the state determine the height of a row.
    const auto hasSameLayout = [](const Row& a, const Row& b) {
        const bool hasSameState = a.finding->state == b.finding->state &&
                                  a.finding->isAcknowledged == b.finding->isAcknowledged &&
                                  a.until.has_value() == b.until.has_value();
        return hasSameState && a.finding->id == b.finding->id && a.finding->text == b.finding->text;
    };
    if (!std::ranges::equal(rows, m_rows, hasSameLayout)) {
        changeRows(
            update, [this](int row) { return keyAt(row); },
            [this](const std::optional<QString>& key) { return key ? findRow(*key) : -1; });
    } else if (!rows.empty()) {
        update();
        Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, ColumnCount - 1));
    }
    Q_EMIT rowsUpdated();
}

void FindingsModel::markEnded() {
    m_headline.markEnded();
    Q_EMIT statusUpdated();
}

void FindingsModel::clear() {
    beginResetModel();
    m_status = nullptr;
    m_headline = {};
    m_clock = {};
    m_ended.clear();
    m_rows.clear();
    endResetModel();
    Q_EMIT rowsUpdated();
    Q_EMIT statusUpdated();
}

int FindingsModel::countBySeverity(diagnosis::Severity severity) const {
    if (!m_status) {
        return 0;
    }
    return static_cast<int>(std::count_if(
        m_status->findings.begin(), m_status->findings.end(), [severity](const auto& finding) {
            return finding.severity == severity && finding.state == diagnosis::FindingState::Active;
        }));
}

std::optional<QString> FindingsModel::keyAt(int row) const {
    if (row < 0 || row >= rowCount()) {
        return std::nullopt;
    }
    return TextFormat::escapeName(m_rows[static_cast<std::size_t>(row)].finding->id);
}

int FindingsModel::findRow(const QString& key) const {
    for (int row = 0; row < rowCount(); ++row) {
        if (keyAt(row) == key) {
            return row;
        }
    }
    return -1;
}

QString FindingsModel::toPlainText(int row) const {
    const Row& entry = m_rows[static_cast<std::size_t>(row)];
    const diagnosis::Finding& item = *entry.finding;
    const auto format = [](base::WallTime time) { return TextFormat::isoTime(time).toStdString(); };
    QString text =
        QStringLiteral("[%1] %2\nID %3\nbegan %4\n")
            .arg(QLatin1String(diagnosis::severityName(item.severity)), englishText(item.text),
                 TextFormat::escapeName(item.id),
                 englishText(diagnosis::formatStart(entry.since, item.startMargin, format)));
    if (entry.until) {
        text += QStringLiteral("ended %1\n")
                    .arg(englishText(diagnosis::formatEnd(*entry.until, entry.endMargin, format)));
    }
    for (const diagnosis::FindingStage& stage : item.stages) {
        text += QStringLiteral("%1  %2\n")
                    .arg(TextFormat::isoTime(entry.timeOf(stage)), englishText(stage.text));
    }
    if (item.occurrences > 1) {
        text += englishText(diagnosis::formatEpisodes(item)) + QLatin1Char('\n');
    }
    for (const QString& line : englishText(item.evidence)) {
        text += QStringLiteral("- ") + line + QLatin1Char('\n');
    }
    for (const QString& line : englishText(diagnosis::formatCandidates(item.candidates))) {
        text += QStringLiteral("Possible cause: %1\n").arg(line);
    }
    return entry.until ? text : text + englishText(item.advice) + QLatin1Char('\n');
}

ExportTable FindingsModel::exportRows(const QList<int>& rows) const {
    std::vector<Row> findings;
    for (const int row : rows) {
        findings.push_back(m_rows[static_cast<std::size_t>(row)]);
    }
    const std::vector<ExportField<Row>> fields{
        {"id", [](const Row& r) { return TextFormat::escapeName(r.finding->id); }},
        {"state",
         [](const Row& r) {
             return findingStateName(r.until ? diagnosis::FindingState::Resolved
                                             : r.finding->state);
         }},
        {"cause", [](const Row& r) { return r.finding->code(); }},
        {"severity", [](const Row& r) { return severityName(r.finding->severity); }},
        {"text", [](const Row& r) { return englishText(r.finding->text); }},
        {"evidence", [](const Row& r) { return englishText(r.finding->evidence); }},
        {"advice", [](const Row& r) { return englishText(r.finding->advice); }},
        {"nodes", [](const Row& r) { return TextFormat::escapeNames(r.finding->nodes); }},
        {"since", [](const Row& r) { return makeTimeCell(r.since); }},
        {"sinceBefore", [](const Row& r) { return !r.finding->isStartObserved(); }},
        {"until", [](const Row& r) { return makeTimeCell(r.until); }},
        {"untilAfter", [](const Row& r) { return r.endMargin != base::Duration(); }},
        {"candidates",
         [](const Row& r) { return englishText(formatCandidates(r.finding->candidates)); }},
        {"occurrences", [](const Row& r) { return static_cast<int>(r.finding->occurrences); }},
    };
    return makeExportTable(QStringLiteral("findings"), fields, std::move(findings));
}

}  // namespace swimscope::gui

#include "moc_findings_model.cpp"
