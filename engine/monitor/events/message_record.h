#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/base/bytes.h"
#include "engine/common/base/phrase.h"
#include "engine/common/base/shared.h"
#include "engine/common/base/time.h"
#include "engine/payload/schema.h"

/// A user message with all that is known about its delivery. capture::MessageTracker decides which
/// copies share a record. Peers control all strings, so escape them for display.
namespace swimscope::events {

/// Never 0 for a message. Unique across the sessions of a history, below 2^53, and independent of
/// the content.
using MessageId = std::uint64_t;

/// Maximum number of recipients without any evidence that a record lists.
inline constexpr std::size_t kMaxListedUnknownRecipients = 500;
inline constexpr std::size_t kMaxListedSenders = 256;
inline constexpr std::size_t kMaxResponsePreviewBytes = 200;

enum class MessageDirection : std::uint8_t {
    /// A command of the session has sent the message, or has tried to.
    Outgoing,
    /// The session has received at least one copy.
    Incoming,
    /// All copies went from one peer to another. Changes to Incoming with a received copy.
    BetweenPeers,
};

/// A peer's broadcast and its direct UDP message are equal on the wire, so both are BestEffort.
/// Response is a peer's response to a query of the local node.
enum class Delivery : std::uint8_t { Reliable, BestEffort, Broadcast, UserEvent, Query, Response };

/// Confirmed means received, not handled. Sent does not mean received, and Unknown does not mean
/// that the message is missing.
enum class RecipientStatus : std::uint8_t { Unknown, Failed, Sent, Confirmed };

/// Ordered from the weakest evidence to the strongest.
enum class DeliveryEvidence : std::uint8_t {
    None,
    SendFailed,
    /// A UDP packet with the message was sent to the node.
    PacketSent,
    /// A capture has the message in a TCP connection to the node.
    TcpSeen,
    /// The message was written to a TCP connection that the peer did not close normally.
    TcpWritten,
    /// The message was written to a TCP connection, and the peer then closed it normally.
    TcpClosed,
    /// A copy of the session's gossip came from an address that only this node has.
    CopyReceived,
    /// The node's polled state contains the Serf event.
    InPolledState,
    Acknowledged,
    Responded,
};

enum class MessageReach : std::uint8_t {
    /// The message was sent to every node, or the capture may lack some of its copies.
    NoKnownMiss,
    /// The capture has every copy, and none was sent to the nodes without evidence.
    SomeNodes,
};

/// The strongest evidence for one node.
struct RecipientResult {
    std::string node;
    DeliveryEvidence evidence = DeliveryEvidence::None;
    /// Time from MessageRecord::time to the evidence. Unset without evidence.
    std::optional<base::Duration> elapsed{};
    /// The reason of a failure, or why a check did not confirm the node. Can be empty.
    base::Phrase reason{};
    /// The start of the node's response to a query. The whole response has its own record.
    base::Bytes response{};

    RecipientStatus status() const;
    bool operator==(const RecipientResult&) const = default;
};

/// Numbers of nodes, including those that the record does not list.
struct RecipientCounts {
    std::size_t confirmed = 0;
    std::size_t sent = 0;
    std::size_t failed = 0;
    std::size_t unknown = 0;
    /// Nodes that were polled for a Serf event, and the confirmed ones among them.
    std::size_t checked = 0;
    std::size_t checkedConfirmed = 0;

    void add(RecipientStatus status);
    std::size_t total() const { return confirmed + sent + failed + unknown; }
    bool operator==(const RecipientCounts&) const = default;
};

/// The source of one or more copies.
struct CopySender {
    /// Empty for the session itself.
    base::Endpoint address{};
    /// Empty unless the address identifies one node.
    std::string node{};
    /// Time from MessageRecord::time to the first copy from this address.
    base::Duration elapsed{};
    std::size_t copies = 1;

