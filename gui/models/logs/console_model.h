#pragma once

#include <QAbstractTableModel>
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

namespace swimscope::gui {

/// The journal entries and message records of a feed, in order of time, with the columns of
/// ConsoleRow. Messages, routine entries and other entries have separate limits, so a flood of one
/// kind does not displace the others.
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

    using KeyedModel::KeyedModel;
    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

    /// `row` must exist. The next change of the model invalidates the reference.
    const ConsoleRow& at(int row) const { return m_rows[static_cast<std::size_t>(row)]->content; }
    /// Returns null for an entry or an invalid row.
    events::MessageRef message(int row) const;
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
    /// Only Routine is hidden by default. The other groups always show their warnings and errors.
    void setGroupVisible(Group group, bool isVisible);
    /// Hides the rows outside `range`.
    void setRange(const recording::TimeRange& range);

    /// Includes the hidden rows.
    int totalCount() const;
    std::vector<events::MessageRef> listMessages() const;
    /// Returns the last `count` messages of the range, oldest first. Ignores the other filters.
    std::vector<ConsoleRow> listLatestMessages(std::size_t count) const;
    bool hasMessages() const { return !m_messages.lines.empty(); }
    /// Returns the number of rows that newer ones have displaced, without routine entries.
    std::uint64_t discardedCount() const { return m_entries.discarded + m_messages.discarded; }
    /// Returns the number of rows from the events::JournalHistory, which has no messages.
    std::size_t historyCount() const { return m_history.size(); }

Q_SIGNALS:
    /// Emitted after a batch has added or updated a message, even a hidden one.
    void messagesChanged();
    /// Emitted for each new row of an outgoing message.
    void sentMessageAdded(int row);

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
    };
    /// Lines in their order of arrival. Only the ends change, so pointers to lines stay valid.
    struct Log {
        std::deque<Line> lines;
        std::size_t bytes = 0;
        std::uint64_t discarded = 0;
    };
    using Lines = std::vector<const Line*>;

    Line& append(Log& log, const events::FeedRecord& record, ConsoleRow content, std::size_t bytes);
    void addEntry(const events::FeedRecord& record, Lines& added);
    void storeMessage(const events::FeedRecord& record, Lines& added, Lines& updated);
    void setHistory(const events::JournalHistory& history);
    void announceMessages(const Lines& added);
    void replaceMessage(Line& line, const events::MessageRef& message);
    void shortenOldPayloads();
    void discardOldest(Log& log, int maxLines, std::size_t maxBytes);

    bool matchesAddress(const ConsoleRow& row, const FilterTerm& term) const;
    bool isShown(const Line& line) const;
    int lowerBound(const Position& position) const;
    int findRow(const Position& position) const;
    /// Inserts the rows of those `lines` that pass the filters.
    void showLines(Lines lines);
    /// Removes the rows of those `lines` that have one.
    void hideLines(Lines lines);
    void updateRow(const Line& line);
    void rebuildRows();
    void rearrange(const std::function<void()>& change);

    /// The source of the addresses in labels. Can be null.
    diagnosis::ClusterStatusRef m_status;
    SharedDomain m_domain;
    /// The latest name of the local node. It remains after a change to Observe mode.
    std::optional<NodeName> m_localName;
    std::deque<Line> m_history;
    Log m_entries;
    Log m_routine;
    Log m_messages;
    std::map<events::MessageId, Line*> m_messageLines;
    /// The lines that pass the filters, sorted by position.
    std::deque<const Line*> m_rows;
    Position m_lastPosition;
    /// The wall-clock time of the last line's record minus its monotonic time.
    std::optional<double> m_clockOffsetSeconds;

    Filter m_filter;
    std::set<Group> m_hiddenGroups{Routine};
    recording::TimeRange m_range{base::WallTime::min(), base::WallTime::max()};
};

}  // namespace swimscope::gui
