#pragma once

#include <QAbstractTableModel>
#include <vector>

#include "engine/events/event_record.h"
#include "gui/models/export/export_table.h"
#include "gui/models/status/cluster_headline.h"

namespace swimscope::gui {

/// What is wrong with the cluster: in one sentence, and as findings. Those that last come first,
/// the gravest first, and then those that are over, the last one first. A row keeps its key while
/// it lasts.
class FindingsModel final : public QAbstractTableModel {
    Q_OBJECT

public:
    enum Column { Severity, Text, Since, ColumnCount };
    /// UntilRole is 0 while the finding lasts; times are milliseconds since the epoch.
    enum Role {
        SeverityRole = Qt::UserRole + 1,
        SinceRole,
        SinceIsUpperBoundRole,
        UntilRole,
        EvidenceRole,
        AdviceRole,
        NodesRole,
        /// It lasts, and nobody knows where one of its nodes is to be asked.
        AddressUnknownRole,
        /// DeadNodes of an active finding.
        DeadNodesRole,
        /// See ClusterStatus::isAcknowledged().
        AcknowledgedRole,
        /// Whether it tells of links, which only measuring shows.
        IsConnectivityRole,
        /// findingKey(), the same while it lasts and when it comes back.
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
    /// Null before the first conclusion.
    const diagnosis::ClusterStatusRef& status() const { return m_status; }
    /// How many rows, the first ones, are findings that last.
    int activeCount() const;
    /// Of those that last.
    int countBySeverity(diagnosis::Severity severity) const;
    /// Cause and subject, and when it began for one that is over; "" beyond the rows.
    QString keyAt(int row) const;
    /// -1 when the finding is gone.
    int rowOf(const QString& key) const;
    /// The session is over, and what is shown grows old.
    void markEnded();
    /// Of the report that brought the present findings, ms since the epoch; 0 before the first.
    qint64 updatedAt() const { return m_updatedAt; }
    /// For a ticket: text, evidence and advice, UTC times.
    QString toPlainText(int row) const;
    ExportTable exportRows(const QList<int>& rows) const;
    /// "Critical", "Warning", "Note", translated.
    static QString severityLabel(diagnosis::Severity severity);

Q_SIGNALS:
    /// The headline, the findings or their number are others now.
    void statusUpdated();

private:
    void setStatus(const events::EventRecord& report, diagnosis::ClusterStatusRef status);
    const diagnosis::Finding& finding(int row) const;

    diagnosis::ClusterStatusRef m_status;
    WallClock m_clock;
    ClusterHeadline m_headline;
    qint64 m_updatedAt = 0;
};

/// Cause and subject: what makes two findings the same one.
QString findingKey(const diagnosis::Finding& finding);

}  // namespace swimscope::gui
