#pragma once

#include <QAbstractTableModel>
#include <array>
#include <deque>
#include <map>
#include <set>
#include <vector>

#include "engine/monitor/events/feed.h"
#include "engine/monitor/recording/summary.h"
#include "gui/models/common/keyed_model.h"
#include "gui/models/common/shared_domain.h"
#include "gui/models/connection/outgoing_message.h"
#include "gui/models/logs/console_row.h"
#include "gui/models/logs/sliced_search.h"
#include "gui/models/payload/field_cell.h"

namespace swimscope::gui {

/// The journal entries and message records of a feed, in order of time, with the columns of
/// ConsoleRow. Messages, routine entries and other entries have separate limits, so a flood of one
/// kind does not displace the others.
///
/// The filter and the added columns decode payloads, so a SlicedSearch evaluates the lines. Until
/// it ends, a line that it has not reached keeps its earlier result.
class ConsoleModel final : public KeyedModel<QAbstractTableModel> {
    Q_OBJECT

public:
    /// Each row is in one group. Nodes also has the entries about the session and its traffic.
    enum Group { Nodes, Messages, Findings, Routine };

    static constexpr int kMaxEntries = 100'000;
    static constexpr int kMaxRoutineEntries = 10'000;
    static constexpr int kMaxMessages = 20'000;
    static constexpr std::size_t kMaxEntryBytes = 128u << 20;
    static constexpr std::size_t kMaxMessageBytes = 64u << 20;
    /// Before kMaxMessageBytes discards a message, the oldest longer payloads are cut to this size.
    static constexpr std::size_t kMaxPayloadBytes = 256 << 10;

    explicit ConsoleModel(QObject* parent = nullptr);
    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    /// Sorts by an added column once the search has ended. Any other column selects the time.
    void sort(int column, Qt::SortOrder order) override;

    /// `row` must exist. The next change of the model invalidates the reference.
    const ConsoleRow& at(int row) const { return m_rows[static_cast<std::size_t>(row)]->content; }
    /// Returns null for an entry or an invalid row.
    events::MessageRef message(int row) const;
    /// Includes the hidden messages. Returns null for a discarded one.
    events::MessageRef findMessage(events::MessageId id) const;
    /// Returns -1 if the message has no row.
    int findMessageRow(events::MessageId id) const;
    /// Returns the full name of a node, or its address if the name is a generated ID.
    QString nodeLabel(const std::string& node) const;
    /// Returns the text of the Detail column without the SharedDomain.
    QString describeDetail(const ConsoleRow& row) const;
    /// Returns what a row is about: a node, a number of nodes, or the kind of a gossiped message.
    QString describeSubject(const ConsoleRow& row) const;
    /// Returns the label of the sender of a row that has a message, or a placeholder.
    QString describeSender(const ConsoleRow& row) const;
    /// Returns a reliable message to the nodes without evidence of a finished broadcast, except
    /// those to which the payload has since been sent over TCP. Returns nullopt if peers relay it.
    std::optional<OutgoingMessage> makeFollowUp(const events::MessageRecord& broadcast) const;
    ExportTable exportRows(const QList<int>& rows) const;

    void apply(const std::vector<events::FeedRecord>& records);
    /// Removes all rows, and keeps the filters.
    void clear();

    /// An invalid expression shows all rows.
    FilterError setFilter(const QString& text);
    const payload::SchemaRef& schema() const { return m_schema; }
    /// The added columns, which follow those of ConsoleRow.
    const std::vector<payload::FieldPath>& fieldColumns() const { return m_paths; }
    void setDecoding(payload::SchemaRef schema, std::vector<payload::FieldPath> columns);
    bool isSearching() const { return m_search.isRunning(); }
    /// Blocks until the search has ended.
    void finishSearch() { m_search.finish(); }
    /// Returns the number of messages that the filter hides because it cannot read their payloads.
    int countUnsearchedMessages() const;
    /// Only Routine is hidden by default. The other groups always show their warnings and errors.
    void setGroupVisible(Group group, bool isVisible);
    /// Hides the rows outside `range`.
    void setRange(const recording::TimeRange& range);

