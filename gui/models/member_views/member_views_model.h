#pragma once

#include <QObject>
#include <QString>
#include <QStringList>
#include <QTimer>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "engine/diagnosis/headline.h"
#include "engine/events/event_record.h"
#include "gui/models/common/task_executor.h"
#include "gui/models/export/export_table.h"
#include "gui/models/lab/lab_member_views.h"
#include "gui/models/member_views/member_views_snapshot.h"

namespace swimscope::gui {

/// All that is known about one cell of the matrix; times are milliseconds since the epoch.
struct ViewCellDetails {
    QString observer;
    QString node;
    diagnosis::ViewCell cell;
    bool isSelf = false;
    qint64 since = 0;
    qint64 answeredAt = 0;
    /// What the node says of itself, when it was asked.
    std::optional<diagnosis::ViewCell> selfReported;
    /// Present witnesses that say what the verdict about the node says, of how many.
    int agreeing = 0;
    int observers = 0;
    diagnosis::NodeVerdict verdict;
    /// Who was the first to hold the node suspect or dead; empty when nobody saw it happen.
    QString firstReporter;
    qint64 firstReportAt = 0;
    bool firstReportViaGossip = false;
    QStringList suspectedBy;
    /// Why rows or state of the observer's answer are missing; empty when it is whole.
    QString partialReason;
};

/// Who believes what of whom, in the order of the screen: rows are observed members, disagreements
/// first and then by island; columns are observers by island, those that differ from most first.
/// The engine says what is so; whoever does the tasks puts it in order, the larger the cluster the
/// rarer, and what the model does itself per digest does not grow with the cells. It is one class
/// because rows, columns and cells change in one step between the signals of Qt's model interface.
class MemberViewsModel final : public QObject {
    Q_OBJECT

public:
    explicit MemberViewsModel(QObject* parent = nullptr);
    ~MemberViewsModel() override;

    /// Who digests; without it the model does so itself, on the spot.
    void setTaskExecutor(TaskExecutor executor) { m_runTask = std::move(executor); }
    void apply(const std::vector<events::EventRecord>& reports);
    /// The same of a lab, whose nodes need not be asked; a picture in which nobody's belief is
    /// another one changes nothing.
    void applyLab(const std::shared_ptr<const sim::LabFrame>& frame);
    /// What is shown comes from a lab.
    bool isFromLab() const { return m_snapshot->nodes > 0; }
    /// Of a lab: only the part where somebody disagrees is shown, because of so many nodes.
    bool isTruncated() const { return m_snapshot->isTruncated; }
    int labNodeCount() const { return static_cast<int>(m_snapshot->nodes); }
    void clear();
    /// Has what was applied digested now and not when the timer says so, unless a digest is due.
    void refresh();
    void setDisagreementsOnly(bool only);

    int rowCount() const;
    int columnCount() const { return static_cast<int>(m_snapshot->columns.size()); }
    QString rowName(int row) const;
    QString columnName(int column) const;
    int rowOf(const QString& name) const;
    /// Whether a table lists it, also where the filter hides it.
    bool containsNode(const QString& name) const;
    int columnOf(const QString& name) const;
    diagnosis::ViewCell cell(int row, int column) const;
    /// Cheaper than cell(): nothing when the observer does not list the member.
    const poller::ViewRow* entry(int row, int column) const;
    bool isSelf(int row, int column) const;
    /// The observer said otherwise in its table before.
    bool hasChanged(int row, int column) const;
    /// Rows or state of the column's observer are missing: "" or why.
    QString partialReason(int column) const;
    bool isPartial(int column) const { return matrix().view(observerAt(column))->partial; }
    /// The column's observer has fallen silent: what it said does not count any more.
    bool isStale(int column) const { return !matrix().isResponding(observerAt(column)); }
    /// What is concluded of the row's member.
    const diagnosis::MemberStatus& member(int row) const {
        return m_snapshot->status->members[nodeAt(row)];
    }
    /// Milliseconds since the epoch at which the column's observer answered.
    qint64 answeredAt(int column) const;
    /// What ages are counted to: the wall clock, and in a lab the time of its last answer, because
    /// every answer is of the present there.
    qint64 referenceTime(qint64 wall) const;
    ViewCellDetails cellDetails(int row, int column) const;
    /// Two or more; a whole cluster has none.
    const std::vector<PartitionBlock>& groups() const { return m_snapshot->groups; }
    /// Rows below which everybody agrees.
    int disagreeingRows() const { return m_snapshot->disagreeingRows; }
    /// Cells that are not what most observers hold.
    qint64 disagreeingCells() const { return m_snapshot->disagreeingCells; }
    /// As the headline counts them.
    diagnosis::ResponseCount responseCounts() const {
        return diagnosis::countResponses(*m_snapshot->status);
    }
    /// Of the last sweep.
    const poller::PollProgress& pollProgress() const { return m_pollProgress; }
    bool hasCompletedPoll() const { return m_pollCompleted; }
    /// A session that reads, and so can be asked to read again, has spoken.
    bool isPolling() const { return m_polling; }

    /// What every observer says about these members, cell by cell.
    ExportTable exportRows(const QList<int>& rows) const;

Q_SIGNALS:
    /// Order and cells may be others.
    void changed();
    void pollProgressChanged();
    void pollingChanged();

private:
    using SnapshotPtr = std::shared_ptr<const MemberViewsSnapshot>;

    /// Takes the place of what waits to be digested.
    void scheduleBuild(std::function<SnapshotPtr()> build, int delayMs);
    void setSnapshot(SnapshotPtr snapshot, int delayMs);
    const diagnosis::ViewMatrix& matrix() const { return m_snapshot->status->matrix; }
    std::size_t nodeAt(int row) const { return m_snapshot->rows[static_cast<std::size_t>(row)]; }
    std::size_t observerAt(int column) const {
        return m_snapshot->columns[static_cast<std::size_t>(column)];
    }
    qint64 toWallTime(base::Instant instant) const;
    void findFirstReport(std::size_t member, ViewCellDetails& details) const;

    TaskExecutor m_runTask = runSynchronously;
    SnapshotPtr m_snapshot;
    struct PendingBuild {
        /// On whatever thread does the tasks; null when nothing is new.
        std::function<SnapshotPtr()> build;
        /// Milliseconds until the digest after it, at least.
        int delayMs = 0;
    };
    PendingBuild m_pending;
    /// Only tasks touch what it holds.
    std::shared_ptr<LabMemberViews> m_labViews;
    /// The last picture that was looked at.
    std::shared_ptr<const sim::LabFrame> m_lastLabFrame;
    /// What gossip has against members.
    std::map<std::string, std::vector<diagnosis::SuspicionRecord>, std::less<>> m_suspicions;
    QTimer m_timer;
    /// Grows with every session, so that a task knows whether it comes too late.
    int m_session = 0;
    bool m_building = false;
    bool m_disagreementsOnly = false;
    poller::PollProgress m_pollProgress;
    bool m_pollCompleted = false;
    bool m_polling = false;
};

}  // namespace swimscope::gui
