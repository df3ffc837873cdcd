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
#include "engine/observe/report.h"
#include "gui/models/belief_digest.h"
#include "gui/models/lab_beliefs.h"
#include "gui/models/plain_table.h"
#include "gui/models/tasks.h"

namespace swimscope::gui {

/// All that is known about one cell of the matrix; times are milliseconds since the epoch.
struct BeliefFacts {
    QString observer;
    QString node;
    diagnosis::Opinion cell;
    bool self = false;
    qint64 since = 0;
    qint64 answered = 0;
    /// What the node says of itself, when it was asked.
    std::optional<diagnosis::Opinion> own;
    /// Present witnesses that say what the verdict about the node says, of how many.
    int agreeing = 0;
    int observers = 0;
    diagnosis::Judgement judgement;
    /// Who was the first to hold the node suspect or dead; empty when nobody saw it happen.
    QString firstNotice;
    qint64 firstNoticeAt = 0;
    bool firstNoticeTold = false;
    QStringList accusers;
    /// Why rows or state of the observer's answer are missing; empty when it is whole.
    QString partial;
};

/// Who believes what of whom, in the order of the screen: rows are observed members, disagreements
/// first and then by island; columns are observers by island, those that differ from most first.
/// The engine says what is so; whoever does the tasks puts it in order, the larger the cluster the
/// rarer, and what the model does itself per digest does not grow with the cells. It is one class
/// because rows, columns and cells change in one step between the signals of Qt's model interface.
class BeliefsModel final : public QObject {
    Q_OBJECT

public:
    explicit BeliefsModel(QObject* parent = nullptr);
    ~BeliefsModel() override;

    /// Who digests; without it the model does so itself, on the spot.
    void setTasks(Tasks tasks) { m_tasks = std::move(tasks); }
    void apply(const std::vector<observe::Report>& reports);
    /// The same of a lab, whose nodes need not be asked; a picture in which nobody's belief is
    /// another one changes nothing.
    void applyLab(const std::shared_ptr<const sim::LabFrame>& frame);
    /// What is shown comes from a lab.
    bool fromLab() const { return m_digest->nodes > 0; }
    /// Of a lab: only the part where somebody disagrees is shown, because of so many nodes.
    bool isPart() const { return m_digest->part; }
    int labNodes() const { return static_cast<int>(m_digest->nodes); }
    void clear();
    /// Has what was applied digested now and not when the timer says so, unless a digest is due.
    void refresh();
    void setDisagreementsOnly(bool only);

    int rowCount() const;
    int columnCount() const { return static_cast<int>(m_digest->columns.size()); }
    QString rowName(int row) const;
    QString columnName(int column) const;
    int rowOf(const QString& name) const;
    /// Whether a table lists it, also where the filter hides it.
    bool knows(const QString& name) const;
    int columnOf(const QString& name) const;
    diagnosis::Opinion cell(int row, int column) const;
    /// Cheaper than cell(): nothing when the observer does not list the member.
    const watch::Row* entry(int row, int column) const;
    bool isSelf(int row, int column) const;
    /// The observer said otherwise in its table before.
    bool changedNow(int row, int column) const;
    /// Rows or state of the column's observer are missing: "" or why.
    QString partialWhy(int column) const;
    bool isPartial(int column) const { return opinions().view(observerAt(column))->partial; }
    /// The column's observer has fallen silent: what it said does not count any more.
    bool isPast(int column) const { return !opinions().isPresent(observerAt(column)); }
    /// What is concluded of the row's member.
    const diagnosis::MemberStatus& member(int row) const {
        return m_digest->status->members[observedAt(row)];
    }
    /// Milliseconds since the epoch at which the column's observer answered.
    qint64 answeredAt(int column) const;
    /// What ages are counted to: the wall clock, and in a lab the time of its last answer, because
    /// every answer is of the present there.
    qint64 clockAt(qint64 wall) const;
    BeliefFacts facts(int row, int column) const;
    /// Two or more; a whole cluster has none.
    const std::vector<BeliefIsland>& islands() const { return m_digest->islands; }
    /// Rows below which everybody agrees.
    int disagreeingRows() const { return m_digest->disagreeing; }
    /// Cells that are not what most observers hold.
    qint64 disagreeingCells() const { return m_digest->disagreeingCells; }
    /// As the headline counts them.
    diagnosis::Attendance attendance() const { return diagnosis::attendanceOf(*m_digest->status); }
    /// Of the last sweep.
    const watch::SweepProgress& sweep() const { return m_sweep; }
    bool swept() const { return m_swept; }
    /// A session that reads, and so can be asked to read again, has spoken.
    bool reading() const { return m_reading; }

    /// What every observer says about these members, cell by cell.
    PlainTable plainRows(const QList<int>& rows) const;

Q_SIGNALS:
    /// Order and cells may be others.
    void changed();
    void sweepChanged();
    void readingChanged();

private:
    using Digest = std::shared_ptr<const BeliefDigest>;

    /// Takes the place of what waits to be digested.
    void wait(std::function<Digest()> make, int rest);
    void take(Digest digest, int rest);
    const diagnosis::OpinionTable& opinions() const { return m_digest->status->opinions; }
    std::size_t observedAt(int row) const { return m_digest->rows[static_cast<std::size_t>(row)]; }
    std::size_t observerAt(int column) const {
        return m_digest->columns[static_cast<std::size_t>(column)];
    }
    qint64 wallOf(base::Instant instant) const;
    void findFirstNotice(std::size_t member, BeliefFacts& facts) const;

    Tasks m_tasks = onTheSpot;
    Digest m_digest;
    struct Next {
        /// On whatever thread does the tasks; null when nothing is new.
        std::function<Digest()> make;
        /// Milliseconds until the digest after it, at least.
        int rest = 0;
    };
    Next m_next;
    /// Only tasks touch what it holds.
    std::shared_ptr<LabBeliefs> m_labBeliefs;
    /// The last picture that was looked at.
    std::shared_ptr<const sim::LabFrame> m_labSeen;
    /// What gossip has against members.
    std::map<std::string, std::vector<diagnosis::Accusation>, std::less<>> m_accused;
    QTimer m_timer;
    /// Grows with every session, so that a task knows whether it comes too late.
    int m_session = 0;
    bool m_digesting = false;
    bool m_disagreementsOnly = false;
    watch::SweepProgress m_sweep;
    bool m_swept = false;
    bool m_reading = false;
};

}  // namespace swimscope::gui
