#include "gui/models/status/findings_model.h"

#include <QDateTime>
#include <algorithm>
#include <utility>
#include <variant>

#include "engine/diagnosis/formatting.h"
#include "engine/diagnosis/headline.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {

namespace {

QString isoTime(qint64 milliseconds) {
    return QDateTime::fromMSecsSinceEpoch(milliseconds).toUTC().toString(Qt::ISODate);
}

/// Returns true if both lists contain the same findings in the same order.
bool hasSameRows(const std::vector<diagnosis::Finding>& a,
                 const std::vector<diagnosis::Finding>& b) {
    return std::equal(a.begin(), a.end(), b.begin(), b.end(), [](const auto& lhs, const auto& rhs) {
        return lhs.cause == rhs.cause && lhs.subject == rhs.subject;
    });
}

}  // namespace

QString findingKey(const diagnosis::Finding& finding) {
    return QLatin1String(diagnosis::causeName(finding.cause)) + QLatin1Char(' ') +
           TextFormat::nodeName(finding.subject);
}

FindingsModel::FindingsModel(QObject* parent) : KeyedModel(parent) {}

int FindingsModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() || !m_status
               ? 0
               : static_cast<int>(m_status->findings.size() + m_status->resolvedFindings.size());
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

const diagnosis::Finding& FindingsModel::finding(int row) const {
    const auto at = static_cast<std::size_t>(row);
    const std::size_t numActive = m_status->findings.size();
    return at < numActive ? m_status->findings[at] : m_status->resolvedFindings[at - numActive];
}

QVariant FindingsModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid() || index.row() >= rowCount()) {
        return {};
    }
    const diagnosis::Finding& finding = this->finding(index.row());
    switch (role) {
        case Qt::DisplayRole:
            if (index.column() == Since) {
                return TextFormat::startTime(m_clock.toWallTime(finding.since),
                                             finding.isStartTimeEstimated);
            }
            return index.column() == Severity ? severityLabel(finding.severity)
                                              : translateCapitalized(finding.text);
        case Qt::AccessibleTextRole: {
            QString format = tr("%1: %2", "severity, finding");
            if (finding.supersededBy) {
                format = tr("%1 (superseded): %2");
            } else if (finding.until) {
                format = tr("%1 (resolved): %2");
            }
            return format.arg(severityLabel(finding.severity), translateCapitalized(finding.text));
        }
        case SeverityRole:
            return static_cast<int>(finding.severity);
        case SinceRole:
            return m_clock.toWallTime(finding.since);
        case StartTimeEstimatedRole:
            return finding.isStartTimeEstimated;
        case UntilRole:
            return finding.until ? m_clock.toWallTime(*finding.until) : qint64(0);
        case SupersededByRole:
            return finding.supersededBy ? QString::fromLatin1(causeName(*finding.supersededBy))
                                        : QString();
        case EvidenceRole:
            return translatePhrase(finding.evidence);
        case AdviceRole:
            return translatePhrase(finding.advice);
        case NodesRole:
            return TextFormat::nodeNames(finding.nodes);
        case CandidatesRole:
            return translatePhrase(diagnosis::formatCandidates(finding.candidates));
        case OccurrencesRole:
            return static_cast<int>(finding.occurrences);
        case DeadNodesRole:
            return QVariant::fromValue(finding.until ? DeadNodes()
                                                     : findDeadNodes(finding.nodes, *m_status));
        case AcknowledgedRole:
            return m_status->isAcknowledged(finding);
        case IsConnectivityRole:
            return diagnosis::pageForCause(finding.cause) ==
                   diagnosis::Headline::Page::Connectivity;
        case KeyRole:
            return findingKey(finding);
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
    for (const events::EventRecord& report : reports) {
        if (const auto* update = std::get_if<events::StatusUpdated>(&report.event)) {
            setStatus(report, update->status);
        }
    }
}

