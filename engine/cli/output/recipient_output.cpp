#include "engine/cli/output/recipient_output.h"

#include <algorithm>
#include <tuple>

#include "engine/base/format.h"

namespace swimscope::cli {

namespace {

constexpr std::size_t kMaxRecipientRows = 20;

const char* deliveryName(events::Delivery value) {
    switch (value) {
        case events::Delivery::Reliable:
            break;
        case events::Delivery::BestEffort:
            return "udp";
        case events::Delivery::Broadcast:
            return "broadcast";
        case events::Delivery::UserEvent:
            return "userEvent";
        case events::Delivery::Query:
            return "query";
    }
    return "tcp";
}

const char* recipientStatusName(events::RecipientStatus value) {
    switch (value) {
        case events::RecipientStatus::Unknown:
            break;
        case events::RecipientStatus::Failed:
            return "failed";
        case events::RecipientStatus::Sent:
            return "sent";
        case events::RecipientStatus::Confirmed:
            return "confirmed";
    }
    return "unknown";
}

const char* deliveryEvidenceName(events::DeliveryEvidence value) {
    switch (value) {
        case events::DeliveryEvidence::None:
            break;
        case events::DeliveryEvidence::SendFailed:
            return "sendFailed";
        case events::DeliveryEvidence::PacketSent:
            return "packetSent";
        case events::DeliveryEvidence::TcpWritten:
            return "tcpWritten";
        case events::DeliveryEvidence::TcpClosed:
            return "tcpClosed";
        case events::DeliveryEvidence::CopyReceived:
            return "copyReceived";
        case events::DeliveryEvidence::InPolledState:
            return "inPolledState";
        case events::DeliveryEvidence::Acknowledged:
            return "acknowledged";
        case events::DeliveryEvidence::Responded:
            return "responded";
    }
    return "none";
}

std::string formatRecipientRow(const events::RecipientResult& result) {
    constexpr std::size_t kStatusWidth = 10;
    std::string text = recipientStatusName(result.status());
    text.resize(kStatusWidth, ' ');
    text += base::printableName(result.node) + ": " +
            base::printable(events::formatDeliveryEvidence(result).english());
    if (result.elapsed) {
        text += " (" +
                base::formatDuration(*result.elapsed, base::DurationStyle::Milliseconds).english() +
                ")";
    }
    return text;
}

}  // namespace

void addRecipientEvidence(JsonLine& line, const events::RecipientResult& result) {
    line.add("status", recipientStatusName(result.status()))
        .add("evidence", deliveryEvidenceName(result.evidence));
}

std::string recipientsJson(const events::RecipientsUpdated& update, base::WallTime wall) {
    std::vector<JsonLine> nodes;
    for (const events::RecipientResult& result : update.nodes) {
        JsonLine& node = nodes.emplace_back();
        node.add("node", result.node);
        addRecipientEvidence(node, result);
        if (result.elapsed) {
            node.addMilliseconds("tookMs", result.elapsed);
        }
        if (!result.reason.empty()) {
            node.add("reason", result.reason.english());
        }
    }
    return beginLine("recipients", wall)
        .add("id", update.group)
        .add("delivery", deliveryName(update.delivery))
        .add("final", update.isFinal)
        .add("confirmed", std::uint64_t{update.counts.confirmed})
        .add("sent", std::uint64_t{update.counts.sent})
        .add("failed", std::uint64_t{update.counts.failed})
        .add("unknown", std::uint64_t{update.counts.unknown})
        .add("checked", std::uint64_t{update.counts.checked})
        .add("checkedConfirmed", std::uint64_t{update.counts.checkedConfirmed})
        .add("text", events::formatRecipientCounts(update.counts).english())
        .addObjects("nodes", nodes)
        .finish();
}

std::vector<std::string> formatRecipientLines(const events::RecipientsUpdated& update) {
    std::vector<events::RecipientResult> rows = update.nodes;
    std::ranges::stable_sort(rows, {}, [](const events::RecipientResult& row) {
        const bool hasFailed = row.status() == events::RecipientStatus::Failed;
        return std::tuple(!hasFailed, row.reason.empty(), row.status());
    });
    rows.resize(std::min(rows.size(), kMaxRecipientRows));

    std::vector<std::string> lines{events::formatRecipientCounts(update.counts).english()};
    for (const events::RecipientResult& row : rows) {
        lines.push_back("  " + formatRecipientRow(row));
    }
    if (update.counts.total() > rows.size()) {
        lines.push_back("  and " + std::to_string(update.counts.total() - rows.size()) + " more");
    }
    return lines;
}

}  // namespace swimscope::cli
