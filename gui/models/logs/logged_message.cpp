#include "gui/models/logs/logged_message.h"

#include <algorithm>

#include "engine/products/products.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/event_access.h"
#include "gui/models/common/text_format.h"
#include "gui/models/common/wall_clock.h"

namespace swimscope::gui {

namespace {

constexpr int kPreviewChars = 200;
/// Estimated size of a SendResult with its strings.
constexpr std::size_t kSendResultBytes = 512;

QString previewPayload(base::BytesView stored, qsizetype size) {
    return stored.empty() && size > 0 ? LoggedMessage::tr("(payload not recorded)")
                                      : TextFormat::preview(stored, kPreviewChars);
}

SendStatus toSendStatus(const swim::CommandResult& result) {
    if (!result.ok) {
        return result.coverage && result.coverage->sentTo > 0 ? SendStatus::Partial
                                                              : SendStatus::Failed;
    }
    return result.final ? SendStatus::Done : SendStatus::Pending;
}

base::Phrase describeSendResult(const SendResult& result) {
    if (result.status == SendStatus::Unknown) {
        return base::phrase("Unknown (session ended)");
    }
    if (!result.text.empty()) {
        return result.text;
    }
    if (result.status == SendStatus::Pending) {
        return base::phrase("Sending");
    }
    if (result.status == SendStatus::Done) {
        return base::phrase("Sent");
    }
    return base::phrase("Not sent");
}

base::Phrase describeReceipt(const LoggedMessage& message) {
    base::Phrase text = message.result.text;
    const auto append = [&text](const base::Phrase& part) {
        text = text.empty() ? part : base::phrase("{0}, {1}", text, part);
    };
    if (message.isSample) {
        append(base::phrase("Sample"));
    }
    if (message.copies > 1) {
        const auto senders = static_cast<std::size_t>(message.relays.size()) + 1;
        append(base::plural(senders, "{0} copies from {1} node", "{0} copies from {1} nodes",
                            message.copies, senders));
    }
    return text;
}

base::Phrase summarizeGroup(const QMap<NodeName, SendResult>& results) {
    std::size_t sent = 0;
    std::vector<std::string> failed;
    for (const SendResult& result : results) {
        if (result.status == SendStatus::Done) {
            ++sent;
        }
        if (result.status == SendStatus::Failed) {
            failed.push_back(result.node->wireBytes());
        }
    }
    const auto total = static_cast<std::size_t>(results.size());
    return failed.empty()
               ? base::phrase("{0} of {1} sent", sent, total)
               : base::phrase("{0} of {1} sent; {2} failed", sent, total, base::formatList(failed));
}

}  // namespace

std::optional<LoggedMessage> LoggedMessage::fromEvent(const events::EventRecord& record) {
    using events::Delivery;
    const auto* appEvent = eventAs<app_protocols::AppEvent>(record);
    const auto* sent = eventAs<events::MessageSent>(record);
    if (appEvent == nullptr && sent == nullptr) {
        return std::nullopt;
    }
    LoggedMessage row;
    row.at = wallTime(record);
    row.instant = record.instant;
    row.outgoing = sent != nullptr;
    row.result.status = sent ? SendStatus::Pending : SendStatus::Done;
    if (sent != nullptr) {
        row.content = {.delivery = sent->delivery,
                       .name = QString::fromStdString(sent->name),
                       .coalesce = sent->coalesce,
                       .envelope = sent->envelope,
                       .tags = *sent->tags};
        row.setPayload(sent->payload, sent->omitted);
        for (const NodeName& node : toNodeNames(sent->nodes)) {
            row.addRecipient(node);
        }
    } else if (const auto* message = std::get_if<app_protocols::AppMessage>(appEvent)) {
        if (message->bytes.empty() && message->omitted == 0 && !message->hasEnvelope) {
            // Empty messages have nothing to display. The event log counts them instead.
            return std::nullopt;
        }
        const bool isTcp = message->via == swim::MessageTransport::Stream;
        row.content.delivery = isTcp ? Delivery::Reliable : Delivery::BestEffort;
        row.content.envelope = message->hasEnvelope;
        row.isSample = message->isSample;
        if (!message->sender.empty()) {
            row.content.nodes << NodeName(message->sender);
        }
        row.address = QString::fromStdString(message->from.toString());
        row.setPayload(message->bytes, message->omitted);
        if (!message->hasEnvelope && message->kind != "text" && message->kind != "bytes") {
            row.kind = TextFormat::escapeForDisplay(message->kind);
            row.productId = *message->productId;
        }
    } else if (const auto* user = std::get_if<app_protocols::UserEvent>(appEvent)) {
        row.content = {.delivery = Delivery::UserEvent,
                       .name = QString::fromStdString(user->name),
                       .coalesce = user->coalesce};
        row.setPayload(user->payload, user->omitted);
        row.isSample = user->isSample;
        if (user->historical) {
            row.result.text = base::phrase("Sent before this session");
        } else if (!user->envelope) {
            row.result.text = base::Phrase();
        } else if (user->envelope->filters.empty()) {
            row.result.text = base::phrase("{0} event", user->envelope->product);
        } else {
            row.result.text =
                base::phrase("{0} event ({1})", user->envelope->product, user->envelope->filters);
        }
    } else if (const auto* query = std::get_if<app_protocols::QueryReceived>(appEvent);
               query != nullptr && !query->name.starts_with("_serf_")) {
        // Serf's internal queries are protocol traffic, so only the event log lists them.
        row.content = {.delivery = Delivery::Query, .name = QString::fromStdString(query->name)};
        if (!query->from.empty()) {
            row.content.nodes << NodeName(query->from);
        }
        row.setPayload(query->payload, query->omitted);
        if (query->isAcked) {
            row.result.text = base::phrase("Ack sent");
        }
    } else if (const auto* reply = std::get_if<app_protocols::QueryResponse>(appEvent);
               reply != nullptr && !reply->isAck) {
        row.content = {.nodes = {NodeName(reply->node)}, .delivery = Delivery::Query};
        row.isResponse = true;
        row.setPayload(reply->payload, reply->omitted);
        row.result.text =
            base::phrase("Response after {0}",
                         base::formatDuration(reply->elapsed, base::DurationStyle::Milliseconds));
    } else {
        return std::nullopt;
    }
    return row;
}

void LoggedMessage::setPayload(base::BytesView bytes, std::size_t omitted) {
    const base::BytesView stored =
        bytes.first(std::min(bytes.size(), static_cast<std::size_t>(kMaxPayload)));
    const std::size_t originalSize = bytes.size() + omitted;
    size = static_cast<qsizetype>(originalSize);
    content.payload = toByteArray(stored);
    content.isText = base::isPrintableUtf8(stored);
}

void LoggedMessage::addRecipient(const NodeName& node) {
    content.nodes << node;
    nodeResults.insert(node, {node});
}

void LoggedMessage::applyResult(const std::optional<NodeName>& node,
                                const swim::CommandResult& commandResult, base::Instant now) {
    const SendResult update{node, toSendStatus(commandResult), commandResult.text.phrase(),
                            now - instant};
    if (isDirectDelivery(content.delivery)) {
        if (node) {
            nodeResults.insert(*node, update);
        }
        return;
    }
    result = update;
    // A query that was refused or aborted leaves nodes without a result of their own.
    nodeResults.removeIf([&](const auto& entry) {
        return commandResult.final && entry.value().status == SendStatus::Pending;
    });
}

void LoggedMessage::applyReply(const app_protocols::QueryResponse& reply) {
    const NodeName node(reply.node);
    const std::size_t originalSize = reply.payload.size() + reply.omitted;
    const auto bytes = static_cast<qsizetype>(originalSize);
    if (!reply.isAck) {
        nodeResults.insert(node, {node, SendStatus::Done, base::phrase("Response"), reply.elapsed,
                                  previewPayload(reply.payload, bytes)});
    } else if (nodeResults.value(node).status == SendStatus::Pending) {
        nodeResults.insert(
            node, {node, SendStatus::Partial, base::phrase("Ack, no response"), reply.elapsed});
    }
}

void LoggedMessage::applySummary(const app_protocols::QueryFinished& summary) {
    for (const NodeName& node : toNodeNames(summary.noReply)) {
        nodeResults.insert(node, {node, SendStatus::Failed, base::phrase("No reply")});
    }
}

void LoggedMessage::abandon() {
    const auto abandonResult = [](SendResult& pending) {
        if (pending.status == SendStatus::Pending) {
            pending.status = SendStatus::Unknown;
            pending.text = describeSendResult(pending);
        }
    };
    abandonResult(result);
    std::ranges::for_each(nodeResults, abandonResult);
}

SendStatus LoggedMessage::status() const {
    if (!isDirectDelivery(content.delivery)) {
        return result.status;
    }
    SendStatus worst = SendStatus::Done;
    for (const SendResult& nodeResult : nodeResults) {
        worst = std::min(worst, nodeResult.status);
    }
    return worst;
}

QString LoggedMessage::nodeText() const {
    const NodeNames& nodes = content.nodes;
    if (nodes.size() > 1) {
        return tr("%n node(s)", nullptr, static_cast<int>(nodes.size()));
    }
    if (!nodes.isEmpty()) {
        return nodes.first().escaped();
    }
    if (!content.tags.empty()) {
        return TextFormat::tags(content.tags);
    }
    if (outgoing) {
        return tr("all nodes");
    }
    return address.isEmpty() ? TextFormat::placeholder() : address;
}

QString LoggedMessage::deliveryText() const {
    switch (content.delivery) {
        case events::Delivery::Reliable:
            return tr("Reliable");
        case events::Delivery::BestEffort:
            if (isSample) {
                return tr("Broadcast");
            }
            // A received packet can be a direct message or a broadcast.
            return outgoing ? tr("Best effort") : tr("Packet");
        case events::Delivery::Broadcast:
            return tr("Broadcast");
        case events::Delivery::UserEvent:
            return tr("User event");
        case events::Delivery::Query:
            break;
    }
    return isResponse ? tr("Response") : tr("Query");
}

QString LoggedMessage::payloadPreview() const {
    const base::BytesView stored = toBytesView(content.payload);
    const auto description = products::all().find(productId).describeMessage(stored);
    const QString text = description && !description->summary.empty()
                             ? translatePhrase(description->summary)
                             : previewPayload(stored, size);
    const QString title =
        kind.isEmpty() ? QString::fromStdString(base::printable(content.name.toStdString())) : kind;
    return title.isEmpty() || text.isEmpty() ? title + text : tr("%1: %2").arg(title, text);
}

base::Phrase LoggedMessage::summarizeResult() const {
    const bool isGossip = content.delivery == events::Delivery::Broadcast ||
                          content.delivery == events::Delivery::UserEvent;
    if (outgoing && isGossip && status() == SendStatus::Done) {
        return base::phrase("Broadcast");
    }
    if (!isDirectDelivery(content.delivery) || nodeResults.size() != 1 ||
        status() != SendStatus::Done) {
        return describeResult();
    }
    // memberlist acknowledges neither a packet nor a reliable message.
    return base::phrase("Sent, unacknowledged");
}

base::Phrase LoggedMessage::describeResult() const {
    if (!outgoing) {
        return describeReceipt(*this);
    }
    if (content.delivery == events::Delivery::Query && result.status == SendStatus::Pending) {
        return base::phrase("Waiting for responses");
    }
    if (!isDirectDelivery(content.delivery) || nodeResults.isEmpty()) {
        return describeSendResult(result);
    }
    return nodeResults.size() == 1 ? describeSendResult(nodeResults.first())
                                   : summarizeGroup(nodeResults);
}

std::size_t LoggedMessage::memoryUsage() const {
    return sizeof(LoggedMessage) +
           static_cast<std::size_t>(content.payload.size() + 2 * content.name.size()) +
           static_cast<std::size_t>(nodeResults.size() + relays.size()) * kSendResultBytes;
}

}  // namespace swimscope::gui
