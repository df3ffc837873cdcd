#pragma once

#include <QAbstractTableModel>
#include <vector>

#include "engine/events/event_record.h"
#include "gui/models/common/keyed_model.h"
#include "gui/models/export/export_table.h"
#include "gui/models/status/cluster_headline.h"

namespace swimscope::gui {

/// Table of findings, plus the cluster headline. Active findings come first, most severe first,
/// followed by resolved findings, most recent first. A row's key is stable while the finding is
/// active.
class FindingsModel final : public KeyedModel<QAbstractTableModel> {
    Q_OBJECT

public:
    enum Column { Severity, Text, Since, ColumnCount };
    /// Times are in milliseconds since the epoch. UntilRole is 0 while the finding is active.
    enum Role {
        SeverityRole = Qt::UserRole + 1,
        SinceRole,
        StartTimeEstimatedRole,
        UntilRole,
        /// QString: the code in Finding::supersededBy, or an empty string.
        SupersededByRole,
        EvidenceRole,
        AdviceRole,
        NodesRole,
        /// QStringList: each possible cause of a symptom, with the check that would decide.
        CandidatesRole,
        /// int: see Finding::occurrences.
        OccurrencesRole,
        /// DeadNodes: the dead nodes that an active finding names.
        DeadNodesRole,
        /// See ClusterStatus::isAcknowledged().
        AcknowledgedRole,
        /// bool: the finding is about links between nodes, which only a connectivity measurement
        /// reveals.
        IsConnectivityRole,
        /// QString: the findingKey(), which stays the same if the finding recurs.
        KeyRole
    };

    explicit FindingsModel(QObject* parent = nullptr);
    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

    void apply(const std::vector<events::EventRecord>& reports);
    void clear();
    const ClusterHeadline& headline() const { return m_headline; }
    /// Returns the latest status, or null before the first update.
    const diagnosis::ClusterStatusRef& status() const { return m_status; }
    /// Returns the number of active findings, which occupy the first rows.
    int activeCount() const;
    /// Returns the number of active findings with the given severity.
    int countBySeverity(diagnosis::Severity severity) const;
    /// Returns the row's key: cause and subject, plus the start time for a resolved finding. Empty
    /// if `row` is out of range.
    QString keyAt(int row) const;
    /// Returns the row with the given key, or -1 if there is none.
    int findRow(const QString& key) const;
    /// Marks the session as ended, so the headline is shown as historical.
    void markEnded();
    /// Returns the time of the latest status update in milliseconds since the epoch, or 0 before
    /// the first.
    qint64 updatedAt() const { return m_clock.wall; }
    /// Returns the clock that converts the instants of status().
    const WallClock& clock() const { return m_clock; }
    /// Formats a finding for pasting into a ticket: title, evidence and advice, with UTC times.
    QString toPlainText(int row) const;
    ExportTable exportRows(const QList<int>& rows) const;
    /// Returns the translated name of a severity.
    static QString severityLabel(diagnosis::Severity severity);

Q_SIGNALS:
    /// Emitted when the headline or the findings may have changed.
    void statusUpdated();

private:
    void setStatus(const events::EventRecord& report, diagnosis::ClusterStatusRef status);
    const diagnosis::Finding& finding(int row) const;

    diagnosis::ClusterStatusRef m_status;
    WallClock m_clock;
    ClusterHeadline m_headline;
};

/// Returns the cause and subject of a finding, which together identify it.
QString findingKey(const diagnosis::Finding& finding);

}  // namespace swimscope::gui
