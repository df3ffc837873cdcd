#pragma once

#include <QAbstractTableModel>
#include <QHash>
#include <QSet>
#include <array>
#include <optional>
#include <vector>

#include "engine/events/event_record.h"
#include "gui/models/filter/filter_completion.h"
#include "gui/models/filter/node_filter.h"
#include "gui/models/nodes/node_record.h"
#include "gui/models/nodes/node_store.h"

namespace swimscope::gui {

/// The members of the cluster as rows, in its own order: sorted and filtered by an index of its
/// own, because proxies stall at tens of thousands of rows. Told by the bridge, never asks. Default
/// order: who is in doubt or dead first, who has left last, then by name. It is one class because
/// rows, order and filter change in one step between the signals of Qt's model interface.
class NodeTableModel final : public QAbstractTableModel {
    Q_OBJECT

public:
    enum Column {
        StateColumn,
        Name,
        Address,
        Type,  ///< this and the next three are what `consul members` shows
        Build,
        Datacenter,
        Segment,
        Rtt,
        Loss,
        Agreement,    ///< observers that hold the state shown
        SuspectedBy,  ///< who suspects it or declared it dead
        TimeInState,
        LastSeen,
        Flaps,
        Incarnation,
        Tags,
        ColumnCount
    };
    enum Role {
        /// int of MemberState.
        StateRole = Qt::UserRole + 1,
        NodeNameRole,
        /// const NodeRecord* as void*; valid until the next change of the model.
        RecordRole,
        /// bool: the value changed a moment ago; until fadeHighlights() has been called twice.
        HighlightRole,
        /// QString: what a screen reader says about the row's state.
        AccessibleSummaryRole,
    };

    /// Members of a lab that are shown though its viewpoint has forgotten them, at most; the ones
    /// forgotten first go first.
    static constexpr int kMaxReaped = 5000;

    explicit NodeTableModel(QObject* parent = nullptr);

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    void sort(int column, Qt::SortOrder order) override;

    /// All reports of one batch that concern nodes; one change signal per touched range.
    void apply(const std::vector<events::EventRecord>& reports);
    void clear();
    /// Filter language of the window: `state:suspect name~web tag.role:db rtt>50 !state:left
    /// "text"`, blanks are AND, `|` is OR. A wrong filter keeps the last good result; returns the
    /// error, empty when it is right.
    QString setFilter(const QString& text);
    QString filterText() const;
    /// The last filter was wrong only because it is not finished.
    bool isFilterIncomplete() const { return m_filterIncomplete; }
    /// Names, tags and their values for completion; a few hundred of each at most.
    FilterVocabulary vocabulary() const;

    /// Re-sorts and repaints what ages; called by the window's one coarse timer with the present
    /// time in milliseconds since the epoch.
    void tick(qint64 now);
    /// A lab stands at this instant of its own time, from which ages are counted until clear().
    void setLabTime(base::Instant instant);
    /// From when ages are counted, milliseconds since the epoch: a lab's time, otherwise that of
    /// the last tick.
    qint64 referenceTime() const;
    /// Who is seen through in a lab and knows nobody, because it does not run; empty otherwise.
    QString stoppedViewpoint() const;
    /// Time goes by for values that changed: called at a steady pace while hasHighlights().
    void fadeHighlights();
    bool hasHighlights() const { return !m_highlighted.isEmpty() || !m_fading.isEmpty(); }
    /// No re-sorting while the pointer is over the table.
    void setOrderFrozen(bool frozen);

    /// Since when nobody answers us: everything shown is as of then. Milliseconds since the epoch.
    std::optional<qint64> connectionLostSince() const { return m_store.connectionLostSince(); }
    /// Of the columns from Type to Segment: there are Consul or Nomad members that say it.
    bool hasColumnData(int column) const { return m_counts.populatedColumns.contains(column); }

    /// All records, forgotten ones included, filtered out or not.
    int totalCount() const;
    /// Of all records: together they are totalCount().
    int countByState(MemberState state) const;
    const NodeRecord* record(const QString& name) const;
    int rowOf(const QString& name) const;
    /// Of a watching session: each observer's word about the node, those that differ first. Costs a
    /// look at every observer.
    std::vector<ReportedStateRow> reportedStates(const QString& name) const;
    QStringList nodeNames() const;
    /// p99 scale shared by all sparklines, milliseconds.
    double sparklineScale() const;

Q_SIGNALS:
    void countsChanged();
    /// A value that is shown changed, and HighlightRole says which.
    void highlightsAdded();
    /// Any change of this node, also when it is filtered out.
    void nodeChanged(const QString& name);

private:
    using ChangedCells = QHash<int, unsigned>;

    void flush();
    void addHighlights(const ChangedCells& values);
    void emitHighlightsChanged(const ChangedCells& cells);
    /// Visible rows of the present order, then records that have just become visible.
    std::vector<int> visibleRecords(const std::vector<int>& touched) const;
    bool visibilityChanged(const std::vector<int>& touched) const;
    std::vector<int> allRecords() const;
    std::vector<int> matchingRecords() const;
    bool matchesFilter(int record) const;
    std::vector<int> sorted(std::vector<int> indexes) const;
    /// Brings the rows to `wanted` in at most one removal, one insertion and two moves, so that
    /// selections survive and 10,000 rows cost no more signals than one.
    void setRows(std::vector<int> target);
    void removeUnlisted(const std::vector<int>& target);
    void appendMissing(const std::vector<int>& target);
    void relayout(std::vector<int> order);
    void rebuildRowIndex();
    void emitRowsChanged(const std::vector<int>& touched);
    void recount();
    void remove(const std::vector<bool>& marked);

    NodeStore m_store;
    NodeFilter m_filter;
    QString m_filterText;
    bool m_filterIncomplete = false;
    /// Record index by row, and row by record index (-1: not shown).
    std::vector<int> m_order;
    std::vector<int> m_rows;
    int m_sortColumn = StateColumn;
    Qt::SortOrder m_sortOrder = Qt::AscendingOrder;
    bool m_frozen = false;
    /// Cells changed since the last sort.
    bool m_orderStale = false;
    bool m_scaleStale = false;
    double m_scale = 1;
    /// Bits of NodeStore::Field by record: changed in this and in the last stretch of time.
    ChangedCells m_highlighted;
    ChangedCells m_fading;
    qint64 m_now = 0;
    std::optional<qint64> m_labTime;
    struct Counts {
        std::array<int, kMemberStates.size()> states{};
        int reaped = 0;
        /// Columns from Type to Segment that say something.
        QSet<int> populatedColumns;
    };
    Counts m_counts;
};

}  // namespace swimscope::gui
