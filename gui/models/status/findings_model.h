#pragma once

#include <QAbstractTableModel>
#include <deque>
#include <vector>

#include "engine/events/event_record.h"
#include "gui/models/common/keyed_model.h"
#include "gui/models/export/export_table.h"
#include "gui/models/history/history_model.h"
#include "gui/models/status/cluster_headline.h"

namespace swimscope::gui {

/// Table of findings, plus the cluster headline. The active and recovering findings of the
/// displayed instant come first, in the order of the status. The findings of the history's range
/// that had ended by then follow, most recent first. A row's key is the finding's ID.
class FindingsModel final : public KeyedModel<QAbstractTableModel> {
    Q_OBJECT

public:
    enum Column { Severity, Text, Since, ColumnCount };
    /// SinceRole and UntilRole are base::WallTime. UntilRole is invalid until the finding is
    /// resolved.
    enum Role {
        SeverityRole = Qt::UserRole + 1,
        SinceRole,
        /// bool: the start or the end was not observed.
        DurationEstimatedRole,
        UntilRole,
        /// QString: the severity, the state and the period in one line.
        SummaryRole,
        /// QStringList: the time of each stage, and its text.
        StageTimesRole,
        StageTextsRole,
        EvidenceRole,
        AdviceRole,
        NodesRole,
        /// QStringList: each possible cause of a symptom, with the check that would decide.
        CandidatesRole,
        /// Acknowledgment: the dead nodes that an active finding names.
        AcknowledgmentRole,
        /// bool: the finding is about links between nodes, which only a connectivity measurement
        /// reveals.
        IsConnectivityRole,
        /// QString: see Finding::id.
        IdRole,
    };

    explicit FindingsModel(QObject* parent = nullptr);
    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

    void apply(const std::vector<events::EventRecord>& reports);
    /// Takes the resolved findings, the range and the cursor from `history`.
    void setHistory(const HistoryModel& history);
    /// Prepares for the events of another instant. The selection stays.
    void beginJump() { m_ended.clear(); }
    void clear();
    const ClusterHeadline& headline() const { return m_headline; }
    /// Returns the latest status, or null before the first update.
    const diagnosis::ClusterStatusRef& status() const { return m_status; }
    /// Returns the number of active and recovering findings, which occupy the first rows.
    int activeCount() const;
    /// Returns the number of active findings with the given severity.
    int countBySeverity(diagnosis::Severity severity) const;
    /// Returns the ID of the row's finding, or nullopt if `row` is out of range.
    std::optional<QString> keyAt(int row) const;
    /// Returns the row with the given key, or -1 if there is none.
    int findRow(const QString& key) const;
    /// Marks the session as ended, so the headline is shown as historical.
    void markEnded();
    /// Returns the time of the latest status update, or nullopt before the first.
    std::optional<base::WallTime> updatedAt() const {
        return m_status ? std::optional(m_clock.wall) : std::nullopt;
    }
    /// Formats a finding for pasting into a ticket: title, stages, evidence and advice, in UTC.
    QString toPlainText(int row) const;
    ExportTable exportRows(const QList<int>& rows) const;
    /// Returns the translated name of a severity.
    static QString severityLabel(diagnosis::Severity severity);

Q_SIGNALS:
    /// Emitted when the headline may have changed.
    void statusUpdated();
    /// Emitted when the rows or the status may have changed.
    void rowsUpdated();

private:
    struct Row {
        std::shared_ptr<const diagnosis::Finding> finding;
        /// See Role.
        base::WallTime since{};
        std::optional<base::WallTime> until{};
        /// Unbounded if observation ended before the finding did.
        base::Duration endMargin{};

        base::WallTime timeOf(const diagnosis::FindingStage& stage) const;
    };

    std::vector<Row> collectRows() const;
    void updateRows();
    static QString summarize(const Row& row);

    std::vector<Row> m_rows;
    /// The findings that ended last, most recent first. The history has them only after a delay.
    std::deque<Row> m_ended;
    HistoryModel::SummaryRef m_summary = std::make_shared<const recording::Summary>();
    recording::TimeRange m_range{base::WallTime::min(), base::WallTime::max()};
    base::WallTime m_cursor = base::WallTime::max();
    diagnosis::ClusterStatusRef m_status;
    WallClock m_clock;
    ClusterHeadline m_headline;
};

}  // namespace swimscope::gui
