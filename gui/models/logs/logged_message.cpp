#include "gui/models/logs/logged_message.h"

#include <algorithm>

#include "engine/products/products.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/event_access.h"
#include "gui/models/common/saturating.h"
#include "gui/models/common/text_format.h"
#include "gui/models/common/wall_clock.h"
#include "gui/models/connection/message_draft.h"

namespace swimscope::gui {

namespace {

constexpr int kPreviewChars = 200;
/// Estimated size of a recipient, a response or a sender with its strings.
constexpr std::size_t kNodeEntryBytes = 256;

QString previewPayload(base::BytesView stored, qsizetype size) {
    return stored.empty() && size > 0 ? LoggedMessage::tr("(payload not recorded)")
                                      : TextFormat::preview(stored, kPreviewChars);
}

base::Phrase describeReceipt(const LoggedMessage& message) {
    base::Phrase text = message.remark;
    const auto append = [&text](const base::Phrase& part) {
        text = text.empty() ? part : base::phrase("{0}, {1}", text, part);
    };
    if (message.spread) {
        append(events::summarizeSpread(*message.spread));
        return text;
    }
    if (message.isSample) {
        append(base::phrase("Sample: a node may miss it"));
    }
    if (message.copies > 1) {
        const auto senders = static_cast<std::size_t>(message.senders.size());
        append(base::plural(senders, "{0} copies from {1} node", "{0} copies from {1} nodes",
                            message.copies, senders));
    }
    return text;
}

base::Phrase describeBroadcastResult(const events::RecipientCounts& counts) {
    if (counts.confirmed == 0) {
        return base::counted(counts.sent, "Sent to {0} node; no copy came back",
                             "Sent to {0} nodes; no copy came back");
    }
    const base::Phrase relayed =
        base::plural(counts.total(), "Relayed by {0} of {1} node", "Relayed by {0} of {1} nodes",
                     counts.confirmed, counts.total());
    return counts.sent == 0 ? relayed : base::phrase("{0}; sent to {1} more", relayed, counts.sent);
}

}  // namespace

bool LoggedMessage::isMessage(const events::EventRecord& record) {
    const auto* appEvent = eventAs<app_protocols::AppEvent>(record);
    if (const auto* message = std::get_if<app_protocols::AppMessage>(appEvent)) {
        return !message->bytes.empty() || message->omitted > 0 || message->hasEnvelope;
    }
    if (const auto* query = std::get_if<app_protocols::QueryReceived>(appEvent)) {
        return !query->name.starts_with("_serf_");
    }
    if (const auto* reply = std::get_if<app_protocols::QueryResponse>(appEvent)) {
        return !reply->isAck;
    }
    return std::get_if<app_protocols::UserEvent>(appEvent) ||
           eventAs<events::MessageSent>(record) || eventAs<events::SpreadUpdated>(record);
}

std::optional<LoggedMessage> LoggedMessage::fromEvent(const events::EventRecord& record) {
    using events::Delivery;
    const auto* appEvent = eventAs<app_protocols::AppEvent>(record);
    const auto* sent = eventAs<events::MessageSent>(record);
    if (!isMessage(record)) {
        return std::nullopt;
    }
    LoggedMessage row;
    row.at = wallTime(record);
    row.instant = record.instant;
    row.outgoing = sent != nullptr;
    const auto* update = eventAs<events::SpreadUpdated>(record);
    if (update != nullptr) {
        appEvent = &update->spread->message;
        // A recording can contain any time.
        row.instant -= std::clamp<base::Duration>(timeBetween(update->spread->time, row.at), {},
                                                  std::chrono::days(1));
        row.at = update->spread->time;
    }
    if (sent != nullptr) {
        row.content = {.delivery = sent->delivery,
                       .name = QString::fromStdString(sent->name),
                       .coalesce = sent->coalesce,
                       .envelope = sent->envelope,
                       .tags = *sent->tags};
        row.sentGroup = sent->group;
        row.setPayload(sent->payload, sent->omitted);
        row.content.nodes = toNodeNames(sent->nodes);
        row.remark = base::phrase("Sending");
    } else if (const auto* message = std::get_if<app_protocols::AppMessage>(appEvent)) {
        const bool isTcp = message->via == swim::MessageTransport::Stream;
        row.content.delivery = isTcp ? Delivery::Reliable : Delivery::BestEffort;
        row.content.envelope = message->hasEnvelope;
        row.isSample = message->isSample;
        row.copyGroup = message->copyGroup;
        if (update == nullptr) {
            row.addCopy(message->from, *message->peer, record.instant);
        }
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
        row.copyGroup = user->copyGroup;
        if (user->historical) {
            row.remark = base::phrase("Sent before this session");
        } else if (!user->envelope) {
            row.remark = base::Phrase();
        } else if (user->envelope->filters.empty()) {
            row.remark = base::phrase("{0} event", user->envelope->product);
        } else {
            row.remark =
                base::phrase("{0} event ({1})", user->envelope->product, user->envelope->filters);
        }
    } else if (const auto* query = std::get_if<app_protocols::QueryReceived>(appEvent)) {
        row.content = {.delivery = Delivery::Query, .name = QString::fromStdString(query->name)};
        if (!query->from.empty()) {
            row.content.nodes << NodeName(query->from);
        }
        row.setPayload(query->payload, query->omitted);
        row.copyGroup = query->copyGroup;
        if (query->isAcked) {
            row.remark = base::phrase("Ack sent");
        }
    } else if (const auto* reply = std::get_if<app_protocols::QueryResponse>(appEvent)) {
        row.content = {.nodes = {NodeName(reply->node)}, .delivery = Delivery::Query};
        row.isResponse = true;
        row.sentGroup = reply->id;
        row.setPayload(reply->payload, reply->omitted);
        row.remark =
            base::phrase("Response after {0}",
                         base::formatDuration(reply->elapsed, base::DurationStyle::Milliseconds));
    }
    if (update != nullptr) {
        row.setSpread(update->spread);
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

void LoggedMessage::applyResult(const swim::CommandResult& result) {
    if (!result.final) {
        m_hasStarted = true;
        return;
    }
    m_hasFinished = true;
    if (hasCommandFailed) {
        // A send to several nodes has one command per node. Keep the first failure.
        return;
    }
    // A query also reports an error if a node did not reply, which is not a failure to send.
    const bool isSentQuery = content.delivery == events::Delivery::Query && m_hasStarted;
    hasCommandFailed = !result.ok && !isSentQuery;
    if (result.ok && isDirectDelivery(content.delivery)) {
        // The result's text would name only one of the recipients.
        remark = events::formatRecipientStatus(events::RecipientStatus::Sent);
    } else {
        remark = result.text.phrase();
    }
}

void LoggedMessage::applyUpdate(const events::RecipientsUpdated& update) {
    counts = update.counts;
    for (const events::RecipientResult& result : update.nodes) {
        recipients.insert(NodeName(result.node), result);
    }
}

void LoggedMessage::setSpread(std::shared_ptr<const events::Spread> latest) {
    const bool isRelayed = std::ranges::any_of(
        latest->transmissions,
        [&](const events::Transmission& copy) { return copy.from != latest->origin; });
    if (outgoing && isDirectDelivery(content.delivery) && !isRelayed) {
        // The message was not meant for the other nodes, so it has not missed them.
        return;
    }
    spread = std::move(latest);
    copyGroup = spread->copyGroup;
    if (!outgoing) {
        content.nodes = {NodeName(spread->origin)};
    }
}

void LoggedMessage::addResponse(const app_protocols::QueryResponse& response) {
    const std::size_t originalSize = response.payload.size() + response.omitted;
    if (originalSize > 0) {
        responses.insert(NodeName(response.node),
                         previewPayload(response.payload, static_cast<qsizetype>(originalSize)));
    }
}

void LoggedMessage::addCopy(const base::Endpoint& from, const std::string& peer,
                            base::Instant now) {
    ++copies;
    const auto sender = std::ranges::find(senders, from, &CopySender::address);
    if (sender != senders.end()) {
        ++sender->copies;
    } else if (senders.size() < kMaxSenders) {
        senders.append({from, NodeName::fromOptionalField(peer), now - instant});
    }
}

void LoggedMessage::abandon() {
    if (!hasCommandFailed) {
        remark = base::phrase("Unknown (session ended)");
    }
}

bool LoggedMessage::hasFailed() const {
    return counts ? counts->failed > 0 : hasCommandFailed;
}

NodeNames LoggedMessage::listMissedNodes() const {
    if (spread) {
        return toNodeNames(spread->missed);
    }
    NodeNames nodes;
    for (const events::RecipientResult& result : recipients) {
        if (result.status() == events::RecipientStatus::Unknown) {
            nodes << NodeName(result.node);
        }
    }
    return nodes;
}

std::optional<OutgoingMessage> LoggedMessage::makeFollowUp() const {
    if (content.delivery != events::Delivery::Broadcast || !m_hasFinished || isTruncated()) {
        return std::nullopt;
    }
    OutgoingMessage message = content;
    message.delivery = events::Delivery::Reliable;
    for (const NodeName& node : listMissedNodes()) {
        if (!followedUp.contains(node) && message.nodes.size() < MessageDraft::kMaxRecipients) {
            message.nodes << node;
        }
    }
    if (message.nodes.isEmpty()) {
        return std::nullopt;
    }
    return message;
}

QString LoggedMessage::callName() const {
    if (!outgoing) {
        // A sample reached the poller, and a user event without copies came in a push/pull.
        const bool isNotified = !isSample && (copies > 0 || isResponse);
        return isNotified ? QStringLiteral("NotifyMsg") : QString();
    }
    if (!isFromLocalNode) {
        return {};
    }
    switch (content.delivery) {
        case events::Delivery::Reliable:
            return QStringLiteral("SendReliable");
        case events::Delivery::BestEffort:
            return QStringLiteral("SendBestEffort");
        default:
            return QStringLiteral("QueueBroadcast");
    }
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
            // A direct message and a broadcast are equal on the wire, even from several senders.
            return outgoing ? tr("Best effort") : tr("UDP message");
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

base::Phrase LoggedMessage::describeResult() const {
    if (!outgoing) {
        return describeReceipt(*this);
    }
    if (spread && !hasFailed()) {
        return events::summarizeSpread(*spread);
    }
    if (!counts) {
        return remark;
    }
    if (content.delivery != events::Delivery::Broadcast || counts->failed > 0) {
        return events::formatRecipientCounts(*counts);
    }
    return counts->sent + counts->confirmed > 0 ? describeBroadcastResult(*counts) : remark;
}

std::size_t LoggedMessage::memoryUsage() const {
    const qsizetype nodeEntries = recipients.size() + responses.size() + senders.size();
    return sizeof(LoggedMessage) + (spread ? events::estimateSize(*spread) : 0) +
           static_cast<std::size_t>(content.payload.size() + 2 * content.name.size()) +
           static_cast<std::size_t>(nodeEntries) * kNodeEntryBytes;
}

}  // namespace swimscope::gui
