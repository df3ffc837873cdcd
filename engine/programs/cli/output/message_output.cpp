#include "engine/programs/cli/output/message_output.h"

#include <algorithm>

#include "engine/common/base/format.h"
#include "engine/monitor/events/payload_decoder.h"
#include "engine/payload/payload.h"
#include "engine/programs/cli/output/feed_text.h"
#include "engine/programs/cli/output/poll_text.h"
#include "engine/programs/cli/output/status_text.h"
#include "engine/programs/options/text_wrap.h"

namespace swimscope::cli {

namespace {

constexpr std::size_t kMaxRecipientRows = 20;
constexpr std::size_t kMaxNamesPerRow = 50;
constexpr std::size_t kMessagePreviewChars = 200;

void addHeaderFields(JsonLine& json, const events::MessageHeader& header) {
    json.addIfNotEmpty("name", header.name)
        .addIfNotEmpty("format", header.format)
        .addIfNotEmpty("author", header.author)
        .addIfNotEmpty("envelopeId", header.envelopeId)
        .addIfNotEmpty("contentType", header.contentType)
        .addIfNotEmpty("filters", header.filters)
        .addIfTrue("coalesce", header.coalesce);
    if (header.sentAt) {
        json.addTime("sentAt", *header.sentAt);
    }
    if (header.lamport > 0) {
        json.add("lamport", header.lamport);
    }
}

void addRecipientFields(JsonLine& json, const events::MessageRecord& message) {
    JsonLine counts;
    counts.add("confirmed", std::uint64_t{message.counts.confirmed})
        .add("sent", std::uint64_t{message.counts.sent})
        .add("failed", std::uint64_t{message.counts.failed})
        .add("unknown", std::uint64_t{message.counts.unknown})
        .add("checked", std::uint64_t{message.counts.checked})
        .add("checkedConfirmed", std::uint64_t{message.counts.checkedConfirmed});
    std::vector<JsonLine> recipients;
    recipients.reserve(message.recipients.size());
    for (const events::RecipientResult& result : message.recipients) {
        recipients.emplace_back()
            .add("node", result.node)
            .add("status", events::recipientStatusName(result.status()))
            .add("evidence", events::deliveryEvidenceName(result.evidence))
            .addIfNotEmpty("reason", result.reason.english());
        if (result.elapsed) {
            recipients.back().addMilliseconds("afterMs", result.elapsed);
        }
    }
    json.addObject("counts", counts).addObjects("recipients", recipients);
}

void addCopyFields(JsonLine& json, const events::MessageRecord& message) {
    std::vector<JsonLine> senders;
    for (const events::CopySender& sender : message.senders) {
        senders.emplace_back()
            .add("node", sender.node)
            .add("address", sender.address.ip.empty() ? "" : sender.address.toString())
            .addMilliseconds("afterMs", sender.elapsed)
            .add("copyCount", std::uint64_t{sender.copies});
    }
    std::vector<JsonLine> transmissions;
    for (const events::Transmission& copy : message.transmissions) {
        transmissions.emplace_back()
            .addMilliseconds("afterMs", copy.elapsed)
            .add("from", copy.from)
            .add("to", copy.to)
            .add("transport", copy.isTcp ? "tcp" : "udp");
    }
    if (message.reach == events::MessageReach::SomeNodes) {
        json.add("reach", "someNodes");
    }
    json.add("copyCount", std::uint64_t{message.copyCount})
        .add("senderCount", std::uint64_t{message.senderCount})
        .addObjects("senders", senders)
        .addObjects("transmissions", transmissions);
}

std::string formatMessageContent(const events::MessageRecord& message, bool isComplete,
                                 const payload::SchemaRef& schema) {
    const base::Bytes& payload = *message.payload;
    const std::size_t limit = kMessagePreviewChars + (isComplete ? 4 * payload.size() : 0);
    const bool isText =
        !payload.empty() && base::isPrintableUtf8(payload) && message.header->format.empty();
    if (!isText || payload::previewPayloadTree(payload, limit, {schema}) !=
                       payload::previewPayload(payload, limit)) {
        return printable(events::previewMessage(message, limit, schema).english());
    }
    // A preview would normalize the whitespace.
    const std::string_view literal = base::asText(payload);
    std::string content = payload::toSelfContainedText(payload);
    const bool isJson = payload::decodePayload(payload).isStructured();
    // Printed text must survive a paste into a shell or the console. Both remove one pair of
    // quotes, unless the text has further quotes or backslashes.
    const bool isAmbiguous =
        isJson ? literal.ends_with(' ') : literal.find_first_of("\"\\") != literal.npos;
    if (printable(content) != content || (content == literal && isAmbiguous)) {
        content = json::write(json::makeCall("text", json::makeString(literal)));
    }
    std::string text = printable(base::truncateText(content, limit));
    if (content == literal && !isJson) {
        text = "\"" + text + "\"";
    }
    return message.header->name.empty() ? text : printable(message.header->name) + ": " + text;
}

bool hasSameEvidence(const events::RecipientResult& a, const events::RecipientResult& b) {
    return a.evidence == b.evidence && a.reason == b.reason && a.response == b.response;
}

/// Nodes with the same evidence share a row. Failures come first, because the rows are limited.
std::string formatRecipientRows(const events::MessageRecord& message, bool showAll) {
    struct Row {
        events::RecipientStatus status;
        std::string evidence;
        std::vector<std::string> nodes;
    };
    std::vector<Row> rows;
    std::size_t omitted = 0;
    const events::RecipientResult* previous = nullptr;
    std::string evidence;
    for (const events::RecipientResult& result : events::sortRecipientsByUrgency(message)) {
        if (!previous || !hasSameEvidence(*previous, result)) {
            evidence = events::formatDeliveryEvidence(message, result).english();
        }
        previous = &result;
        const auto row = std::ranges::find_if(rows, [&](const Row& other) {
            return other.status == result.status() && other.evidence == evidence;
        });
        if (row != rows.end()) {
            row->nodes.push_back(result.node);
        } else if (showAll || rows.size() < kMaxRecipientRows) {
            rows.push_back({result.status(), evidence, {result.node}});
        } else {
            ++omitted;
        }
    }
    std::string text;
    for (const Row& row : rows) {
        text += "    " + events::formatRecipientStatus(row.status).english() + ": " +
                namesText(row.nodes, showAll ? row.nodes.size() : kMaxNamesPerRow) + " (" +
                printable(row.evidence) + ")\n";
    }
    return omitted == 0 ? text : text + "    " + omissionText(omitted, "more node", "--json");
}

std::string formatMessageEvidence(const events::MessageRecord& message, bool showAll) {
    std::string text;
    if (const base::Phrase result = events::formatMessageResult(message); !result.empty()) {
        text = "    " + printable(result.english()) + "\n";
    }
    if (message.isOutgoing() || message.recipients.size() > 1) {
        text += formatRecipientRows(message, showAll);
    }
    for (const base::Phrase& caveat : events::listMessageCaveats(message)) {
        text += "    " + printable(caveat.english()) + "\n";
    }
    if (showAll) {
        if (const base::Phrase copies = events::formatCopies(message); !copies.empty()) {
            text += "    " + copies.english() + "\n";
        }
        for (const events::Transmission& copy : message.transmissions) {
            text += "    +" + base::formatFixed(base::toMilliseconds(copy.elapsed), 1) + " ms " +
                    (copy.isTcp ? "TCP from " : "UDP from ") + printableName(copy.from) + " to " +
                    printableName(copy.to) + "\n";
        }
    }
    return text;
}

}  // namespace

JsonLine messageJson(const events::MessageRecord& message, base::WallTime time,
                     const payload::SchemaRef& schema) {
    JsonLine json = beginLine("message", time);
    json.add("id", message.id)
        .add("update", message.isUpdate)
        .addTime("since", message.time)
        .add("direction", events::messageDirectionName(message.direction))
        .add("delivery", events::deliveryName(message.delivery))
        .add("origin", message.origin());
    addHeaderFields(json, *message.header);
    json.addBytes(*message.payload).add("bytes", std::uint64_t{message.size()});
    json.addIfNotNull("decoded", events::makeDecodedObject(message))
        .addIfNotNull("named", events::makeNamedObject(message, schema));
    if (message.omitted > 0) {
        json.add("omitted", std::uint64_t{message.omitted});
    }
    if (message.commandId != 0) {
        json.add("commandId", message.commandId);
    }
    if (message.queryId != 0) {
        json.add("queryId", message.queryId);
    }
    json.addIfNotEmpty("callback", events::messageCallbackName(message))
        .addIfTrue("sample", message.isSample)
        .addIfTrue("historical", message.isHistorical)
        .addIfTrue("acked", message.isAcked)
        .addIfNotEmpty("error", message.error.english())
        .add("pending", message.isPending)
        .add("result", events::formatMessageResult(message).english())
        .add("caveats", base::english(events::listMessageCaveats(message)));
    addRecipientFields(json, message);
    addCopyFields(json, message);
    return json;
}

std::string messageText(const events::MessageRecord& message, base::WallTime time,
                        const TextStyle& style, bool showAll) {
    std::string text = events::formatDelivery(message).english();
    if (message.isOutgoing()) {
        text = "#" + std::to_string(message.commandId) + " " + text;
    } else if (const std::string origin = message.origin(); !origin.empty()) {
        // The first sender of a UDP message can be a relay.
        const bool isAuthor =
            !message.header->author.empty() || message.delivery == events::Delivery::Reliable;
        text += (isAuthor ? " from " : " first seen from ") + printableName(origin);
    }
    text += " (" + base::formatSize(message.size()).english() + ", ID " +
            std::to_string(message.id) + ")";
    const bool isComplete =
        showAll || style.isVerbose || message.direction == events::MessageDirection::Incoming;
    if (const std::string content = formatMessageContent(message, isComplete, style.schema);
        !content.empty()) {
        text += ": " + content;
    }
    std::string details = formatMessageEvidence(message, showAll);
    if (const base::Phrase unfit = events::describeUnfitType(message, style.schema);
        !unfit.empty()) {
        details.insert(0, "    " + unfit.english() + "\n");
    }
    // The payload must remain exact, so its line is not wrapped.
    return formatLogLine(time, message.isOutgoing() ? "send" : "message", text) +
           options::wrapText(details, style.width);
}

std::string messageUpdateText(const events::MessageRecord& message, base::WallTime time) {
    const std::string result = printable(events::formatMessageResult(message).english());
    if (result.empty()) {
        return {};
    }
    return formatLogLine(time, "copies", "ID " + std::to_string(message.id) + ": " + result);
}

}  // namespace swimscope::cli
