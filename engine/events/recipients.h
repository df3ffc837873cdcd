#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/base/phrase.h"
#include "engine/base/time.h"
#include "engine/swim/event.h"

/// The evidence that the recipients of a sent message have received it.
namespace swimscope::events {

/// Maximum number of nodes without any evidence that the events of one message name.
constexpr std::size_t kMaxListedUnknownRecipients = 500;

enum class Delivery : std::uint8_t { Reliable, BestEffort, Broadcast, UserEvent, Query };

/// Confirmed means received, not handled. Unknown does not mean that the message is missing.
enum class RecipientStatus : std::uint8_t { Unknown, Failed, Sent, Confirmed };

/// Ordered from the weakest evidence to the strongest.
enum class DeliveryEvidence : std::uint8_t {
    None,
    SendFailed,
    /// A UDP packet with the message was sent to the node.
    PacketSent,
    /// The message was written to a TCP connection that the peer did not close normally.
    TcpWritten,
    /// The message was written to a TCP connection, and the peer then closed it normally.
    TcpClosed,
    /// A copy of the message came from an address that only this node has.
    CopyReceived,
    /// The node's polled state contains the Serf event.
    InPolledState,
    Acknowledged,
    Responded,
};

/// The strongest evidence for one node.
struct RecipientResult {
    std::string node;
    DeliveryEvidence evidence = DeliveryEvidence::None;
    /// Time from the send command to the evidence. Unset without evidence.
    std::optional<base::Duration> elapsed{};
    /// The reason of a failure, or why a check did not confirm the node. Can be empty.
    base::Phrase reason{};

    RecipientStatus status() const;
    bool operator==(const RecipientResult&) const = default;
};

/// Numbers of nodes. They include the nodes that no event names.
struct RecipientCounts {
    std::size_t confirmed = 0;
    std::size_t sent = 0;
    std::size_t failed = 0;
    std::size_t unknown = 0;
    /// Nodes that were polled for a Serf event, and the confirmed ones among them.
    std::size_t checked = 0;
    std::size_t checkedConfirmed = 0;

    std::size_t total() const { return confirmed + sent + failed + unknown; }
    bool operator==(const RecipientCounts&) const = default;
};

/// New evidence for the message whose MessageSent event has the same `group`. Updates can precede
/// and follow the command's result. A broadcast, user event or query that the session refuses has
/// no updates, and neither has a message in a recording of version 0.3.0.
struct RecipientsUpdated {
    swim::CommandId group = 0;
    Delivery delivery = Delivery::Reliable;
    /// Replaces the earlier counts.
    RecipientCounts counts{};
    /// The new and changed results, sorted by name. Each replaces the earlier result of its node.
    /// The final update repeats all results. See also kMaxListedUnknownRecipients.
    std::vector<RecipientResult> nodes{};
    /// True if tracking has ended. Only a further MessageSent of the group resumes it.
    bool isFinal = false;
};

/// A copy of the received message with the same `copyGroup` has arrived. An
/// app_protocols::AppMessage has its own source, so this event reports only the other copies: those
/// of a Serf event or query, including the first, and the duplicates of an envelope.
struct CopyReceived {
    std::uint64_t copyGroup = 0;
    base::Endpoint from{};
    /// The node that sent the copy, or empty unless `from` identifies one node.
    std::string peer{};
};

/// Returns the evidence in the final result of a command that sent a message to one node.
DeliveryEvidence findSendEvidence(const swim::CommandResult& result, bool isTcp);

/// Returns a text such as "4 confirmed, 1 sent, 1 unknown" or "Confirmed on all 20 checked, of
/// 500".
base::Phrase formatRecipientCounts(const RecipientCounts& counts);
/// Returns "Confirmed", "Sent", "Failed" or "Unknown".
base::Phrase formatRecipientStatus(RecipientStatus status);
/// Returns the explanation of a node's status, such as "Relayed a copy", with the reason.
base::Phrase formatDeliveryEvidence(const RecipientResult& result);

}  // namespace swimscope::events