    /// Returns `node`, or else the address.
    std::string displayName() const;
    bool operator==(const CopySender&) const = default;
};

/// One packet with a copy. Each end is a node's name, or an address if no name is known.
struct Transmission {
    /// Time since MessageRecord::time.
    base::Duration elapsed{};
    std::string from{};
    std::string to{};
    bool isTcp = false;
    /// True for the first copy that is sent to `to`, unless that node is the message's origin.
    bool isFirstCopy = false;

    bool operator==(const Transmission&) const = default;
};

/// What the bytes of a message contain, apart from the payload.
struct MessageHeader {
    /// Name of a user event or query.
    std::string name{};
    /// A name such as "Alertmanager silence". Empty if the payload's preview shows the format.
    std::string format{};
    /// The product whose schema decodes the payload, or empty; see decodeMessage().
    std::string productId{};
    /// The node that an envelope, a query or a response names as its source.
    std::string author{};
    /// True if the payload is wrapped in Swimscope's envelope.
    bool hasEnvelope = false;
    /// The ID in a peer's Swimscope envelope or Consul event.
    std::string envelopeId{};
    /// From a peer's Swimscope envelope.
    std::string contentType{};
    std::optional<base::WallTime> sentAt{};
    /// The Lamport time of a peer's user event.
    std::uint64_t lamport = 0;
    bool coalesce = false;
    /// The options of a Consul event that select the agents, such as "-node=web.*".
    std::string filters{};
    /// The tag filter of an outgoing query.
    std::map<std::string, std::string> tags{};

    bool operator==(const MessageHeader&) const = default;
};

/// Each published record is complete, and replaces the earlier one with its ID. A message appears
/// at its command or its first copy. Updates follow only after a change, at growing intervals.
struct MessageRecord {
    MessageId id = 0;
    /// True if the source has published this ID before. After a seek or an overflow, a consumer
    /// can receive an update without the earlier records.
    bool isUpdate = false;
    /// Time of the command or the first copy. Never changes.
    base::WallTime time{};
    MessageDirection direction = MessageDirection::Incoming;
    Delivery delivery = Delivery::Reliable;

    base::Shared<MessageHeader> header{};
    /// Shared by all updates. Never contains gossip keys.
    base::Shared<base::Bytes> payload{};
    /// Number of further payload bytes that were truncated or withheld.
    std::size_t omitted = 0;

    /// True if the local node has sent the message, or has received it as a user message.
    bool hasCallback = false;
    /// True if the message was piggybacked on an ack to a non-member, which misses most broadcasts.
    bool isSample = false;
    /// True for a user event from before the join, which a push/pull has delivered.
    bool isHistorical = false;
    /// True for a peer's query that the local node has acknowledged.
    bool isAcked = false;
    /// The query to which a response belongs, or 0.
    MessageId queryId = 0;

    /// The command that has sent the message, or 0. A send to several nodes has one command per
    /// node, and this is the first. The first record precedes the command's results.
    std::uint64_t commandId = 0;
    /// The nodes that the commands have named: direct recipients, or the node filter of a query.
    std::vector<std::string> addressees{};
    /// True while the session collects evidence for an outgoing message. An update always ends
    /// this, also for a refused command and at the end of the session.
    bool isPending = false;
    /// Why an outgoing message was not sent, if the reason concerns no particular recipient.
    base::Phrase error{};

    /// The evidence per node, in natural order of the names. Empty for a peer's message unless the
    /// packets between peers are visible. A node that was dead or had left, and an address that is
    /// not a member, appear only in `transmissions`, unless a command has named them.
    std::vector<RecipientResult> recipients{};
    RecipientCounts counts{};

    /// Number of copies that the session has received or has seen in `transmissions`.
    std::size_t copyCount = 0;
    std::size_t senderCount = 0;
    /// The first kMaxListedSenders, in the order of their first copies.
    std::vector<CopySender> senders{};
    /// Oldest first. Empty unless the packets between peers are visible, as in a capture or the
    /// demo. Shorter than `copyCount` beyond the limits in capture/limits.h.
    std::vector<Transmission> transmissions{};
    /// Set only in the last update.
    MessageReach reach = MessageReach::NoKnownMiss;
    /// Why evidence can be missing, as a sentence without a period. Can be empty.
    base::Phrase caveat{};

