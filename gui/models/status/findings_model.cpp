#include "gui/models/status/findings_model.h"

#include <algorithm>
#include <set>
#include <utility>
#include <variant>

#include "engine/monitor/diagnosis/findings/refinement.h"
#include "engine/monitor/diagnosis/status/formatting.h"
#include "engine/monitor/recording/timeline/wall_time_scale.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/saturating.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {

using recording::FindingSpan;
using recording::RecordedIncident;

namespace {

QString formatForTicket(const FindingSpan& span) {
    const diagnosis::Finding& item = span.finding;
    const auto format = [](base::WallTime time) { return TextFormat::isoTime(time).toStdString(); };
    QString text =
        QStringLiteral("[%1] %2\nID %3\nbegan %4\n")
            .arg(QLatin1String(diagnosis::severityName(item.severity)), englishText(item.text),
                 TextFormat::escapeName(item.id),
                 englishText(diagnosis::formatStart(span.time.from, item.startMargin, format)));
    if (span.isResolved && item.isNoLongerChecked()) {
        text += QStringLiteral("no longer checked after %1\n")
                    .arg(TextFormat::isoTime(span.time.until));
    } else if (span.isResolved) {
        text +=
            QStringLiteral("ended %1\n")
                .arg(englishText(diagnosis::formatEnd(span.time.until, item.endMargin, format)));
    }
    for (const QString& line : englishText(item.evidence)) {
        text += QStringLiteral("- ") + line + QLatin1Char('\n');
    }
    for (const QString& line : englishText(diagnosis::formatCandidates(item.candidates))) {
        text += QStringLiteral("Possible cause: %1\n").arg(line);
    }
    return span.isResolved ? text : text + englishText(item.advice) + QLatin1Char('\n');
}

/// Returns the findings that the heading summarizes, in order of their starts.
std::vector<const FindingSpan*> listSummarizedSpans(const RecordedIncident& incident) {
    if (!incident.hasOwnHeading()) {
        return {incident.lead};
    }
    std::vector<const FindingSpan*> spans = incident.spans;
    std::erase_if(spans, [lead = incident.lead->finding.cause](const FindingSpan* span) {
        const diagnosis::CauseCode cause = span->finding.cause;
        return cause != lead && !(diagnosis::isSilence(cause) && diagnosis::isSilence(lead));
    });
    return spans;
}

/// Returns the findings that began first and ended last among those that the heading summarizes.
std::pair<const FindingSpan*, const FindingSpan*> findOuterSpans(const RecordedIncident& incident) {
    const FindingSpan* first = incident.lead;
    const FindingSpan* last = incident.lead;
    for (const FindingSpan* span : listSummarizedSpans(incident)) {
        if (span->time.from < first->time.from) {
            first = span;
        }
        if (span->time.until > last->time.until) {
            last = span;
        }
    }
    return {first, last};
}

std::vector<RecordedIncident> groupSharedSpans(
    const std::vector<std::shared_ptr<const FindingSpan>>& findings) {
    std::vector<const FindingSpan*> spans(findings.size());
    std::ranges::transform(findings, spans.begin(), [](const auto& span) { return span.get(); });
    return recording::groupSpans(spans);
}

}  // namespace

FindingsModel::FindingsModel(QObject* parent) : KeyedModel(parent) {}

int FindingsModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_incidents.size());
}

int FindingsModel::columnCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant FindingsModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole) {
        return {};
    }
    return QStringList{tr("Severity"), tr("Incident"), tr("Began"), tr("Ended"), tr("Duration")}
        .value(section);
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

QString FindingsModel::formatState(int row, const FindingSpan& span) const {
    if (span.isResolved) {
        return span.finding.isNoLongerChecked() ? tr("No longer checked") : tr("Resolved");
    }
    if (row >= m_activeCount) {
        return tr("Detected after the displayed time");
    }
    return span.finding.isAcknowledged ? tr("Acknowledged") : tr("Active");
}

