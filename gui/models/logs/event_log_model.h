#pragma once

#include <QAbstractTableModel>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <vector>

#include "engine/events/event_record.h"
#include "gui/models/export/export_table.h"

namespace swimscope::gui {

struct EventLine;
using ObserverNames = std::function<QString(events::ObserverId)>;
template <typename Line>
class FilteredLog;

/// What happened, oldest first, bounded; the view follows the tail. Refused packets of one source
/// and reason share a line for a minute, and further sources one line when they are many.
class EventLogModel final : public QAbstractTableModel {
    Q_OBJECT

public:
    enum Column { Time, Kind, Node, Detail, Source, ColumnCount };
    enum Severity { Info, Notice, Warning, Error };
    /// What a line is about, to see only such lines. What belongs to no group shows under All.
    enum Group { All, Members, Findings, Messages };
    enum Role {
        SeverityRole = Qt::UserRole + 1,
        NodeNameRole,
        /// QStringList: whom the line is about; several where a finding has several culprits.
        MembersRole,
        TimeRole,
        StateRole,
        NumberRole,
        GroupRole,
        /// QString: what a filter would say to find lines like this cell.
        FilterRole
    };
    static constexpr int kMaxRows = 100000;
    static constexpr std::size_t kMaxBytes = 128u << 20;
    /// Different refusals told apart within a minute.
    static constexpr std::size_t kMaxRepeatGroups = 50;

    explicit EventLogModel(QObject* parent = nullptr);
    ~EventLogModel() override;
    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

    /// Who tells, by number, when everybody does; without it only our own member is heard.
    void setObserverNames(ObserverNames names);
    void apply(const std::vector<events::EventRecord>& reports);
    void clear();
    /// Only rows that contain the text (any column, case-insensitive); empty shows all.
    void setFilter(const QString& text);
    void setGroup(Group group);
    /// All texts anew, after the window's language has changed.
    void retranslate();
    int totalCount() const;
    /// Older lines had to make room.
    bool hasDroppedLines() const;
    /// The row of a line by its NumberRole, which it keeps for life; -1 when it is not shown.
    int rowOf(quint64 number) const;
    ExportTable exportRows(const QList<int>& rows) const;

private:
    /// A line that takes in its repetitions.
    struct RepeatGroup {
        std::uint64_t number = 0;
        qint64 since = 0;
        /// Among the lines that came with it.
        std::size_t batchIndex = 0;
    };

    bool matches(const EventLine& line) const;
    void reapplyFilter();
    /// What our own member has told already, with more about it, is not told again.
    bool isDuplicate(const events::EventRecord& report, const EventLine& line);
    QString formatTime(const EventLine& line) const;
    /// True when an earlier line, in the log or in `coming`, took this one in; otherwise it is
    /// `coming`'s next.
    bool mergeRepeated(EventLine& line, std::vector<EventLine>& batch);
    void emitLineChanged(std::uint64_t number);
    void handleViewpointChange(const events::ViewpointChanged& change,
                               std::vector<EventLine>& batch);
    QString reporterName(const events::EventRecord& report) const;

    std::unique_ptr<FilteredLog<EventLine>> m_log;
    /// By source and detail.
    std::map<std::pair<QString, QString>, RepeatGroup> m_repeatGroups;
    /// Lines in the log that took something in during this batch.
    std::set<std::uint64_t> m_updatedLines;
    QString m_filter;
    Group m_group = All;
    /// When our own member told last that a node is in a state; milliseconds since the epoch.
    std::map<std::pair<QString, swim::State>, qint64> m_localStateTimes;
    QString m_localName;
    ObserverNames m_observerNames;
    /// A lab: its lines say who tells.
    bool m_inLab = false;
    bool m_simulated = false;
};

}  // namespace swimscope::gui
