#pragma once

#include <QCoreApplication>
#include <QMap>
#include <QSet>
#include <optional>

#include "engine/events/event_record.h"
#include "gui/models/common/node_name.h"
#include "gui/models/connection/outgoing_message.h"

namespace swimscope::gui {

/// Progress of a sent message, ordered from the worst result to the best.
enum class SendStatus {
    Failed,
    /// A broadcast was dropped after some transmissions, or a node sent only an ack for a query.
    Partial,
    /// The session ended before the result.
    Unknown,
    Pending,
    Done,
};

/// The result of a sent message, either overall or for one node.
struct SendResult {
    /// Unset for the result of the message as a whole.
    std::optional<NodeName> node{};
    SendStatus status = SendStatus::Pending;
    /// Empty until there is a result.
    base::Phrase text{};
    std::optional<base::Duration> elapsed{};
    /// The start of the node's response to a query.
    QString preview{};

    bool operator==(const SendResult&) const = default;
};

/// One row of the message log. Node names and formatted text are escaped for display.
struct LoggedMessage {
    Q_DECLARE_TR_FUNCTIONS(LoggedMessage)

public:
    /// Longer payloads are truncated to this many bytes.
    static constexpr qsizetype kMaxPayload = 256 << 10;

    /// Returns the row that `record` starts, or nullopt if the record is not a message.
    static std::optional<LoggedMessage> fromEvent(const events::EventRecord& record);

    /// Adds the recipient of a further command of the same group.
    void addRecipient(const NodeName& node);
    /// Applies a result of the command that sent the message to `node`. The name is unset unless
    /// the message is direct.
    void applyResult(const std::optional<NodeName>& node, const swim::CommandResult& commandResult,
                     base::Instant now);
    void applyReply(const app_protocols::QueryResponse& reply);
    void applySummary(const app_protocols::QueryFinished& summary);
    /// Marks the pending results as unknown.
    void abandon();

    bool isTruncated() const { return content.payload.size() < size; }
    /// Returns the worst status of all recipients.
    SendStatus status() const;
    QString nodeText() const;
    QString deliveryText() const;
    QString payloadPreview() const;
    /// Returns a short result for the table, such as "2 of 3 sent; db-3 failed".
    base::Phrase summarizeResult() const;
    /// Returns the session's full result text, or the summary if there are several recipients.
    base::Phrase describeResult() const;
    /// Returns an estimate in bytes.
    std::size_t memoryUsage() const;

    base::WallTime at{};
    base::Instant instant{};
    bool outgoing = false;
    /// True for a response to a query of the local node.
    bool isResponse = false;
    /// See app_protocols::AppMessage::isSample.
    bool isSample = false;
    /// Number of times that the message was received.
    std::size_t copies = 1;
    /// Addresses other than `address` from which a copy came. Only a relay sends such a copy.
    QSet<QString> relays;
    /// The fields needed to send the message again. For a received message, `nodes` contains the
    /// sender if its name is known.
    OutgoingMessage content;
    /// Full length of the payload in bytes, of which `content` may have only a part or nothing.
    qsizetype size = 0;
    /// Source address of a received direct message.
    QString address;
    /// Format of another program's message, such as "Alertmanager silence".
    QString kind;
    /// See app_protocols::AppMessage::productId.
    std::string productId;
    /// The result of a gossiped message, or a remark on a received one.
    SendResult result;
    /// The results of a direct message or a query, by node.
    QMap<NodeName, SendResult> nodeResults;

private:
    void setPayload(base::BytesView bytes, std::size_t omitted);
};

}  // namespace swimscope::gui
