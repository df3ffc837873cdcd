#pragma once

#include <QAbstractTableModel>
#include <QHash>
#include <functional>
#include <optional>
#include <vector>

#include "engine/events/event_record.h"
#include "gui/models/export/export_table.h"
#include "gui/models/logs/filtered_log.h"

namespace swimscope::gui {

using ObserverNameResolver = std::function<QString(events::ObserverId)>;

/// Table of sent and received messages, oldest first. For a sent message, the Result column shows
/// the last known status, such as written, queued or not sent. It does not assume that the message
/// was delivered.
class MessageLogModel final : public QAbstractTableModel {
    Q_OBJECT

public:
    enum Column { Time, Direction, Peer, Delivery, Bytes, Result, Preview, ColumnCount };
    enum Role {
        PayloadRole = Qt::UserRole + 1,
        OutgoingRole,
        FailedRole,
        /// QString: the peer's name or address. Empty for a broadcast.
        PeerRole,
        /// QString: the receiving node, in a lab that shows events from all nodes.
        ReceiverRole,
        NumberRole,
        /// QString: the name of a Serf user event. Empty for other messages.
        EventNameRole,
        /// bool: the stored payload is truncated.
        TruncatedRole,
    };
    static constexpr int kMaxRows = 20000;
    static constexpr std::size_t kMaxBytes = 64u << 20;
    /// Longer payloads are truncated to this many bytes.
    static constexpr qsizetype kMaxPayload = 256 << 10;

    explicit MessageLogModel(QObject* parent = nullptr);
    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

    /// Logs an outgoing message submitted as command `id`. Command results with that ID update the
    /// row. An empty `peer` means a broadcast.
    void addSentMessage(swim::CommandId id, const QString& peer, bool reliable,
                        const QByteArray& payload, bool envelope = false);
    /// Logs an outgoing Serf user event. `id` identifies the command that sent it.
    void addSentUserEvent(swim::CommandId id, const QString& name, const QByteArray& payload);
    /// Sets the function that maps an observer ID to its name, for labs in which all nodes report
    /// events.
    void setObserverNameResolver(ObserverNameResolver names);
    void apply(const std::vector<events::EventRecord>& reports);
    /// Marks the result of all pending messages as unknown. Call when the session ends.
    void markPendingAsUnknown();
    void clear();
    void setFilter(const QString& text);
    /// Returns true if old messages, sent or received, were dropped to stay within the size limits.
    bool hasDroppedLines() const { return m_log.hasDroppedLines(); }
    int unreadCount() const;
    void markRead();
    /// Returns the row of the message with the given NumberRole value, which never changes, or -1
    /// if the message is not visible.
    int findRow(quint64 number) const;
    ExportTable exportRows(const QList<int>& rows) const;

Q_SIGNALS:
    void unreadChanged();

private:
    enum class DeliveryKind { Packet, Stream, Gossip, Event };
    struct Message {
        qint64 at = 0;
        base::Instant instant{};
        bool outgoing = false;
        QString peer;
        /// The receiving node, in a lab that shows events from all nodes.
        QString receiver;
        DeliveryKind delivery = DeliveryKind::Packet;
        /// The first kMaxPayload bytes at most; `size` is the full length.
        QByteArray payload;
        qsizetype size = 0;
        /// Shown before the preview: the type of a third-party message, or the name of an event.
        QString title;
        QString result;
        /// Result text from the engine. If not empty, it is shown instead of `result`.
        base::Phrase resultPhrase;
        bool failed = false;

        /// Stores the payload. `omitted` is the number of bytes that were truncated before it
        /// reached the model.
        void setPayload(base::BytesView data, std::size_t omitted = 0);
        std::size_t memoryUsage() const;
    };

    void addOutgoing(swim::CommandId id, Message message);
    std::optional<Message> toMessage(const events::EventRecord& report) const;
    void handleViewpointChange(const events::ViewpointChanged& change);
    static std::vector<ExportField<Message>> exportFields(bool simulated);
    /// Returns the Peer column's text, such as "n-02 → n-05" in a lab that shows events from all
    /// nodes.
    QString peerText(const Message& message) const;
    QString displayText(const Message& message, int column) const;
    QString deliveryText(DeliveryKind delivery) const;
    bool matches(const Message& message, const QString& filter) const;
    void handleResult(const swim::CommandResult& result);
    void emitRowChanged(std::uint64_t number);

    FilteredLog<Message> m_log;
    /// Log line numbers of sent messages that have no final result yet, by command ID.
    QHash<swim::CommandId, std::uint64_t> m_pending;
    QString m_filter;
    int m_unread = 0;
    ObserverNameResolver m_observerNameResolver;
    /// True in a lab, where sent messages are stamped with the lab time of the latest event.
    bool m_inLab = false;
    bool m_simulated = false;
    qint64 m_wall = 0;
    base::Instant m_instant{};
};

}  // namespace swimscope::gui
