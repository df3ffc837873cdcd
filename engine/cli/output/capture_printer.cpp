#include "engine/cli/output/capture_printer.h"

#include <utility>

#include "engine/app_protocols/payload.h"
#include "engine/app_protocols/tags.h"
#include "engine/base/format.h"
#include "engine/base/text_list.h"
#include "engine/cli/output/event_text.h"
#include "engine/cli/output/json_line.h"
#include "engine/cli/output/packet_output.h"
#include "engine/cli/output/poll_json.h"
#include "engine/cli/output/status_json.h"
#include "engine/cli/output/status_text.h"
#include "engine/cli/output/text_table.h"
#include "engine/diagnosis/cluster_status.h"
#include "engine/events/event_description.h"
#include "engine/events/payload_decoder.h"
#include "engine/products/products.h"

namespace swimscope::cli {

namespace {

/// Beyond this size, lines are printed even if an earlier message is incomplete.
constexpr std::size_t kMaxWaitingLineBytes = 32u << 20;
constexpr std::size_t kSpreadPreviewChars = 200;

/// The fields that the kinds of messages have in common.
struct SpreadContent {
    std::string kind;
    std::string name;
    base::BytesView payload;
    std::size_t omitted = 0;
    std::string productId{};
};

SpreadContent readSpreadContent(const events::Spread& spread) {
    if (const auto* event = std::get_if<app_protocols::UserEvent>(&spread.message)) {
        return {"user event", event->name, event->payload};
    }
    if (const auto* query = std::get_if<app_protocols::QueryReceived>(&spread.message)) {
        return {"query", query->name, query->payload};
    }
    const auto& message = std::get<app_protocols::AppMessage>(spread.message);
    return {message.kind, {}, message.bytes, message.omitted, *message.productId};
}

std::string previewSpreadContent(const SpreadContent& content) {
    const auto description =
        products::all().find(content.productId).describeMessage(content.payload);
    if (description && description->summary.empty()) {
        const std::string fields =
            json::write(events::decodeMessage(content.payload, content.productId).value);
        return content.kind + " " + base::truncateText(fields, kSpreadPreviewChars);
    }
    if (description) {
        return content.kind + " " + description->summary.english();
    }
    const std::string preview =
        app_protocols::previewPayload(content.payload, kSpreadPreviewChars).english();
    return content.name.empty() ? preview : content.kind + " " + content.name + ": " + preview;
}

std::string spreadJson(const events::Spread& spread) {
    const SpreadContent content = readSpreadContent(spread);
    JsonLine json = beginLine("spread", spread.time);
    json.add("origin", spread.origin).add("reached", spread.reached).add("missed", spread.missed);
    json.add("missedCount", std::uint64_t{spread.missedCount}).add("kind", content.kind);
    if (!content.name.empty()) {
        json.add("name", content.name);
    }
    json.addBytes(content.payload);
    if (content.omitted > 0) {
        json.add("omitted", std::uint64_t{content.omitted});
    }
    if (!spread.caveat.empty()) {
        json.add("caveat", spread.caveat.english());
    }
    std::vector<JsonLine> transmissions;
    for (const events::Transmission& each : spread.transmissions) {
        transmissions.emplace_back()
            .addMilliseconds("afterMs", each.elapsed)
            .add("from", each.from)
            .add("to", each.to)
            .add("transport", each.isTcp ? "tcp" : "udp");
    }
    json.add("transmissionCount", std::uint64_t{spread.transmissionCount});
    return json.addObjects("transmissions", transmissions).finish();
}

std::string joinSpreadNodes(const std::vector<std::string>& names) {
    std::string text;
    for (const std::string& name : names) {
        base::appendItem(text, ", ", printableName(name));
    }
    return text;
}

std::string spreadText(const events::Spread& spread, bool listsTransmissions) {
    const std::string indent(24, ' ');
    const SpreadContent content = readSpreadContent(spread);
    std::string text = base::formatTime(spread.time, base::TimeStyle::Millisecond) +
                       " message    " + printable(previewSpreadContent(content)) + " (" +
                       base::formatSize(content.payload.size() + content.omitted).english() + ")\n";
    text += indent + "First seen from " + printableName(spread.origin) +
            (spread.transmissions.front().isTcp ? " over TCP" : "");
    if (!spread.reached.empty()) {
        text += "; sent to " + joinSpreadNodes(spread.reached);
    }
    if (!spread.missed.empty()) {
        text += "; no copy seen to " + joinSpreadNodes(spread.missed);
    }
    if (spread.missedCount > spread.missed.size()) {
        text += " and " + std::to_string(spread.missedCount - spread.missed.size()) + " more";
    }
    text += "\n";
    if (!spread.caveat.empty()) {
        text += indent + spread.caveat.english() + "\n";
    }
    if (!listsTransmissions) {
        return text;
    }
    for (const events::Transmission& each : spread.transmissions) {
        text += indent + "+" + base::formatFixed(base::toMilliseconds(each.elapsed), 1) + " ms " +
                (each.isTcp ? "TCP from " : "UDP from ") + printableName(each.from) + " to " +
                printableName(each.to) + "\n";
    }
    if (const std::size_t omitted = spread.transmissionCount - spread.transmissions.size()) {
        text += indent + std::to_string(omitted) + " more\n";
    }
    return text;
}

std::string formatKnownAddress(const diagnosis::MemberStatus& node) {
    return node.address().ip.empty() ? "" : node.address().toString();
}

std::string overheardNodeJson(const diagnosis::MemberStatus& node, base::WallTime time) {
    JsonLine json = beginLine("overheardNode", time);
    json.add("node", node.name()).add("address", formatKnownAddress(node));
    json.add("state", diagnosis::memberStateName(node.nodeVerdict().state()));
    if (node.verdict() != diagnosis::Verdict::Unknown) {
        json.add("incarnation", node.incarnation());
    }
    if (node.wasEverListed()) {
        json.add("tags", app_protocols::readTags(node.identity()->meta()));
        json.addBytes(node.identity()->meta(), "meta", "metaHex");
    }
    return json.finish();
}

TableRow makeOverheardRow(const diagnosis::MemberStatus& node) {
    const bool isKnown = node.verdict() != diagnosis::Verdict::Unknown;
    return {printableName(node.name()), formatKnownAddress(node),
            diagnosis::memberStateName(node.nodeVerdict().state()),
            isKnown ? std::to_string(node.incarnation()) : "",
            events::formatMetadata(node.identity()->meta())};
}

}  // namespace

std::string CapturePrinter::format(const capture::CaptureStep& step) {
    for (const events::EventRecord& record : step.records) {
        if (const auto* update = std::get_if<events::StatusUpdated>(&record.event)) {
            m_status = update->status;
        }
        addLines(record.wallTime, formatEvent(record));
    }
    if (m_options.printsPackets) {
        const std::string productId = m_status ? m_status->productId : "";
        for (const capture::Packet& packet : step.packets) {
            addLines(packet.time, formatPacket(packet, m_options.isJson, productId));
        }
    }

    std::string text;
    const bool isPipe = !step.summary.fraction;
    const base::WallTime completeUntil =
        step.openSince && !isPipe ? *step.openSince : base::WallTime::max();
    while (!m_waiting.empty() &&
           (m_waiting.begin()->first < completeUntil || m_waitingBytes > kMaxWaitingLineBytes)) {
        text += m_waiting.begin()->second;
        m_waitingBytes -= m_waiting.begin()->second.size();
        m_waiting.erase(m_waiting.begin());
    }
    if (step.summary.isFinished) {
        text += formatEnd(step.summary);
    }
    return text;
}

void CapturePrinter::addLines(base::WallTime time, std::string lines) {
    if (!lines.empty()) {
        m_waitingBytes += lines.size();
        m_waiting.emplace(time, std::move(lines));
    }
}

std::string CapturePrinter::formatEvent(const events::EventRecord& record) const {
    if (const auto* gossip = std::get_if<poller::PollerEvent>(&record.event)) {
        return m_options.isJson ? pollerEventJson(*gossip, record.wallTime)
                                : base::formatTime(record.wallTime, base::TimeStyle::Millisecond) +
                                      " " + gossipText(*gossip) + "\n";
    }
    if (const auto* change = std::get_if<diagnosis::Change>(&record.event)) {
        const WallAnchor now{record.instant, record.wallTime};
        return m_options.isJson ? changeJson(*change, now)
                                : changeText(*change, now, m_options.style);
    }
    const auto* update = std::get_if<events::SpreadUpdated>(&record.event);
    if (update == nullptr || !update->spread->isFinal) {
        return {};
    }
    return m_options.isJson ? spreadJson(*update->spread)
                            : spreadText(*update->spread, m_options.showsAll);
}

std::string CapturePrinter::formatEnd(const capture::CaptureSummary& summary) const {
    if (!m_status) {
        return {};
    }
    if (m_options.isJson) {
        std::string lines;
        for (const diagnosis::MemberStatus& node : m_status->members) {
            lines += overheardNodeJson(node, summary.until);
        }
        JsonLine json = beginLine("capture", summary.until);
        json.add("since", base::formatTime(summary.from, base::TimeStyle::Iso));
        json.add("frames", summary.frameCount).add("packets", summary.packetCount);
        if (summary.notice) {
            json.add("notice", summary.notice->text.english());
        }
        return lines + json.finish();
    }
    std::vector<TableRow> rows{{"NODE", "ADDRESS", "LAST OVERHEARD", "INCARNATION", "METADATA"}};
    for (const diagnosis::MemberStatus& node : m_status->members) {
        rows.push_back(makeOverheardRow(node));
    }
    return "\n" + formatTable(rows, m_options.style, {"METADATA"}) +
           "\nGossip packets: " + std::to_string(summary.packetCount) + ", from " +
           base::formatTime(summary.from, base::TimeStyle::Zoned) + " to " +
           base::formatTime(summary.until, base::TimeStyle::Zoned) + "\n";
}

}  // namespace swimscope::cli
