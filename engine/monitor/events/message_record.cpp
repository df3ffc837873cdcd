#include "engine/monitor/events/message_record.h"

#include <algorithm>
#include <tuple>

#include "engine/common/base/format.h"
#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/monitor/events/payload_decoder.h"
#include "engine/payload/compressed_payload.h"

namespace swimscope::events {

namespace {

/// A node transmits a broadcast about four times per digit of the cluster's size. More copies per
/// sender mean that the nodes queue the message again and again.
constexpr std::size_t kMaxNormalCopiesPerSender = 20;

bool keepsCirculating(const MessageRecord& message) {
    return message.copyCount > kMaxNormalCopiesPerSender * message.senderCount;
}

base::Phrase formatMissingEvidence(const MessageRecord& message) {
    if (!message.transmissions.empty()) {
        return base::phrase("No copy seen");
    }
    if (isRelayedUnseen(message)) {
        return base::phrase("Probably received from another node");
    }
    if (message.delivery == Delivery::Broadcast) {
        return base::phrase("Reached only if the program relays broadcasts");
    }
    return base::phrase("No evidence; the node may still have the message");
}

base::Phrase formatEvidenceKind(const MessageRecord& message, DeliveryEvidence evidence) {
    switch (evidence) {
        case DeliveryEvidence::None:
            break;
        case DeliveryEvidence::SendFailed:
            return base::phrase("Not sent");
        case DeliveryEvidence::PacketSent:
            return base::phrase("UDP packet sent");
        case DeliveryEvidence::TcpSeen:
            return base::phrase("Sent over TCP");
        case DeliveryEvidence::TcpWritten:
            return base::phrase("Not closed normally by the TCP peer");
        case DeliveryEvidence::TcpClosed:
            return base::phrase("Sent over TCP without error");
        case DeliveryEvidence::CopyReceived:
            return base::phrase("Relayed a copy");
        case DeliveryEvidence::InPolledState:
            return base::phrase("The node's state contains the event");
        case DeliveryEvidence::Acknowledged:
            return base::phrase("Ack received");
        case DeliveryEvidence::Responded:
            return base::phrase("Response received");
    }
    return formatMissingEvidence(message);
}

base::Phrase formatReach(const MessageRecord& message) {
    const RecipientCounts& counts = message.counts;
    const std::size_t total = counts.total();
    if (counts.confirmed == total) {
        return base::phrase("Confirmed by {0} of {1}", total, total);
    }
    if (counts.checked > 0 && counts.checkedConfirmed == counts.checked) {
        return base::phrase("Confirmed on all {0} checked, of {1}", counts.checked, total);
    }
    if (isRelayedUnseen(message)) {
        return base::phrase("Confirmed by {0} of {1}, which relayed it", counts.confirmed, total);
    }
    const bool expectsConfirmations =
        counts.checked > 0 || (message.isOutgoing() && message.delivery == Delivery::Query);
    if (expectsConfirmations || counts.confirmed > 0) {
        return base::phrase("Confirmed by {0} of {1}", counts.confirmed, total);
    }
    return base::phrase("Sent to {0} of {1}", counts.sent, total);
}

/// Omits the name of an addressee, which the front ends show before the result.
base::Phrase summarizeOnlyRecipient(const MessageRecord& message) {
    const RecipientResult& result = message.recipients.front();
    if (result.status() < RecipientStatus::Sent) {
        return result.reason.empty() ? base::phrase("Not sent") : result.reason;
    }
    const bool isAddressee = message.addressees.size() == 1;
    if (result.evidence == DeliveryEvidence::TcpWritten) {
        return isAddressee ? base::phrase("Sent, but possibly not read")
                           : base::phrase("Sent to {0}, which may not have read it", result.node);
    }
    if (isAddressee) {
        return formatRecipientStatus(result.status());
    }
    return result.status() == RecipientStatus::Confirmed
               ? base::phrase("Confirmed by {0}", result.node)
               : base::phrase("Sent to {0}", result.node);
}

base::Phrase summarizeRecipients(const MessageRecord& message) {
    const RecipientCounts& counts = message.counts;
    if (message.isPending && counts.unknown == counts.total()) {
        return base::phrase("Sending");
    }
    if (isSentOnlyToSession(message)) {
        return {};
    }
    if (!message.isOutgoing() && message.transmissions.size() == 1) {
        // Nothing suggests that the message was meant for other nodes.
        return base::phrase("Sent to {0}", message.transmissions.front().to);
    }
    if (message.recipients.size() == 1 && counts.unknown == 0) {
        return summarizeOnlyRecipient(message);
    }
    if (counts.failed > 0) {
        return base::phrase("{0}, {1} failed", formatReach(message), counts.failed);
    }
    const auto unread = std::ranges::count(message.recipients, DeliveryEvidence::TcpWritten,
                                           &RecipientResult::evidence);
    if (unread > 0) {
        return base::phrase("{0}, but {1} may not have read it", formatReach(message),
                            static_cast<std::size_t>(unread));
    }
    if (counts.total() > 0) {
        return formatReach(message);
    }
    return message.isOutgoing() && message.error.empty() ? base::phrase("No recipients")
                                                         : base::Phrase();
}

base::Phrase countCopies(const MessageRecord& message) {
    return base::plural(message.senderCount, "{0} copies from {1} sender",
                        "{0} copies from {1} senders", message.copyCount, message.senderCount);
}

base::Phrase previewMessagePayload(const MessageRecord& message, std::size_t maxChars,
                                   const payload::SchemaRef& schema) {
    const base::Bytes& payload = *message.payload;
    if (payload.empty()) {
        return message.omitted > 0 ? base::phrase("(payload not recorded)") : base::Phrase();
    }
    const std::string& productId = message.header->productId;
    const auto description = diagnosis::knownProducts().find(productId).describeMessage(payload);
    // The start of a payload does not show whether a type fits.
    const payload::PayloadSchema applied{message.omitted == 0 ? schema : nullptr};
    if (!description && !payload::isCompressed(payload)) {
        return payload::previewPayloadTree(payload, maxChars, applied);
    }
    if (description && !description->summary.empty()) {
        return description->summary;
    }
    const payload::DecodedPayload decoded = decodeMessageTree(payload, productId, applied);
    if (decoded.value.type == json::Type::Null) {
        return payload::previewPayloadTree(payload, maxChars);
    }
    const base::Phrase text =
        base::verbatim(base::printable(base::truncateText(json::write(decoded.value), maxChars)));
    return description ? text : base::phrase("{0}: {1}", decoded.productFormat, text);
}

}  // namespace

RecipientStatus RecipientResult::status() const {
    if (evidence >= DeliveryEvidence::CopyReceived) {
        return RecipientStatus::Confirmed;
    }
    if (evidence >= DeliveryEvidence::PacketSent) {
        return RecipientStatus::Sent;
    }
    return evidence == DeliveryEvidence::SendFailed ? RecipientStatus::Failed
                                                    : RecipientStatus::Unknown;
}

void RecipientCounts::add(RecipientStatus status) {
    switch (status) {
        case RecipientStatus::Unknown:
            ++unknown;
            break;
        case RecipientStatus::Failed:
            ++failed;
            break;
        case RecipientStatus::Sent:
            ++sent;
            break;
        case RecipientStatus::Confirmed:
            ++confirmed;
            break;
    }
}

std::string CopySender::displayName() const {
    return node.empty() ? address.toString() : node;
}

std::string MessageRecord::origin() const {
    if (isOutgoing() || !header->author.empty() || senders.empty()) {
        return header->author;
    }
    return senders.front().displayName();
}

const RecipientResult* MessageRecord::findRecipient(std::string_view node) const {
    const auto found = std::ranges::find(recipients, node, &RecipientResult::node);
    return found == recipients.end() ? nullptr : &*found;
}

void MessageRecord::truncatePayload(std::size_t maxBytes) {
    if (payload->size() > maxBytes) {
        omitted += payload->size() - maxBytes;
        payload = base::toBytes(base::BytesView(*payload).first(maxBytes));
    }
}

std::size_t MessageRecord::memoryUsage() const {
    std::size_t bytes = sizeof(MessageRecord) + payload->size();
    for (const std::string* text :
         {&header->name, &header->format, &header->productId, &header->author, &header->envelopeId,
          &header->contentType, &header->filters}) {
        bytes += text->size();
    }
    for (const auto& tag : header->tags) {
        bytes += sizeof(tag) + tag.first.size() + tag.second.size();
    }
    for (const std::string& node : addressees) {
        bytes += sizeof(std::string) + node.size();
    }
    for (const RecipientResult& result : recipients) {
        bytes += sizeof(result) + result.node.size() + result.response.size();
    }
    for (const CopySender& sender : senders) {
        bytes += sizeof(sender) + sender.node.size();
    }
    for (const Transmission& copy : transmissions) {
        bytes += sizeof(copy) + copy.from.size() + copy.to.size();
    }
    return bytes;
}

base::Phrase formatDelivery(const MessageRecord& message) {
    switch (message.delivery) {
        case Delivery::Reliable:
            break;
        case Delivery::BestEffort:
            if (message.isSample) {
                // Only broadcasts are piggybacked.
                return base::phrase("Broadcast");
            }
            return message.isOutgoing() ? base::phrase("Best effort") : base::phrase("UDP message");
        case Delivery::Broadcast:
            return base::phrase("Broadcast");
        case Delivery::UserEvent:
            return base::phrase("User event");
        case Delivery::Query:
            return base::phrase("Query");
        case Delivery::Response:
            return base::phrase("Response");
    }
    return base::phrase("Reliable");
}

base::Phrase previewMessage(const MessageRecord& message, std::size_t maxChars,
                            const payload::SchemaRef& schema) {
    const MessageHeader& header = *message.header;
    const std::string title = base::printable(header.name.empty() ? header.format : header.name);
    base::Phrase text = previewMessagePayload(message, maxChars, schema);
    if (title.empty()) {
        return text;
    }
    return text.empty() ? base::verbatim(title)
                        : base::phrase("{0}: {1}", base::verbatim(title), text);
}

base::Phrase formatMessageResult(const MessageRecord& message) {
    base::Phrase text = message.error;
    const auto append = [&text](const base::Phrase& part) {
        if (!part.empty()) {
            text = text.empty() ? part : base::phrase("{0}; {1}", text, part);
        }
    };
    append(summarizeRecipients(message));
    if (keepsCirculating(message)) {
        append(countCopies(message));
    }
    if (message.isHistorical) {
        append(base::phrase("Sent before the join"));
    }
    if (message.isSample && message.transmissions.empty()) {
        append(base::phrase("Sample: a node may miss it"));
    }
    if (message.isAcked) {
        append(base::phrase("Ack sent"));
    }
    if (!message.header->filters.empty()) {
        append(base::phrase("Filters: {0}", message.header->filters));
    }
    return text;
}

base::Phrase formatCopies(const MessageRecord& message) {
    return message.copyCount > 1 && !keepsCirculating(message) ? countCopies(message)
                                                               : base::Phrase();
}

bool isRelayedUnseen(const MessageRecord& message) {
    const bool isOwnBroadcast = message.isOutgoing() && message.delivery == Delivery::Broadcast;
    return isOwnBroadcast && message.counts.confirmed > 0 && message.transmissions.empty();
}

bool isSentOnlyToSession(const MessageRecord& message) {
    if (message.direction != MessageDirection::Incoming || message.transmissions.empty()) {
        return false;
    }
    const std::string& first = message.transmissions.front().to;
    return std::ranges::all_of(message.transmissions,
                               [&first](const Transmission& copy) { return copy.to == first; });
}

std::vector<base::Phrase> listMessageCaveats(const MessageRecord& message) {
    std::vector<base::Phrase> caveats;
    if (isRelayedUnseen(message) && message.counts.confirmed < message.counts.total()) {
        caveats.push_back(
            base::phrase("Swimscope sees only part of the spread, so the other nodes have probably "
                         "received the message too"));
    }
    if (message.recipients.size() < message.counts.total()) {
        caveats.push_back(base::phrase("Only {0} of {1} nodes are listed",
                                       message.recipients.size(), message.counts.total()));
    }
    if (message.senders.size() < message.senderCount) {
        caveats.push_back(base::phrase("Only {0} of {1} senders are listed", message.senders.size(),
                                       message.senderCount));
    }
    if (!message.transmissions.empty() && message.transmissions.size() < message.copyCount) {
        caveats.push_back(base::phrase("Only {0} of {1} transmissions are listed",
                                       message.transmissions.size(), message.copyCount));
    }
    if (!message.caveat.empty()) {
        caveats.push_back(message.caveat);
    }
    return caveats;
}

base::Phrase formatRecipientStatus(RecipientStatus status) {
    switch (status) {
        case RecipientStatus::Unknown:
            break;
        case RecipientStatus::Failed:
            return base::phrase("Failed");
        case RecipientStatus::Sent:
            return base::phrase("Sent");
        case RecipientStatus::Confirmed:
            return base::phrase("Confirmed");
    }
    return base::phrase("Unknown");
}

base::Phrase formatDeliveryEvidence(const MessageRecord& message, const RecipientResult& result) {
    if (!result.response.empty()) {
        return base::phrase("Response: {0}",
                            payload::previewPayloadTree(result.response, kMaxResponsePreviewBytes));
    }
    base::Phrase kind = formatEvidenceKind(message, result.evidence);
    if (result.reason.empty()) {
        return kind;
    }
    if (result.evidence <= DeliveryEvidence::SendFailed) {
        return result.reason;
    }
    // A narrow column shows only the first words, so the problem comes first.
    if (result.evidence == DeliveryEvidence::TcpWritten) {
        return base::phrase("{0}. {1}", kind, result.reason);
    }
    return base::phrase("{0}. {1}", result.reason, kind);
}

std::vector<RecipientResult> sortRecipientsByUrgency(const MessageRecord& message) {
    std::vector<RecipientResult> results = message.recipients;
    std::ranges::stable_sort(results, {}, [](const RecipientResult& result) {
        const bool hasFailed = result.status() == RecipientStatus::Failed;
        const bool mayBeHung = result.evidence == DeliveryEvidence::TcpWritten;
        return std::tuple(!hasFailed, !mayBeHung, result.reason.empty(), result.status());
    });
    return results;
}

const char* messageCallbackName(const MessageRecord& message) {
    if (!message.hasCallback) {
        return "";
    }
    if (!message.isOutgoing()) {
        return "NotifyMsg";
    }
    if (message.delivery == Delivery::Reliable) {
        return "SendReliable";
    }
    return message.delivery == Delivery::BestEffort ? "SendBestEffort" : "QueueBroadcast";
}

const char* messageDirectionName(MessageDirection direction) {
    switch (direction) {
        case MessageDirection::Outgoing:
            break;
        case MessageDirection::Incoming:
            return "in";
        case MessageDirection::BetweenPeers:
            return "peers";
    }
    return "out";
}

const char* deliveryName(Delivery delivery) {
    switch (delivery) {
        case Delivery::Reliable:
            break;
        case Delivery::BestEffort:
            return "udp";
        case Delivery::Broadcast:
            return "broadcast";
        case Delivery::UserEvent:
            return "userEvent";
        case Delivery::Query:
            return "query";
        case Delivery::Response:
            return "response";
    }
    return "tcp";
}

const char* recipientStatusName(RecipientStatus status) {
    switch (status) {
        case RecipientStatus::Unknown:
            break;
        case RecipientStatus::Failed:
            return "failed";
        case RecipientStatus::Sent:
            return "sent";
        case RecipientStatus::Confirmed:
            return "confirmed";
    }
    return "unknown";
}

const char* deliveryEvidenceName(DeliveryEvidence evidence) {
    switch (evidence) {
        case DeliveryEvidence::None:
            break;
        case DeliveryEvidence::SendFailed:
            return "sendFailed";
        case DeliveryEvidence::PacketSent:
            return "packetSent";
        case DeliveryEvidence::TcpSeen:
            return "tcpSeen";
        case DeliveryEvidence::TcpWritten:
            return "tcpWritten";
        case DeliveryEvidence::TcpClosed:
            return "tcpClosed";
        case DeliveryEvidence::CopyReceived:
            return "copyReceived";
        case DeliveryEvidence::InPolledState:
            return "inPolledState";
        case DeliveryEvidence::Acknowledged:
            return "acknowledged";
        case DeliveryEvidence::Responded:
            return "responded";
    }
    return "none";
}

}  // namespace swimscope::events
