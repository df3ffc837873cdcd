#pragma once

#include <QAbstractTableModel>
#include <QHash>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "gui/models/common/keyed_model.h"
#include "gui/models/common/node_name.h"
#include "gui/models/export/export_table.h"
#include "gui/models/filter/filter.h"
#include "gui/models/history/history_model.h"
#include "gui/models/logs/console_columns.h"
#include "gui/models/logs/filtered_log.h"
#include "gui/models/logs/logged_message.h"

namespace swimscope::gui {

/// Table of sent and received messages, oldest first, derived only from session events. A send to
/// several nodes is one row, and so are the copies of a broadcast. The Note column shows the
/// session's counts of the recipients of a sent message, or the summary of an events::Spread.
class MessageLogModel final : public KeyedModel<QAbstractTableModel>, public ConsoleColumns {
    Q_OBJECT

public:
    enum Role {
        /// The values differ from those of EventLogModel::Role.
        OutgoingRole = Qt::UserRole + 100,
        /// bool: see LoggedMessage::hasFailed().
        FailedRole,
    };
    static constexpr int kMaxRows = 20000;
    static constexpr std::size_t kMaxBytes = 64u << 20;

    explicit MessageLogModel(QObject* parent = nullptr);
    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    /// Returns the message of a valid row. The next change of the model invalidates the reference.
    const LoggedMessage& message(int row) const { return m_log.at(row); }

    void apply(const std::vector<events::EventRecord>& reports);
    /// Marks the result of all pending messages as unknown. Call when the session ends.
    void markPendingAsUnknown();
    void clear();
    /// Free text is searched in the columns and the payload. An invalid expression shows all rows.
    FilterError setFilter(const QString& text);
    void setVisible(bool visible);
    /// Hides the messages outside the range of `history`.
    void setHistory(const HistoryModel& history);
    const FilteredLog<LoggedMessage>& lines() const { return m_log; }
    int unreadCount() const;
    void markRead();
    ExportTable exportRows(const QList<int>& rows) const;

Q_SIGNALS:
    void unreadChanged();

private:
    void handleEvent(const events::EventRecord& record);
    void handleSent(const events::EventRecord& record, const events::MessageSent& sent);
    void handleSpread(const events::EventRecord& record, const events::SpreadUpdated& update);
    void removeReceived(std::uint64_t copyGroup);
    void setCopyLine(std::uint64_t copyGroup, std::uint64_t number);
    void recordFollowUp(const events::MessageSent& sent);
    void handleResult(const swim::CommandResult& result);
    /// Calls `update` for the message with this events::MessageSent::group, if the log has it.
    void updateSent(swim::CommandId group, const std::function<void(LoggedMessage&)>& update);
    void updateLine(std::uint64_t number, const std::function<void(LoggedMessage&)>& update);
    void addReceived(LoggedMessage message);
    void countCopy(const events::CopyReceived& copy, base::Instant now);
    /// Adds the new rows and announces the changed ones.
    void flush();
    void changeLines(const std::function<void()>& change);
    void reapplyFilter();
    QString displayText(const LoggedMessage& logged, int column) const;
    bool matches(const LoggedMessage& logged, const FilterTerm& term) const;

    FilteredLog<LoggedMessage> m_log;
    /// The new messages and the numbers of the changed ones since the last flush().
    std::vector<LoggedMessage> m_added;
    std::set<std::uint64_t> m_changed;
    /// The group of each command that sent a message and has no final result yet.
    QHash<swim::CommandId, swim::CommandId> m_pending;
    /// Line numbers by events::MessageSent::group, for at most kMaxRows groups.
    std::map<swim::CommandId, std::uint64_t> m_sentLines;
    /// Payload of the latest sent broadcast. Peers that relay it also send it to the local node.
    QByteArray m_lastBroadcast;
    /// Line numbers by app_protocols::AppMessage::copyGroup, for the latest kMaxRows groups.
    std::map<std::uint64_t, std::uint64_t> m_copyLines;
    Filter m_filter;
    recording::TimeRange m_range{base::WallTime::min(), base::WallTime::max()};
    bool m_isVisible = true;
    bool m_hasLocalNode = false;
    int m_unread = 0;
};

}  // namespace swimscope::gui
