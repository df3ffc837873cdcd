#pragma once

#include <QString>
#include <QTimer>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "engine/monitor/diagnosis/summary/headline.h"
#include "engine/monitor/events/feed.h"
#include "gui/models/common/matrix_model.h"
#include "gui/models/common/node_name.h"
#include "gui/models/common/task_executor.h"
#include "gui/models/export/export_table.h"
#include "gui/models/member_views/member_views_snapshot.h"

namespace swimscope::gui {

/// Details of one cell of the member view matrix.
struct ViewCellDetails {
    NodeName observer;
    NodeName node;
    diagnosis::ViewCell cell;
    bool isSelf = false;
    base::WallTime since{};
    base::WallTime responseTime{};
    /// True if the observer's member view is too old to count toward the verdict.
    bool isStale = false;
    /// The node's entry in its own member list, if the node was polled.
    std::optional<diagnosis::ViewCell> selfReported;
    /// Number of responding observers that agree with the verdict, and the total number of
    /// responding observers.
    int agreeing = 0;
    int observers = 0;
    diagnosis::NodeVerdict verdict;
    struct FirstReport {
        NodeName reporter;
        base::WallTime at{};
        bool viaGossip = false;
    };
    /// First report of this node as suspect or dead. Unset if the transition was not observed.
    std::optional<FirstReport> firstReport;
    NodeNames suspectedBy;
    /// Reason why the observer's response is incomplete. Unset if it is complete.
    std::optional<QString> partialResponseReason;
};

/// Model of the member view matrix. Each row is a node. Disputed nodes come first and are ordered
/// by partition group. Each column is an observer. Columns are ordered by partition group, and
/// observers that differ most from the majority come first.
/// Sorting runs on the task executor, so the work on the GUI thread does not depend on the number
/// of cells. Larger clusters are sorted less often.
class MemberViewsModel final : public MatrixModel {
    Q_OBJECT

public:
    explicit MemberViewsModel(QObject* parent = nullptr);

    /// Sets the executor that builds snapshots. By default they are built synchronously.
    void setTaskExecutor(TaskExecutor executor) { m_runTask = std::move(executor); }
    void apply(const std::vector<events::FeedRecord>& reports);
    void clear();
    /// Like clear(), but shows the current cells until the next build, so that the page does not
    /// flicker.
    void beginJump();
    /// Starts the pending snapshot build without waiting for the timer, unless a build is already
    /// running.
    void startPendingBuild();
    /// Returns true if a newer snapshot is scheduled or being built.
    bool isUpdating() const { return m_building || m_pendingBuild != nullptr; }
    void setDisagreementsOnly(bool only);

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    NodeName rowName(int row) const override { return m_snapshot->rowName(row); }
    NodeName columnName(int column) const override { return m_snapshot->columnName(column); }
    QModelIndex findCell(const NodeName& node, const NodeName& observer) const override {
        return index(findRow(node), m_snapshot->findColumn(observer));
    }
    /// Returns the row of a node, or -1 if the node is unknown or hidden by the filter.
    int findRow(const NodeName& name) const;
    /// Returns the displayed cells. The reference is valid until the next layoutChanged().
    const MemberViewsSnapshot& snapshot() const { return *m_snapshot; }
    /// Returns the time from which ages are measured, which is the later of `wall` and the
    /// latest member view.
    base::WallTime referenceTime(base::WallTime wall) const;
    ViewCellDetails cellDetails(int row, int column) const;
    /// Returns how many observers responded. The cluster summary (ClusterHeadline) uses the same
    /// counts.
    diagnosis::ResponseCount responseCounts() const { return m_snapshot->responses; }
    /// Returns true if the session polls the cluster and can therefore start a poll on request.
    /// This is known once the first poller event has arrived.
    bool isPolling() const { return m_polling; }

    /// Exports the given rows, with one record per node and observer.
    ExportTable exportRows(const QList<int>& rows) const;

Q_SIGNALS:
    void pollingChanged();

private:
    using SnapshotPtr = std::shared_ptr<const MemberViewsSnapshot>;

    /// Schedules a snapshot build, replacing any pending one.
    void scheduleBuild(std::function<SnapshotPtr()> build);
    void setSnapshot(SnapshotPtr snapshot);
    void findFirstReport(std::size_t member, ViewCellDetails& details) const;

    TaskExecutor m_runTask = runSynchronously;
    SnapshotPtr m_snapshot;
    /// Runs on the executor's thread. Null if no build is pending.
    std::function<SnapshotPtr()> m_pendingBuild;
    /// Suspicions received through gossip, by suspected node.
    std::map<std::string, std::vector<diagnosis::SuspicionRecord>, std::less<>> m_suspicions;
    QTimer m_timer;
    /// Incremented for each session, so that results of an earlier session's tasks are discarded.
    int m_session = 0;
    bool m_building = false;
    bool m_disagreementsOnly = false;
    bool m_polling = false;
};

}  // namespace swimscope::gui
