#pragma once

#include <QAbstractTableModel>
#include <QHash>
#include <QSet>
#include <array>
#include <optional>
#include <vector>

#include "engine/monitor/events/feed.h"
#include "gui/models/common/keyed_model.h"
#include "gui/models/common/node_name.h"
#include "gui/models/filter/node_filter.h"
#include "gui/models/nodes/node_record.h"
#include "gui/models/nodes/node_store.h"
#include "gui/models/nodes/state_columns.h"
#include "gui/models/nodes/tag_statistics.h"

namespace swimscope::gui {

/// Table model of the cluster's nodes. It sorts and filters with its own index, because proxy
/// models stall at tens of thousands of rows. Events are pushed to the model through apply(). By
/// default, suspect and dead nodes come first and nodes that left or died long ago come last, with
/// ties sorted by name.
class NodeTableModel final : public KeyedModel<QAbstractTableModel> {
    Q_OBJECT

public:
    /// Number of columns that node_columns.cpp defines. The tag columns follow them, and then
    /// the added columns of the application state.
    static const int ColumnCount;
    /// Names for the first of these columns. A new column needs no name.
    enum Column {
        StateColumn,
        Name,
        Address,
        Rtt,
        RttTrend,
        Loss,
        Pod,
        /// This column and the next three correspond to columns in the output of `consul members`.
        Type,
        Build,
        Datacenter,
        Segment,
        Agreement,    ///< Number of observers that report the displayed state.
        SuspectedBy,  ///< Nodes that suspect this node or declared it dead.
        TimeInState,
        LastSeen,
        Flaps,
        Incarnation,
        Tags,
    };
    enum Role {
        /// int: a MemberState value.
        StateRole = Qt::UserRole + 1,
        NodeNameRole,
        /// const NodeRecord* as void*; valid until the next change of the model.
        RecordRole,
        /// bool: the value changed recently. Cleared by the second fadeHighlights() call after the
        /// change.
        HighlightRole,
        /// bool: the value differs from one that most nodes share.
        ExceptionRole,
        /// QString: the node's name without the SharedDomain.
        ShortNameRole,
        /// QString: the value of injectedFault().
        InjectedFaultRole,
    };

    explicit NodeTableModel(QObject* parent = nullptr);

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    void sort(int column, Qt::SortOrder order) override;

    /// Sets what the user has done to the nodes of the demo, as labels such as "crashed". The views
    /// show these facts beside the states that the cluster reports.
    void setInjectedFaults(const QHash<NodeName, QString>& faults);
    QString injectedFault(const NodeName& name) const { return m_injectedFaults.value(name); }

    /// Returns the keys of the tag columns, escaped for display. New keys are appended in the order
    /// of TagStatistics::keys, so a column never moves.
    const QStringList& tagColumns() const { return m_tagColumns; }
    const payload::SchemaRef& schema() const { return m_store.schema(); }
    const StateColumns& stateColumns() const { return m_stateColumns; }
    /// Returns null unless `column` shows a field of the application state.
    const payload::FieldPath* findStatePath(int column) const;
    void setDecoding(const payload::SchemaRef& schema, std::vector<payload::FieldPath> columns);
    const TagStatistics& tagStatistics() const { return m_tagStatistics; }

    /// Applies a batch of events and emits one change signal per contiguous range of affected rows.
    void apply(const std::vector<events::FeedRecord>& reports);
    /// Removes all nodes and tag columns. `capabilities` describes the source of the next records.
    void reset(const events::Capabilities& capabilities);
    /// Removes all nodes but keeps the columns, for a change of the time or the mode.
    void clearNodes();
    const events::Capabilities& capabilities() const { return m_store.capabilities(); }
    /// Sets the filter expression; see NodeFilter. An invalid expression shows all rows.
    FilterError setFilter(const QString& text);
    /// Returns a bounded sample of node names, tags and tag values for filter completion.
    FilterVocabulary filterVocabulary() const;

    /// Re-sorts the rows and refreshes the time columns. Called from the window's coarse timer with
    /// the current time.
    void tick(base::WallTime now);
    /// Returns the time from which ages are measured.
    base::WallTime referenceTime() const { return m_now; }
    /// Advances the fading of highlighted cells. Call at a fixed interval while hasHighlights() is
    /// true.
    void fadeHighlights();
    bool hasHighlights() const { return !m_highlighted.isEmpty() || !m_fading.isEmpty(); }
    /// Suspends or resumes re-sorting. The view suspends it while the pointer is over the table.
    void setOrderFrozen(bool frozen);

