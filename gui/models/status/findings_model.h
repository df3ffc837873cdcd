#pragma once

#include <QAbstractListModel>
#include <vector>

#include "engine/events/feed.h"
#include "engine/recording/timeline/recorded_incident.h"
#include "gui/models/common/keyed_model.h"
#include "gui/models/export/export_table.h"
#include "gui/models/history/history_model.h"
#include "gui/models/status/cluster_headline.h"

namespace swimscope::gui {

/// List of incidents, plus the cluster headline. The active incidents of the displayed instant come
/// first, the most severe first. The incidents of the history's range that had ended by then
/// follow, most recent first. A row displays the heading, and its key is the incident's ID.
class FindingsModel final : public KeyedModel<QAbstractListModel> {
    Q_OBJECT

public:
    enum Role {
        /// QString: the lines below the heading, about the lead and the other active causes.
        SummaryRole = Qt::UserRole + 1,
    };

    explicit FindingsModel(QObject* parent = nullptr);
    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    /// `row` must exist. The result is valid until the next rowsUpdated().
    const recording::RecordedIncident& incidentAt(int row) const {
        return m_incidents[static_cast<std::size_t>(row)];
    }
    Acknowledgment acknowledgmentAt(int row) const;

    void apply(const std::vector<events::FeedRecord>& reports);
    /// Takes the resolved findings, the range and the cursor from `history`.
    void setHistory(const HistoryModel& history);
    void clear();
    const ClusterHeadline& headline() const { return m_headline; }
    /// Returns the latest status, or null before the first update.
    const diagnosis::ClusterStatusRef& status() const { return m_status; }
    /// Returns the number of active incidents, which occupy the first rows.
    int activeCount() const;
    /// Returns the number of active incidents with the given severity.
    int countBySeverity(diagnosis::Severity severity) const;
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
    /// Returns the time of the data in that update, which is earlier while the connection is lost.
    /// Requires an update.
    base::WallTime observedAt() const;
    /// Formats an incident for pasting into a ticket: the heading and all findings, in UTC.
    QString toPlainText(int row) const;
    /// Returns one record for each finding of the incidents.
    ExportTable exportRows(const QList<int>& rows) const;
    /// Returns the translated name of a severity.
    static QString severityLabel(diagnosis::Severity severity);
    /// Returns the severity, the state and the period of a finding in one line.
    static QString summarize(const recording::FindingSpan& span);

Q_SIGNALS:
    /// Emitted when the headline may have changed.
    void statusUpdated();
    /// Emitted when the rows or the status may have changed.
    void rowsUpdated();

private:
    using SpanRef = std::shared_ptr<const recording::FindingSpan>;

    std::vector<SpanRef> collectFindings() const;
    void updateRows();

    std::vector<SpanRef> m_findings;
    /// Points into m_findings.
    std::vector<recording::RecordedIncident> m_incidents;
    HistoryModel::SummaryRef m_summary = std::make_shared<const recording::Summary>();
    recording::TimeRange m_range{base::WallTime::min(), base::WallTime::max()};
    base::WallTime m_cursor = base::WallTime::max();
    diagnosis::ClusterStatusRef m_status;
    WallClock m_clock;
    ClusterHeadline m_headline;
};

}  // namespace swimscope::gui