recording::TimeRange FindingsModel::findPeriod(int row, const FindingSpan& span) const {
    const bool isGrowing = row < m_activeCount && !span.isResolved && !m_headline.hasEnded();
    const base::WallTime until = isGrowing ? std::max(m_now, span.time.until) : span.time.until;
    return {span.time.from, span.time.from + timeBetween(span.time.from, until)};
}

bool FindingsModel::isDurationEstimated(int row, const FindingSpan& span) const {
    const bool hasExactEnd = span.isResolved ? span.isEndObserved() : row < m_activeCount;
    return !span.finding.isStartObserved() || !hasExactEnd ||
           m_gaps.measureWithin(findPeriod(row, span), span.finding.cause) > base::Duration();
}

QString FindingsModel::formatDuration(int row, const FindingSpan& span) const {
    const recording::TimeRange period = findPeriod(row, span);
    return TextFormat::age(period.length() - m_gaps.measureWithin(period, span.finding.cause),
                           isDurationEstimated(row, span));
}

QString FindingsModel::formatCell(int row, int column) const {
    const RecordedIncident& incident = incidentAt(row);
    const auto [first, last] = findOuterSpans(incident);
    switch (column) {
        case Severity:
            return severityLabel(incident.severity);
        case Title:
            return translateCapitalized(incident.heading);
        case Began:
            return TextFormat::startTime(first->time.from, !first->finding.isStartObserved());
        case Ended:
            if (row < m_activeCount) {
                return formatState(row, *incident.lead);
            }
            if (last->finding.isNoLongerChecked()) {
                return formatState(row, *last);
            }
            return last->isEndObserved()
                       ? TextFormat::shortTime(last->time.until)
                       : TextFormat::findingEnd(last->time.until, diagnosis::kUnboundedMargin);
        default:
            return formatIncidentDuration(row);
    }
}

QVariant FindingsModel::makeSortKey(int row, int column) const {
    const RecordedIncident& incident = incidentAt(row);
    const auto [first, last] = findOuterSpans(incident);
    switch (column) {
        case Severity:
            // The first click on the header puts the critical incidents on top.
            return -static_cast<int>(incident.severity);
        case Title:
            return formatCell(row, column);
        case Began:
            return qint64{first->time.from.time_since_epoch().count()};
        case Ended: {
            const base::WallTime end =
                row < m_activeCount ? base::WallTime::max() : last->time.until;
            return qint64{end.time_since_epoch().count()};
        }
        default:
            return qint64{measureIncident(row).count()};
    }
}

QVariant FindingsModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid() || index.row() >= rowCount()) {
        return {};
    }
    switch (role) {
        case Qt::DisplayRole:
            if (index.column() == Title) {
                return translateCapitalized(m_domain.shorten(incidentAt(index.row()).heading));
            }
            return formatCell(index.row(), index.column());
        case Qt::ToolTipRole:
            return TextFormat::toolTip(formatCell(index.row(), Title));
        case SortRole:
            return makeSortKey(index.row(), index.column());
        default:
            return {};
    }
}

Acknowledgment FindingsModel::acknowledgmentAt(int row) const {
    const RecordedIncident& incident = incidentAt(row);
    if (row >= m_activeCount) {
        return {};
    }
    return {incident.lead->finding, incident.nodes, *m_status};
}

void FindingsModel::apply(const std::vector<events::FeedRecord>& reports) {
    bool hasChanged = false;
    for (const events::FeedRecord& report : reports) {
        if (const auto* update = report.as<events::StatusUpdate>()) {
            m_status = update->status;
            m_domain = SharedDomain(m_status.get());
            m_clock = WallClock::fromRecord(report);
            m_headline = {m_status, m_clock};
            m_now = m_clock.wall;
            hasChanged = true;
        }
    }
    if (hasChanged) {
        updateRows();
        Q_EMIT statusUpdated();
    }
}