    /// Returns the time since which no node has responded. The
    /// table has not been updated since that time.
    std::optional<base::WallTime> connectionLostSince() const {
        return m_store.connectionLostSince();
    }
    /// Returns false if the source cannot fill `column`, or no node has a value for it.
    bool hasColumnData(int column) const {
        return m_populatedColumns.contains(column) || findStatePath(column) != nullptr;
    }

    /// Returns the number of records, including reaped and filtered-out nodes.
    int totalCount() const;
    /// Returns the number of records in this state, ignoring the filter. The counts add up to
    /// totalCount().
    int countByState(MemberState state) const;

    /// Returns all records, ignoring the filter.
    const NodeStore& store() const { return m_store; }
    const NodeRecord* record(const std::optional<NodeName>& name) const;
    int findRow(const std::optional<NodeName>& name) const;
    /// Returns the state that each polled observer reports for the node, with dissenting observers
    /// first. Linear in the number of observers.
    std::vector<ReportedStateRow> reportedStates(const NodeName& name) const;
    NodeNames nodeNames() const;
    /// Returns the common scale of all sparklines (99th percentile).
    base::Duration sparklineScale() const;

Q_SIGNALS:
    void countsChanged();
    /// Emitted when the result of hasColumnData() has changed for some column.
    void columnsChanged();
    /// Emitted when a displayed value has changed. HighlightRole identifies the cells.
    void highlightsAdded();
    /// Emitted for any change to the node, even if it is filtered out.
    void nodeChanged(const NodeName& name);

private:
    using ChangedCells = QHash<int, unsigned>;

    int firstStateColumn() const { return ColumnCount + static_cast<int>(m_tagColumns.size()); }
    const FieldCell& findStateCell(const NodeRecord& node, int column) const;
    QVariant stateCellData(const NodeRecord& node, int column, int role) const;
    void showStateCells();
    void applyStoreChanges();
    void addHighlights(const ChangedCells& values);
    void emitHighlightsChanged(const ChangedCells& cells);
    /// Returns the records to display without re-sorting. Visible records that still match the
    /// filter keep their order. Records in `touched` that have started to match are appended.
    std::vector<int> visibleRecords(const std::vector<int>& touched) const;
    bool hasVisibilityChanged(const std::vector<int>& touched) const;
    std::vector<int> allRecords() const;
    std::vector<int> matchingRecords() const;
    bool matchesFilter(int record) const;
    std::vector<int> sortRecords(std::vector<int> indexes) const;
    void setRows(std::vector<int> target);
    void rebuildRowIndex();
    void emitRowsChanged(const std::vector<int>& touched);
    void updateCounts();
    void updateTagColumns();
    void updatePopulatedColumns();
    bool isHighlighted(int record, int column) const;
    bool isException(const NodeRecord& node, int column) const;
    void removeRecords(const std::vector<bool>& marked);

    NodeStore m_store;
    QStringList m_tagColumns;
    StateColumns m_stateColumns;
    QHash<NodeName, QString> m_injectedFaults;
    TagStatistics m_tagStatistics;
    QSet<int> m_populatedColumns;
    NodeFilter m_filter;
    /// Record index by row, and row by record index (-1 if hidden).
    std::vector<int> m_order;
    std::vector<int> m_rows;
    int m_sortColumn = StateColumn;
    Qt::SortOrder m_sortOrder = Qt::AscendingOrder;
    bool m_frozen = false;
    /// True if cells have changed since the last sort.
    bool m_orderStale = false;
    bool m_scaleStale = false;
    static constexpr base::Duration kDefaultScale = std::chrono::milliseconds(1);
    base::Duration m_scale = kDefaultScale;
    /// NodeStore::Field bits by record index, for changes in the current and the previous fade
    /// interval.
    ChangedCells m_highlighted;
    ChangedCells m_fading;
    base::WallTime m_now{};
    std::array<int, kMemberStates.size()> m_stateCounts{};
};

}  // namespace swimscope::gui
