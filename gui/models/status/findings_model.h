#pragma once

#include <QAbstractTableModel>
#include <vector>

#include "engine/monitor/events/feed.h"
#include "engine/monitor/recording/timeline/recorded_incident.h"
#include "engine/monitor/recording/timeline/wall_time_scale.h"
#include "gui/models/common/keyed_model.h"
#include "gui/models/common/shared_domain.h"
#include "gui/models/export/export_table.h"
#include "gui/models/history/history_model.h"
#include "gui/models/status/cluster_headline.h"

namespace swimscope::gui {

/// Table of incidents, plus the cluster headline. The active incidents of the displayed instant
/// come first, the most severe first. The other incidents of the history's range follow, most
/// recent first. During a replay, they include the later ones. The key of a row is the incident's
/// ID.
class FindingsModel final : public KeyedModel<QAbstractTableModel> {
    Q_OBJECT

public:
    enum Column { Severity, Title, Began, Ended, Duration, ColumnCount };
    enum Role { SortRole = Qt::UserRole + 1 };

    explicit FindingsModel(QObject* parent = nullptr);
    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    /// `row` must exist. The result is valid until the next rowsUpdated().
    const recording::RecordedIncident& incidentAt(int row) const {
        return m_incidents[static_cast<std::size_t>(row)];
    }
    Acknowledgment acknowledgmentAt(int row) const;

    void apply(const std::vector<events::FeedRecord>& reports);
    /// Takes the resolved findings, the range and the cursor from `history`.
    void setHistory(const HistoryModel& history);
    /// Advances the durations of the active findings.
    void tick(base::WallTime now);
    void clear();
    const ClusterHeadline& headline() const { return m_headline; }
    /// Returns the latest status, or null before the first update.
    const diagnosis::ClusterStatusRef& status() const { return m_status; }
    const SharedDomain& domain() const { return m_domain; }
    /// Returns the number of active incidents, which occupy the first rows.
    int activeCount() const { return m_activeCount; }
    /// Returns the ID of the row's incident, or nullopt if `row` is out of range.
    std::optional<QString> keyAt(int row) const;
    /// Returns the row that has the finding with this ID, or -1 if there is none.
    int findRow(const QString& key) const;
    /// Marks the session as ended, so the headline is shown as historical.
    void markEnded();
    /// Returns the time of the latest status update, or nullopt before the first.
    std::optional<base::WallTime> updatedAt() const {
        return m_status ? std::optional(m_clock.wall) : std::nullopt;
    }
    /// Formats an incident for pasting into a ticket: the heading and all findings, in UTC.
    QString toPlainText(int row) const;
    /// Returns one record for each finding of the incidents.
    ExportTable exportRows(const QList<int>& rows) const;
    /// Returns the translated name of a severity.
    static QString severityLabel(diagnosis::Severity severity);
    /// Return the state, such as "Active", and the duration of `span`, which is a finding of `row`.
    QString formatState(int row, const recording::FindingSpan& span) const;
    QString formatDuration(int row, const recording::FindingSpan& span) const;

Q_SIGNALS:
    /// Emitted when the headline may have changed.
    void statusUpdated();
    /// Emitted when the rows or the status may have changed.
    void rowsUpdated();

private:
    using SpanRef = std::shared_ptr<const recording::FindingSpan>;

    std::vector<SpanRef> collectFindings() const;
    /// Returns the recorded findings that the replay has not reached, and so are not in `known`.
    std::vector<SpanRef> collectLaterFindings(const std::vector<SpanRef>& known) const;
    QString formatCell(int row, int column) const;
    QVariant makeSortKey(int row, int column) const;
    /// Returns the period of `span`, which for an active finding extends to the present.
    recording::TimeRange findPeriod(int row, const recording::FindingSpan& span) const;
    /// Returns true if the condition may have lasted longer than it was observed.
    bool isDurationEstimated(int row, const recording::FindingSpan& span) const;
    /// Returns the observed time during which any finding with the cause of the incident was
    /// active.
    base::Duration measureIncident(int row) const;
    QString formatIncidentDuration(int row) const;
    void updateRows();

    std::vector<SpanRef> m_findings;
    /// Points into m_findings.
    std::vector<recording::RecordedIncident> m_incidents;
    int m_activeCount = 0;
    base::WallTime m_now{};
    HistoryModel::SummaryRef m_summary = std::make_shared<const recording::Summary>();
    recording::ObservationGaps m_gaps;
    recording::TimeRange m_range{base::WallTime::min(), base::WallTime::max()};
    base::WallTime m_cursor = base::WallTime::max();
    diagnosis::ClusterStatusRef m_status;
    SharedDomain m_domain;
    WallClock m_clock;
    ClusterHeadline m_headline;
};

}  // namespace swimscope::gui
