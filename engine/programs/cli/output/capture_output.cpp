#include "engine/programs/cli/output/capture_output.h"

#include <algorithm>

#include "engine/common/base/format.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/programs/cli/output/feed_json.h"
#include "engine/programs/cli/output/feed_text.h"
#include "engine/programs/cli/output/text_table.h"

namespace swimscope::cli {

namespace {

std::string formatKnownAddress(const diagnosis::MemberStatus& node) {
    return node.address().ip.empty() ? "" : node.address().toString();
}

JsonLine overheardNodeJson(const diagnosis::MemberStatus& node) {
    JsonLine json;
    json.add("node", node.name())
        .add("state", diagnosis::memberStateName(node.nodeVerdict().state()));
    if (node.verdict() != diagnosis::Verdict::Unknown) {
        json.add("incarnation", node.incarnation());
    }
    if (node.wasEverListed()) {
        addIdentityFields(json, *node.identity());
    } else {
        json.add("address", formatKnownAddress(node));
    }
    return json;
}

TableRow makeOverheardRow(const diagnosis::MemberStatus& node, const TextStyle& style) {
    const bool isKnown = node.verdict() != diagnosis::Verdict::Unknown;
    return {printableName(node.name()), formatKnownAddress(node),
            diagnosis::memberStateName(node.nodeVerdict().state()),
            isKnown ? std::to_string(node.incarnation()) : "",
            events::formatMetadata(node.identity()->meta(), style.schema)};
}

JsonLine kindTrafficJson(const events::TrafficSummary& summary,
                         const events::KindTraffic& traffic) {
    JsonLine json;
    json.addIfNotEmpty("name", traffic.kind.id)
        .add("text", traffic.kind.name.english())
        .add("transport", traffic.isTcp ? "tcp" : "udp")
        .add("count", traffic.count)
        .add("minBytes", std::uint64_t{traffic.minSize})
        .add("maxBytes", std::uint64_t{traffic.maxSize});
    if (const std::optional<double> rate = summary.findRate(traffic)) {
        json.add("perSecond", *rate);
    }
    if (traffic.isTcp) {
        return json;
    }
    std::vector<JsonLine> distribution;
    for (const auto& [share, count] : traffic.distribution) {
        distribution.emplace_back()
            .add("sent", std::uint64_t{share.sent})
            .add("total", std::uint64_t{share.total})
            .add("count", count);
    }
    json.addObjects("distribution", distribution)
        .add("omitted", traffic.omittedCount)
        .add("relayedCount", traffic.relayedCount);
    if (!distribution.empty()) {
        json.add("minTransmissions", std::uint64_t{traffic.minTransmissions})
            .add("maxTransmissions", std::uint64_t{traffic.maxTransmissions});
    }
    return json;
}

void addTrafficFields(JsonLine& json, const events::TrafficSummary& summary) {
    std::vector<JsonLine> kinds;
    for (const events::KindTraffic& traffic : summary.kinds) {
        kinds.push_back(kindTrafficJson(summary, traffic));
    }
    std::vector<JsonLine> rejections;
    for (const events::RejectedPackets& packets : summary.rejected) {
        rejections.emplace_back()
            .add("reason", packets.reason.english())
            .add("count", packets.count);
    }
    json.add("messageCount", summary.messageCount())
        .addObjects("kinds", kinds)
        .add("rejectedCount", summary.rejectedCount())
        .addObjects("rejections", rejections);
}

std::string formatTraffic(const events::TrafficSummary& summary, const TextStyle& style) {
    std::vector<TableRow> rows{{"TRAFFIC", "VALUE"}};
    // A file does not state how many packets were dropped.
    for (const events::TrafficRow& row :
         events::tabulateTraffic(summary, std::nullopt, style.schema)) {
        rows.push_back(
            {(row.isDetail ? "    " : "") + printable(row.label.english()), row.value.english()});
    }
    std::string text = "\n" + formatTable(rows, style);
    if (!std::ranges::all_of(summary.kinds, &events::KindTraffic::isTcp)) {
        text +=
            "About RetransmitMult and relaying: docs/guides/captures.md#how-far-a-broadcast-gets\n";
    }
    return text;
}

}  // namespace

std::string captureJson(const capture::CaptureSummary& summary,
                        const diagnosis::ClusterStatus& status) {
    JsonLine json = beginLine("capture", summary.until);
    json.addTime("since", summary.from)
        .add("frames", summary.frameCount)
        .add("packets", summary.packetCount);
    if (summary.notice) {
        json.add("notice", summary.notice->text.english());
    }
    addTrafficFields(json, summary.traffic);
    std::vector<JsonLine> members;
    for (const diagnosis::MemberStatus& node : status.members) {
        members.push_back(overheardNodeJson(node));
    }
    return json.addObjects("members", members).finish();
}

std::string captureText(const capture::CaptureSummary& summary,
                        const diagnosis::ClusterStatus& status, const TextStyle& style) {
    std::vector<TableRow> rows{{"NODE", "ADDRESS", "LAST OVERHEARD", "INCARNATION", "METADATA"}};
    for (const diagnosis::MemberStatus& node : status.members) {
        rows.push_back(makeOverheardRow(node, style));
    }
    return "\n" + formatTable(rows, style, {"METADATA"}) +
           "\nGossip packets: " + std::to_string(summary.packetCount) + ", from " +
           base::formatTime(summary.from, base::TimeStyle::Zoned) + " to " +
           base::formatTime(summary.until, base::TimeStyle::Zoned) + "\n" +
           formatTraffic(summary.traffic, style);
}

}  // namespace swimscope::cli
