#pragma once

#include <QCoreApplication>
#include <QMap>
#include <memory>
#include <optional>
#include <set>

#include "engine/events/event_record.h"
#include "gui/models/common/node_name.h"
#include "gui/models/connection/outgoing_message.h"

namespace swimscope::gui {

/// The source of one or more copies of a received message.
struct CopySender {
    base::Endpoint address;
    /// Unset unless the address identifies one node.
    std::optional<NodeName> node;
    /// Time from the first copy of the message to the first copy from this address.
    base::Duration delay{};
    std::size_t copies = 1;

    bool operator==(const CopySender&) const = default;
};

/// One row of the message log. Node names and formatted text are escaped for display.
struct LoggedMessage {
    Q_DECLARE_TR_FUNCTIONS(LoggedMessage)

public:
    /// Longer payloads are truncated to this many bytes.
    static constexpr qsizetype kMaxPayload = 256 << 10;
    /// Copies from further addresses are only counted.
    static constexpr qsizetype kMaxSenders = 256;

    /// Returns true if `record` is a message or a further copy of one. Empty messages and Serf's
    /// internal queries are events instead.
    static bool isMessage(const events::EventRecord& record);
    /// Returns the row that `record` starts, or nullopt if the record is not a message.
    static std::optional<LoggedMessage> fromEvent(const events::EventRecord& record);

    void applyResult(const swim::CommandResult& result);
    void applyUpdate(const events::RecipientsUpdated& update);
    void setSpread(std::shared_ptr<const events::Spread> latest);
    void addResponse(const app_protocols::QueryResponse& response);
    void addCopy(const base::Endpoint& from, const std::string& peer, base::Instant now);
    /// Records that the session ended before the command's result.
    void abandon();

    /// Returns true if the session has neither sent nor received the message.
    bool isBetweenPeers() const { return spread && !outgoing && copies == 0; }
    bool isTruncated() const { return content.payload.size() < size; }
    /// Returns true if the session refused the message or could not send it to a recipient.
    bool hasFailed() const;
    /// Returns a reliable message to the nodes that a finished broadcast may have missed, if there
    /// are any and the payload is complete.
    std::optional<OutgoingMessage> makeFollowUp() const;
    /// Returns the memberlist function or callback that the row stands for, or an empty string.
    QString callName() const;
    QString nodeText() const;
    QString deliveryText() const;
    QString payloadPreview() const;
    /// Returns a text such as "4 confirmed, 1 unknown" or "3 copies from 2 nodes".
    base::Phrase describeResult() const;
    /// Returns an estimate in bytes.
    std::size_t memoryUsage() const;

    base::WallTime at{};
    base::Instant instant{};
    bool outgoing = false;
    /// True for a message that was sent in Join mode.
    bool isFromLocalNode = false;
    /// True for a response to a query of the local node.
    bool isResponse = false;
    /// See app_protocols::AppMessage::isSample.
    bool isSample = false;
    /// See app_protocols::AppMessage::copyGroup.
    std::uint64_t copyGroup = 0;
    /// The events::MessageSent::group of a sent message or of a response's query, otherwise 0.
    swim::CommandId sentGroup = 0;
    /// Number of times that the message was received.
    std::size_t copies = 0;
    /// In the order of their first copies.
    QList<CopySender> senders;
    /// The fields needed to send the message again. For a received message, `nodes` contains the
    /// sender if its name is known, or the origin of `spread`.
    OutgoingMessage content;
    /// Full length of the payload in bytes, of which `content` may have only a part or nothing.
    qsizetype size = 0;
    /// Source address of a received direct message.
    QString address;
    /// Format of another program's message, such as "Alertmanager silence".
    QString kind;
    /// See app_protocols::AppMessage::productId.
    std::string productId;
    /// A remark on a received message, or the result of the command that sent the message.
    base::Phrase remark;
    /// True if `remark` is the reason of a failure.
    bool hasCommandFailed = false;
    /// Unset until the first events::RecipientsUpdated, which not every sent message has.
    std::optional<events::RecipientCounts> counts;
    QMap<NodeName, events::RecipientResult> recipients;
    /// Null unless the packets of all nodes are visible.
    std::shared_ptr<const events::Spread> spread;
    /// The nodes to which the payload of a broadcast was later sent over TCP.
    std::set<NodeName> followedUp;
    /// The start of each node's response to a query.
    QMap<NodeName, QString> responses;

private:
    NodeNames listMissedNodes() const;
    void setPayload(base::BytesView bytes, std::size_t omitted);

    /// True if the command has reported progress.
    bool m_hasStarted = false;
    bool m_hasFinished = false;
};

}  // namespace swimscope::gui