void FindingsModel::tick(base::WallTime now) {
    m_now = now;
    if (m_activeCount > 0) {
        Q_EMIT dataChanged(index(0, Duration), index(m_activeCount - 1, Duration));
    }
}

void FindingsModel::setHistory(const HistoryModel& history) {
    m_summary = history.summary();
    m_gaps = {history.gaps(), history.outline()->findings};
    m_range = history.listedRange();
    m_cursor = history.cursor().value_or(base::WallTime::max());
    updateRows();
}

std::vector<FindingsModel::SpanRef> FindingsModel::collectFindings() const {
    std::vector<SpanRef> spans;
    std::set<std::string_view> ids;
    const auto addFromStatus = [&](const diagnosis::Finding& finding) {
        const recording::TimeRange time{
            m_clock.toWallTime(finding.since),
            m_clock.toWallTime(finding.until.value_or(m_clock.instant))};
        spans.push_back(
            std::make_shared<FindingSpan>(FindingSpan{time, finding.until.has_value(), finding}));
        ids.insert(finding.id);
    };
    if (m_status) {
        std::ranges::for_each(m_status->findings, addFromStatus);
        std::ranges::for_each(m_status->resolvedFindings, addFromStatus);
    }
    for (const FindingSpan& span : m_summary->findings) {
        if (span.time.until > m_cursor || !overlaps(span.time, m_range) ||
            ids.contains(span.finding.id)) {
            continue;
        }
        if (span.isResolved) {
            spans.emplace_back(m_summary, &span);
        } else if (m_status) {
            // The session has not restored the finding. The history ends it only once the
            // session has reached the cluster.
            const auto ended = std::make_shared<FindingSpan>(span);
            ended->isResolved = true;
            ended->finding.endMargin = diagnosis::kUnboundedMargin;
            spans.push_back(ended);
        }
    }
    return spans;
}

std::vector<FindingsModel::SpanRef> FindingsModel::collectLaterFindings(
    const std::vector<SpanRef>& known) const {
    if (m_cursor == base::WallTime::max()) {
        return {};
    }
    std::set<std::string_view> ids;
    for (const SpanRef& span : known) {
        ids.insert(span->finding.id);
    }
    std::vector<SpanRef> spans;
    for (const FindingSpan& span : m_summary->findings) {
        if (span.time.until > m_cursor && overlaps(span.time, m_range) &&
            !ids.contains(span.finding.id)) {
            spans.emplace_back(m_summary, &span);
        }
    }
    return spans;
}

