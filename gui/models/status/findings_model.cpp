#include "gui/models/status/findings_model.h"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>
#include <variant>

#include "engine/diagnosis/formatting.h"
#include "engine/recording/timeline/wall_time_scale.h"
#include "gui/models/common/engine_text.h"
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

/// Returns the latest finding with the cause and the subject of the lead, which can be the lead.
const FindingSpan* findLastPeriod(const RecordedIncident& incident) {
    const diagnosis::Finding& lead = incident.lead->finding;
    const FindingSpan* last = incident.lead;
    for (const FindingSpan* span : incident.spans) {
        if (span->finding.cause == lead.cause && span->finding.subject == lead.subject) {
            last = span;
        }
    }
    return last;
}

/// Returns true if two rows have the same findings and the same height.
bool hasSameRowLayout(const RecordedIncident& first, const RecordedIncident& second) {
    const auto describe = [](const FindingSpan* span) {
        return std::tie(span->finding.id, span->finding.text, span->finding.isAcknowledged,
                        span->isResolved);
    };
    return first.heading == second.heading &&
           std::ranges::equal(first.spans, second.spans, {}, describe, describe);
}

}  // namespace

FindingsModel::FindingsModel(QObject* parent) : KeyedModel(parent) {}

int FindingsModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_incidents.size());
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
    return static_cast<int>(
        std::ranges::lower_bound(m_incidents, true, {}, &RecordedIncident::isResolved) -
        m_incidents.begin());
}

QString FindingsModel::summarize(const FindingSpan& span) {
    const diagnosis::Finding& finding = span.finding;
    const QString severity = severityLabel(finding.severity);
    const QString since = TextFormat::findingStart(span.time.from, finding.startMargin);
    if (span.isResolved && finding.isNoLongerChecked()) {
        return tr("%1 · No longer checked · Began %2").arg(severity, since);
    }
    if (span.isResolved) {
        return tr("%1 · Resolved · Began %2 · Ended %3")
            .arg(severity, since, TextFormat::findingEnd(span.time.until, finding.endMargin));
    }
    return (finding.isAcknowledged ? tr("%1 · Acknowledged · Began %2")
                                   : tr("%1 · Active · Began %2"))
        .arg(severity, since);
}

QVariant FindingsModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid() || index.row() >= rowCount()) {
        return {};
    }
    const RecordedIncident& incident = incidentAt(index.row());
    switch (role) {
        case Qt::DisplayRole:
            return translateCapitalized(incident.heading);
        case Qt::AccessibleTextRole:
            return QStringLiteral("%1\n%2").arg(index.data().toString(),
                                                index.data(SummaryRole).toString());
        case SummaryRole: {
            QStringList lines;
            if (incident.hasOwnHeading()) {
                lines << translateCapitalized(incident.lead->finding.text);
            }
            lines << summarize(*incident.lead);
            const FindingSpan* last = findLastPeriod(incident);
            if (last != incident.lead) {
                lines << tr("Last period: %1").arg(summarize(*last));
            }
            return lines.join(QLatin1Char('\n'));
        }
        default:
            return {};
    }
}

Acknowledgment FindingsModel::acknowledgmentAt(int row) const {
    const RecordedIncident& incident = incidentAt(row);
    if (incident.isResolved()) {
        return {};
    }
    return {incident.lead->finding, incident.nodes, *m_status};
}

void FindingsModel::apply(const std::vector<events::FeedRecord>& reports) {
    bool hasChanged = false;
    for (const events::FeedRecord& report : reports) {
        if (const auto* update = report.as<events::StatusUpdate>()) {
            m_status = update->status;
            m_clock = WallClock::fromRecord(report);
            m_headline = {m_status, m_clock};
            hasChanged = true;
        }
    }
    if (hasChanged) {
        updateRows();
        Q_EMIT statusUpdated();
    }
}

base::WallTime FindingsModel::observedAt() const {
    return m_clock.toWallTime(m_status->connectionLostSince.value_or(m_clock.instant));
}

void FindingsModel::setHistory(const HistoryModel& history) {
    m_summary = history.summary();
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
            // The session did not restore the finding, so its end is unknown.
            const auto ended = std::make_shared<FindingSpan>(span);
            ended->isResolved = true;
            ended->finding.endMargin = diagnosis::kUnboundedMargin;
            spans.push_back(ended);
        }
    }
    return spans;
}

void FindingsModel::updateRows() {
    std::vector<SpanRef> findings = collectFindings();
    std::vector<const FindingSpan*> spans(findings.size());
    std::ranges::transform(findings, spans.begin(), [](const SpanRef& span) { return span.get(); });
    std::vector<RecordedIncident> rows = recording::groupSpans(spans);
    std::erase_if(rows, [this](const RecordedIncident& incident) {
        return incident.isResolved() && !overlaps(incident.extent, m_range);
    });
    std::ranges::stable_sort(
        std::ranges::find_if(rows, &RecordedIncident::isResolved), rows.end(), std::greater(),
        [](const RecordedIncident& incident) { return incident.lead->time.from; });
    const auto update = [&] {
        m_findings = std::move(findings);
        m_incidents = std::move(rows);
    };
    if (!std::ranges::equal(rows, m_incidents, hasSameRowLayout)) {
        changeRows(
            update, [this](int row) { return keyAt(row); },
            [this](const std::optional<QString>& key) { return key ? findRow(*key) : -1; });
    } else if (!rows.empty()) {
        update();
        Q_EMIT dataChanged(index(0), index(rowCount() - 1));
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
    m_incidents.clear();
    m_findings.clear();
    endResetModel();
    Q_EMIT rowsUpdated();
    Q_EMIT statusUpdated();
}

int FindingsModel::countBySeverity(diagnosis::Severity severity) const {
    return static_cast<int>(std::ranges::count(m_incidents.begin(),
                                               m_incidents.begin() + activeCount(), severity,
                                               &RecordedIncident::severity));
}

std::optional<QString> FindingsModel::keyAt(int row) const {
    if (row < 0 || row >= rowCount()) {
        return std::nullopt;
    }
    return TextFormat::escapeName(incidentAt(row).id);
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
