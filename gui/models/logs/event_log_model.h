#pragma once

#include <QAbstractTableModel>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <vector>

#include "engine/events/event_description.h"
#include "engine/events/event_record.h"
#include "gui/models/common/keyed_model.h"
#include "gui/models/common/node_name.h"
#include "gui/models/common/wall_clock.h"
#include "gui/models/export/export_table.h"
#include "gui/models/filter/filter.h"
#include "gui/models/history/history_model.h"
#include "gui/models/logs/console_columns.h"
#include "gui/models/logs/peer_names.h"
#include "gui/models/logs/repetition_tracker.h"

namespace swimscope::gui {

struct EventLine;
template <typename Line>
class FilteredLog;

/// Bounded table of events, oldest first. Rejected packets with the same source and reason are
/// merged into one line per minute. When there are too many sources, the additional sources share a
/// single line.
class EventLogModel final : public KeyedModel<QAbstractTableModel>, public ConsoleColumns {
    Q_OBJECT

public:
    using Severity = events::EventDescription::Severity;
    enum Group { Members, Findings, Messages };
    enum Role {
        SeverityRole = Qt::UserRole + 1,
        /// NodeNames: the nodes that the line refers to. A finding can name several.
        MembersRole,
        TimeRole,
        /// base::WallTime: see EventLine::reportedAt.
        ReportedAtRole,
        StateRole,
        GroupRole,
        /// QString: filter term that matches lines similar to this cell.
        FilterRole
    };
    static constexpr int kMaxRows = 100000;
    /// The log keeps up to twice this number of routine lines, so they do not displace the others.
    static constexpr int kRoutineRows = 5000;
    static constexpr std::size_t kMaxBytes = 128u << 20;
    /// Maximum number of distinct repeating lines, such as rejections, tracked within a minute.
    static constexpr std::size_t kMaxRepeatGroups = 50;

    explicit EventLogModel(QObject* parent = nullptr);
    ~EventLogModel() override;
    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;

    void apply(const std::vector<events::EventRecord>& reports);
    /// Hides the lines outside the range of `history`, and adds its changes and findings from
    /// before the applied events.
    void setHistory(const HistoryModel& history);
    void clear();
    /// Sets the filter expression. An invalid expression shows all rows.
    FilterError setFilter(const QString& text);
    /// Shows or hides the lines of a group, except its warnings and errors.
    void setGroupVisible(Group group, bool visible);
    /// See EventLine::isRoutine. Such lines are hidden by default.
    void setRoutineVisible(bool visible);
    /// See SessionStatus::isPassive(). No later line is then routine, because the gossip of each
    /// suspecting node is the only evidence of its suspicion.
    void setPassive(bool isPassive) { m_isPassive = isPassive; }
    const FilteredLog<EventLine>& lines() const;
    int totalCount() const;
    /// Returns true if old lines were dropped to stay within the size limits.
    bool hasDroppedLines() const;
    /// Returns the time before which the log has only the changes
    /// and findings of the history. Nullopt if it has no such lines.
    std::optional<base::WallTime> recordedUntil() const;
    ExportTable exportRows(const QList<int>& rows) const;

private:
    /// Refers to a log line into which later repetitions are merged.
    struct RepeatGroup {
        std::uint64_t number = 0;
        base::WallTime since{};
        /// Index of the line within the batch in which it arrived.
        std::size_t batchIndex = 0;
    };

    bool matches(const EventLine& line) const;
    QString makeCellTerm(const EventLine& line, int column) const;
    /// Returns the text of a cell, without the repeat count.
    QString cellText(const EventLine& line, int column) const;
    void changeLines(const std::function<void()>& change);
    void dropOldRoutineLines();
    void reapplyFilter();
    /// Returns true if `line` describes a change that another event reports in more detail.
    bool isDuplicate(const events::EventRecord& report, const EventLine& line);
    /// Tries to merge `line` into an earlier line, either in the log or in `batch`. Returns true on
    /// success. Otherwise the caller must append `line` to `batch`.
    bool mergeRepeatedLine(EventLine& line, std::vector<EventLine>& batch);
    /// Names the peer of a new line, or defers that to nameRecentPeers().
    void namePeer(EventLine& line, std::uint64_t number);
    /// Names the peers of the lines that arrived before the status that lists those peers.
    void nameRecentPeers();
    void emitLineChanged(std::uint64_t number);

    std::unique_ptr<FilteredLog<EventLine>> m_log;
    /// Keyed by source and detail text.
    std::map<std::pair<QString, QString>, RepeatGroup> m_repeatGroups;
    /// Numbers of existing lines that changed during the current batch.
    std::set<std::uint64_t> m_updatedLines;
    /// The clock of the last applied event.
    WallClock m_clock;
    /// The time of the first applied change or finding. The history supplies the earlier ones.
    base::WallTime m_streamStart = base::WallTime::max();
    /// The findings whose end was applied. The history can date that end before m_streamStart.
    std::set<std::string> m_endedFindings;
    /// The period and the number of the lines from the history.
    recording::TimeRange m_recorded;
    std::size_t m_recordedCount = 0;
    recording::TimeRange m_range{base::WallTime::min(), base::WallTime::max()};
    Filter m_filter;
    std::set<Group> m_hiddenGroups;
    /// The number of routine lines since m_routineStart; see dropOldRoutineLines().
    int m_routineCount = 0;
    base::Instant m_routineStart = base::Instant::min();
    RepetitionTracker m_repetitions;
    PeerNames m_peerNames;
    /// Numbers of the lines since the last status whose peer has no name.
    std::vector<std::uint64_t> m_unnamedLines;
    bool m_isRoutineVisible = false;
    bool m_isPassive = false;
    /// Time at which the local node last reported each node and state. No state stands for an
    /// update of the metadata.
    std::map<std::pair<NodeNames, std::optional<swim::State>>, base::WallTime> m_localStateTimes;
    std::optional<NodeName> m_localName;
};

}  // namespace swimscope::gui