    /// Includes the hidden rows.
    int totalCount() const;
    std::vector<events::MessageRef> listMessages() const;
    std::vector<events::MessageRef> listShownMessages() const;
    /// Returns the last `count` messages of the range, oldest first. Ignores the other filters.
    std::vector<ConsoleRow> listLatestMessages(std::size_t count) const;
    bool hasMessages() const { return !m_messages.lines.empty(); }
    /// Returns the number of rows that newer ones have displaced, without routine entries.
    std::uint64_t discardedCount() const { return m_entries.discarded + m_messages.discarded; }
    /// Returns the number of rows from the events::JournalHistory, which has no messages.
    std::size_t historyCount() const { return m_history.lines.size(); }

Q_SIGNALS:
    /// Emitted after a batch has added or updated a message, even a hidden one.
    void messagesChanged();
    /// Emitted for each new outgoing message, even a hidden one.
    void sentMessageAdded(swimscope::events::MessageId id);
    /// Emitted when a search has started, progressed or ended.
    void searchProgressed();

private:
    /// The permanent sort key of a line.
    struct Position {
        /// Number of times that the clock had been set back. It keeps new rows at the end.
        int clockSteps = 0;
        /// Recordings store milliseconds, so a finer time could change the order in a replay.
        std::int64_t unixMilliseconds = 0;
        /// Order of arrival. Negative in the history.
        std::int64_t number = 0;

        auto operator<=>(const Position&) const = default;
    };
    struct Line {
        Position position;
        ConsoleRow content;
        std::size_t bytes = 0;
        filter::Match match = filter::Match::No;
        /// True if `m_rows` has the line.
        mutable bool hasRow = false;
        /// The added columns of a message. See readCells().
        mutable std::vector<FieldCell> cells{};
    };
    /// Lines in their order of arrival. Only the ends change, so pointers to lines stay valid.
    struct Log {
        std::deque<Line> lines;
        std::size_t bytes = 0;
        std::uint64_t discarded = 0;
        /// Number of lines from the start that the search has reached.
        std::size_t searched = 0;
    };
    struct Order {
        /// The index of an added column. Unset for the order of time.
        std::optional<std::size_t> field{};
        Qt::SortOrder direction = Qt::AscendingOrder;

        bool operator==(const Order&) const = default;
    };
    using Lines = std::vector<const Line*>;

    Line& append(Log& log, const events::FeedRecord& record, ConsoleRow content, std::size_t bytes);
    void addEntry(const events::FeedRecord& record);
    void storeMessage(const events::FeedRecord& record, Lines& added, std::vector<Line*>& updated);
    void setHistory(const events::JournalHistory& history);
    void announceMessages(const Lines& added);
    void replaceMessage(Line& line, const events::MessageRef& message);
    void shortenOldPayloads();
    void discardOldest(Log& log, int maxLines, std::size_t maxBytes);

    bool matchesAddress(const ConsoleRow& row, const FilterTerm& term) const;
    filter::Match matchFilter(const ConsoleRow& row) const;
    /// Decodes the payload on the first call for a line. The cells of an entry are empty.
    const std::vector<FieldCell>& readCells(const Line& line) const;
    std::array<Log*, 4> listLogs() { return {&m_history, &m_entries, &m_routine, &m_messages}; }
    void replaceColumns(std::vector<payload::FieldPath> columns);
    void restartSearch();
    /// Returns true if lines remain.
    bool searchSlice();
    bool isShown(const Line& line) const;
    bool isBefore(const Line* a, const Line* b) const;
    auto lineOrder() const {
        return [this](const Line* a, const Line* b) { return isBefore(a, b); };
    }
    int lowerBound(const Line& line) const;
    int findRow(const Line& line) const;
    /// Inserts the rows of `lines`, which must have none.
    void showLines(Lines lines);
    /// Removes the rows of those `lines` that have one.
    void hideLines(Lines lines);
    void updateRow(Line& line);
    void rebuildRows();
    void rearrange(const std::function<void()>& change);

    /// The source of the addresses in labels. Can be null.
    diagnosis::ClusterStatusRef m_status;
    SharedDomain m_domain;
    /// The latest name of the local node. It remains after a change to Observe mode.
    std::optional<NodeName> m_localName;
    Log m_history;
    Log m_entries;
    Log m_routine;
    Log m_messages;
    std::map<events::MessageId, Line*> m_messageLines;
    /// The lines that pass the filters, sorted by isBefore().
    std::deque<const Line*> m_rows;
    Position m_lastPosition;
    /// The wall-clock time of the last line's record minus its monotonic time.
    std::optional<double> m_clockOffsetSeconds;

    payload::SchemaRef m_schema;
    std::vector<payload::FieldPath> m_paths;
    /// The order of `m_rows`, and the one that applies after the search.
    Order m_order;
    Order m_requestedOrder;
    SlicedSearch m_search;
    Filter m_filter;
    std::set<Group> m_hiddenGroups{Routine};
    recording::TimeRange m_range{base::WallTime::min(), base::WallTime::max()};
};

}  // namespace swimscope::gui