void FindingsModel::updateRows() {
    std::vector<SpanRef> findings = collectFindings();
    std::vector<RecordedIncident> rows = groupSharedSpans(findings);
    std::erase_if(rows, [this](const RecordedIncident& incident) {
        return incident.isResolved() && !overlaps(incident.extent, m_range);
    });
    const auto active = std::ranges::count(rows, false, &RecordedIncident::isResolved);
    // Later findings are grouped separately, so that they do not change an active heading.
    const std::vector<SpanRef> later = collectLaterFindings(findings);
    std::ranges::move(groupSharedSpans(later), std::back_inserter(rows));
    findings.insert(findings.end(), later.begin(), later.end());
    std::ranges::stable_sort(
        rows.begin() + active, rows.end(), std::greater(),
        [](const RecordedIncident& incident) { return incident.lead->time.from; });
    const auto update = [&] {
        m_findings = std::move(findings);
        m_incidents = std::move(rows);
        m_activeCount = static_cast<int>(active);
    };
    if (!std::ranges::equal(rows, m_incidents, {}, &RecordedIncident::id, &RecordedIncident::id)) {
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
    m_domain = {};
    m_headline = {};
    m_clock = {};
    m_incidents.clear();
    m_activeCount = 0;
    m_findings.clear();
    endResetModel();
    Q_EMIT rowsUpdated();
    Q_EMIT statusUpdated();
}

std::optional<QString> FindingsModel::keyAt(int row) const {
    if (row < 0 || row >= rowCount()) {
        return std::nullopt;
    }
    return TextFormat::escapeName(incidentAt(row).id);
}

base::Duration FindingsModel::measureIncident(int row) const {
    base::Duration total{};
    base::WallTime covered = base::WallTime::min();
    for (const FindingSpan* span : listSummarizedSpans(incidentAt(row))) {
        const base::WallTime from = std::max(covered, span->time.from);
        covered = std::max(from, findPeriod(row, *span).until);
        total +=
            timeBetween(from, covered) - m_gaps.measureWithin({from, covered}, span->finding.cause);
    }
    return total;
}

QString FindingsModel::formatIncidentDuration(int row) const {
    const auto isEstimated = [&](const FindingSpan* span) {
        return isDurationEstimated(row, *span);
    };
    return TextFormat::age(measureIncident(row),
                           std::ranges::any_of(listSummarizedSpans(incidentAt(row)), isEstimated));
}

int FindingsModel::findRow(const QString& key) const {
    for (int row = 0; row < rowCount(); ++row) {
        for (const FindingSpan* span : incidentAt(row).spans) {
            if (TextFormat::escapeName(span->finding.id) == key) {
                return row;
            }
        }
    }
    return -1;
}

QString FindingsModel::toPlainText(int row) const {
    const RecordedIncident& incident = incidentAt(row);
    QStringList parts;
    if (incident.spans.size() > 1) {
        parts << QStringLiteral("Incident %1: %2\n")
                     .arg(TextFormat::escapeName(incident.id), englishText(incident.heading));
    }
    parts << formatForTicket(*incident.lead);
    for (const FindingSpan* span : incident.spans) {
        if (span != incident.lead) {
            parts << formatForTicket(*span);
        }
    }
    return parts.join(QLatin1Char('\n'));
}

ExportTable FindingsModel::exportRows(const QList<int>& rows) const {
    struct Row : FindingSpan {
        std::string incident;
    };
    std::vector<Row> findings;
    for (const int row : rows) {
        for (const FindingSpan* span : incidentAt(row).spans) {
            findings.push_back({*span, incidentAt(row).id});
        }
    }
    const std::vector<ExportField<Row>> fields{
        {"id", [](const Row& r) { return TextFormat::escapeName(r.finding.id); }},
        {"state",
         [](const Row& r) {
             return findingStateName(r.isResolved ? diagnosis::FindingState::Resolved
                                                  : r.finding.state);
         }},
        {"cause", [](const Row& r) { return r.finding.code(); }},
        {"severity", [](const Row& r) { return severityName(r.finding.severity); }},
        {"text", [](const Row& r) { return englishText(r.finding.text); }},
        {"evidence", [](const Row& r) { return englishText(r.finding.evidence); }},
        {"advice", [](const Row& r) { return englishText(r.finding.advice); }},
        {"nodes", [](const Row& r) { return TextFormat::escapeNames(r.finding.nodes); }},
        {"since", [](const Row& r) { return makeTimeCell(r.time.from); }},
        {"sinceBefore", [](const Row& r) { return !r.finding.isStartObserved(); }},
        {"until",
         [](const Row& r) {
             return makeTimeCell(r.isResolved ? std::optional(r.time.until) : std::nullopt);
         }},
        {"untilAfter", [](const Row& r) { return !r.finding.isEndObserved(); }},
        {"candidates",
         [](const Row& r) { return englishText(formatCandidates(r.finding.candidates)); }},
        {"incident", [](const Row& r) { return TextFormat::escapeName(r.incident); }},
    };
    return makeExportTable(QStringLiteral("findings"), fields, std::move(findings));
}

}  // namespace swimscope::gui

#include "moc_findings_model.cpp"
