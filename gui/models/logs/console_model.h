#pragma once

#include <QAbstractTableModel>
#include <deque>

#include "gui/models/logs/event_log_model.h"
#include "gui/models/logs/message_log_model.h"

namespace swimscope::gui {

/// The rows of the event log and the message log, merged in order of time. Each log filters and
/// bounds its own rows, so events never displace messages. A row has the roles of its log.
class ConsoleModel final : public KeyedModel<QAbstractTableModel>, public ConsoleColumns {
    Q_OBJECT

public:
    /// Both logs must outlive the model.
    ConsoleModel(const EventLogModel& eventLog, const MessageLogModel& messageLog,
                 QObject* parent = nullptr);
    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

    /// Returns null for an event or an invalid row. A change of the model invalidates the pointer.
    const LoggedMessage* message(int row) const;
    /// Returns the row that shows a valid row of the message log.
    int findMessage(int logRow) const;
    /// The table has the fields of both logs.
    ExportTable exportRows(const QList<int>& rows) const;

private:
    enum class Log { Events, Messages };
    struct Row {
        base::Instant instant;
        Log log;
        /// See FilteredLog.
        std::uint64_t lineNumber;

        auto operator<=>(const Row&) const = default;
    };

    void follow(const QAbstractItemModel& model, Log log);
    Row makeRow(Log log, int logRow) const;
    /// Returns the sorted keys of the rows `first` to `last` of a log.
    std::vector<Row> makeRows(Log log, int first, int last) const;
    int lowerBound(const Row& row) const;
    int findRow(const Row& row) const;
    QModelIndex mapToLog(int row, int column) const;
    void add(const std::vector<Row>& rows);
    void remove(const std::vector<Row>& rows);
    void rebuild();
    void rearrange(const std::function<void()>& change);

    const EventLogModel& m_events;
    const MessageLogModel& m_messages;
    /// Sorted.
    std::deque<Row> m_rows;
};

}  // namespace swimscope::gui
