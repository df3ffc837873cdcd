#pragma once

#include <QAbstractTableModel>
#include <QHash>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "engine/events/event_record.h"
#include "gui/models/export/export_table.h"
#include "gui/models/logs/filtered_log.h"

namespace swimscope::gui {

using ObserverNames = std::function<QString(events::ObserverId)>;

/// Messages in and out, oldest first. The result of a sent message says what is known and nothing
/// more: "sent, no receipt exists", "written to web-1 in 1.2 ms", "queued, retold 3 times", "not
/// sent: ...".
class MessageLogModel final : public QAbstractTableModel {
    Q_OBJECT

public:
    enum Column { Time, Direction, Peer, Delivery, Bytes, Result, Preview, ColumnCount };
    enum Role {
        PayloadRole = Qt::UserRole + 1,
        OutgoingRole,
        FailedRole,
        ReliableRole,
        /// QString: a member's name, or an address; empty for everyone.
        PeerRole,
        /// QString: who got it, in a lab that everybody tells of.
        ReceiverRole,
        NumberRole,
        /// Of a Serf user event; empty for other messages.
        EventNameRole,
        /// Only the beginning of the payload was kept.
        TruncatedRole,
    };
    static constexpr int kMaxRows = 20000;
    static constexpr std::size_t kMaxBytes = 64u << 20;
    /// More of one payload is not kept.
    static constexpr qsizetype kMaxPayload = 256 << 10;

    explicit MessageLogModel(QObject* parent = nullptr);
    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

    /// A message of ours was submitted under `id`; outcomes with that id move its result.
    /// `peer` empty is a broadcast.
    void addSentMessage(swim::CommandId id, const QString& peer, bool reliable,
                        const QByteArray& payload, bool envelope = false);
    /// A Serf user event of ours was submitted.
    void addSentEvent(swim::CommandId id, const QString& name, const QByteArray& payload);
    /// Who tells, by number, when everybody does; without it only our own member is heard.
    void setObserverNames(ObserverNames names);
    void apply(const std::vector<events::EventRecord>& reports);
    /// The session is gone: what has no outcome by now will never have one.
    void abandonPending();
    void clear();
    void setFilter(const QString& text);
    /// Older messages, ours too, had to make room.
    bool hasDroppedLines() const { return m_log.hasDroppedLines(); }
    int unreadCount() const;
    void markRead();
    /// The row of a message by its NumberRole, which it keeps for life; -1 when it is not shown.
    int rowOf(quint64 number) const;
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
        /// Who got it, in a lab that everybody tells of.
        QString receiver;
        DeliveryKind delivery = DeliveryKind::Packet;
        /// At most kMaxPayload bytes of `size`.
        QByteArray payload;
        qsizetype size = 0;
        /// What a foreign message is, or the name of an event; in front of the preview.
        QString title;
        QString result;
        /// What the engine said of it, instead of `result` when it has said anything.
        base::Phrase resultPhrase;
        bool failed = false;

        /// `omitted` bytes were already left out on the way here.
        void setPayload(base::BytesView data, std::size_t omitted = 0);
        std::size_t memoryUsage() const;
    };

    void addOutgoing(swim::CommandId id, Message message);
    std::optional<Message> toMessage(const events::EventRecord& report) const;
    void handleViewpointChange(const events::ViewpointChanged& change);
    static std::vector<ExportField<Message>> exportFields(bool simulated);
    /// "n-02 → n-05" in a lab that everybody tells of.
    QString peerText(const Message& message) const;
    QString displayText(const Message& message, int column) const;
    QString deliveryText(DeliveryKind delivery) const;
    bool matches(const Message& message, const QString& filter) const;
    void handleResult(const swim::CommandResult& result);
    void emitRowChanged(std::uint64_t number);

    FilteredLog<Message> m_log;
    /// Numbers of sent messages whose outcome is not final.
    QHash<swim::CommandId, std::uint64_t> m_pending;
    QString m_filter;
    int m_unread = 0;
    ObserverNames m_observerNames;
    /// A lab: messages of ours carry its time, which the last report told.
    bool m_inLab = false;
    bool m_simulated = false;
    qint64 m_wall = 0;
    base::Instant m_instant{};
};

}  // namespace swimscope::gui