    bool isOutgoing() const { return direction == MessageDirection::Outgoing; }
    /// Returns true if the session refused the message or could not send it to a recipient.
    bool hasFailed() const { return !error.empty() || counts.failed > 0; }
    /// Returns the full length of the payload in bytes.
    std::size_t size() const { return payload->size() + omitted; }
    /// Returns the author that the message names, or else the name or address of the first sender,
    /// which need not be the author. Empty for an outgoing message and for an event without copies.
    std::string origin() const;
    /// Returns the value in capture::Packet::messageIds of the message's packets.
    MessageId packetTag() const { return queryId != 0 ? queryId : id; }
    /// Returns null if `node` is not listed.
    const RecipientResult* findRecipient(std::string_view node) const;
    /// Keeps at most `maxBytes` of the payload.
    void truncatePayload(std::size_t maxBytes);
    /// Returns an estimate in bytes.
    std::size_t memoryUsage() const;
    bool operator==(const MessageRecord&) const = default;
};

/// Never null in a feed.
using MessageRef = std::shared_ptr<const MessageRecord>;

using MessagePayloads = std::map<MessageId, base::Shared<base::Bytes>>;

// The words for a message. Front ends use no others.

/// Returns "Reliable", "Best effort", "UDP message", "Broadcast", "User event", "Query" or
/// "Response".
base::Phrase formatDelivery(const MessageRecord& message);
/// Returns one line with the name or format and about `maxChars` characters of the payload, such
/// as "deploy: v2" or "(payload not recorded)". Control characters are escaped.
base::Phrase previewMessage(const MessageRecord& message, std::size_t maxChars,
                            const payload::SchemaRef& schema = {});
/// Returns the verdict, such as "Sending", "Sent to db-1" or "Confirmed by 7 of 7". It counts the
/// copies only of a message that keeps circulating. Empty for most received messages.
base::Phrase formatMessageResult(const MessageRecord& message);
/// Returns text such as "9 copies from 4 senders". Empty for a single copy, and if
/// formatMessageResult() has that text.
base::Phrase formatCopies(const MessageRecord& message);
/// Returns true if peers relay the session's broadcast along paths that the session cannot see. A
/// node without evidence has then probably received it.
bool isRelayedUnseen(const MessageRecord& message);
/// Returns true for a received message of which no copy was seen on its way to another node.
bool isSentOnlyToSession(const MessageRecord& message);
/// Returns what the record's lists omit or cannot show, as sentences without periods.
std::vector<base::Phrase> listMessageCaveats(const MessageRecord& message);
/// Returns "Confirmed", "Sent", "Failed" or "Unknown".
base::Phrase formatRecipientStatus(RecipientStatus status);
/// Returns the explanation of a node's status, such as "UDP packet sent", with the reason or the
/// response.
base::Phrase formatDeliveryEvidence(const MessageRecord& message, const RecipientResult& result);
/// Returns the recipients for a table: failures first, and confirmed nodes last.
std::vector<RecipientResult> sortRecipientsByUrgency(const MessageRecord& message);

// Stable names for JSON, exports and filters.

/// Returns "NotifyMsg", "SendReliable", "SendBestEffort", "QueueBroadcast" or "".
const char* messageCallbackName(const MessageRecord& message);
/// Returns "out", "in" or "peers".
const char* messageDirectionName(MessageDirection direction);
/// Returns "tcp", "udp", "broadcast", "userEvent", "query" or "response".
const char* deliveryName(Delivery delivery);
/// These return the enumerator in camelCase.
const char* recipientStatusName(RecipientStatus status);
const char* deliveryEvidenceName(DeliveryEvidence evidence);

}  // namespace swimscope::events