void FindingsModel::setStatus(const events::EventRecord& report,
                              diagnosis::ClusterStatusRef status) {
    const auto update = [&] {
        m_status = std::move(status);
        m_clock = WallClock::fromEvent(report);
        m_headline = {m_status, m_clock};
    };
    if (m_status && hasSameRows(status->findings, m_status->findings) &&
        hasSameRows(status->resolvedFindings, m_status->resolvedFindings)) {
        update();
        if (rowCount() > 0) {
            Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, ColumnCount - 1));
        }
    } else {
        changeRows(
            update, [this](int row) { return keyAt(row); },
            [this](const QString& key) { return findRow(key); });
    }
    Q_EMIT statusUpdated();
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
    endResetModel();
    Q_EMIT statusUpdated();
}

int FindingsModel::countBySeverity(diagnosis::Severity severity) const {
    if (!m_status) {
        return 0;
    }
    return static_cast<int>(
        std::count_if(m_status->findings.begin(), m_status->findings.end(),
                      [severity](const auto& finding) { return finding.severity == severity; }));
}

QString FindingsModel::keyAt(int row) const {
    if (row < 0 || row >= rowCount()) {
        return {};
    }
    const diagnosis::Finding& item = finding(row);
    const QString key = findingKey(item);
    return item.until ? key + QStringLiteral(" %1").arg(item.since.time_since_epoch().count())
                      : key;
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
    const diagnosis::Finding& item = finding(row);
    QString text =
        QStringLiteral("[%1] %2\nsince %3%4\n")
            .arg(QLatin1String(diagnosis::severityName(item.severity)), englishText(item.text),
                 item.isStartTimeEstimated ? QStringLiteral("before ") : QString(),
                 isoTime(m_clock.toWallTime(item.since)));
    if (item.until) {
        text += QStringLiteral("until %1\n").arg(isoTime(m_clock.toWallTime(*item.until)));
    }
    if (item.supersededBy) {
        text +=
            QStringLiteral("superseded by %1\n").arg(QLatin1String(causeName(*item.supersededBy)));
    }
    if (item.occurrences > 1) {
        text += QStringLiteral("%1 occurrences\n").arg(item.occurrences);
    }
    for (const QString& line : englishText(item.evidence)) {
        text += QStringLiteral("- ") + line + QLatin1Char('\n');
    }
    for (const QString& line : englishText(diagnosis::formatCandidates(item.candidates))) {
        text += QStringLiteral("Possible cause: %1\n").arg(line);
    }
    return text + englishText(item.advice) + QLatin1Char('\n');
}

ExportTable FindingsModel::exportRows(const QList<int>& rows) const {
    using diagnosis::Finding;
    const auto at = [clock = m_clock](base::Instant instant) {
        return makeTimeCell(clock.toWallTime(instant));
    };
    std::vector<Finding> findings;
    for (const int row : rows) {
        findings.push_back(finding(row));
    }
    const std::vector<ExportField<Finding>> fields{
        {"cause", [](const Finding& f) { return causeName(f.cause); }},
        {"severity", [](const Finding& f) { return severityName(f.severity); }},
        {"subject", [](const Finding& f) { return makeTextCell(TextFormat::nodeName(f.subject)); }},
        {"text", [](const Finding& f) { return englishText(f.text); }},
        {"evidence", [](const Finding& f) { return englishText(f.evidence); }},
        {"advice", [](const Finding& f) { return englishText(f.advice); }},
        {"nodes", [](const Finding& f) { return TextFormat::nodeNames(f.nodes); }},
        {"since", [at](const Finding& f) { return at(f.since); }},
        {"sinceBefore", [](const Finding& f) { return f.isStartTimeEstimated; }},
        {"until", [at](const Finding& f) { return f.until ? at(*f.until) : QVariant(); }},
        {"candidates",
         [](const Finding& f) { return englishText(formatCandidates(f.candidates)); }},
        {"occurrences", [](const Finding& f) { return static_cast<int>(f.occurrences); }},
        {"supersededBy",
         [](const Finding& f) {
             return f.supersededBy ? QVariant(QString::fromLatin1(causeName(*f.supersededBy)))
                                   : QVariant();
         }},
    };
    return makeExportTable(QStringLiteral("findings"), fields, std::move(findings));
}

}  // namespace swimscope::gui

#include "moc_findings_model.cpp"
