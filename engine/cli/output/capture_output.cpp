#include "engine/cli/output/capture_output.h"

#include "engine/base/format.h"
#include "engine/cli/output/feed_json.h"
#include "engine/cli/output/feed_text.h"
#include "engine/cli/output/text_table.h"
#include "engine/diagnosis/status/cluster_status.h"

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

TableRow makeOverheardRow(const diagnosis::MemberStatus& node) {
    const bool isKnown = node.verdict() != diagnosis::Verdict::Unknown;
    return {printableName(node.name()), formatKnownAddress(node),
            diagnosis::memberStateName(node.nodeVerdict().state()),
            isKnown ? std::to_string(node.incarnation()) : "",
            events::formatMetadata(node.identity()->meta())};
}

/// A file does not state how many packets were dropped.
events::BroadcastSummary describeFileBroadcasts(const events::BroadcastResult& result) {
    return events::describeBroadcasts(result, /*droppedCount=*/std::nullopt);
}

bool hasUdpMessages(const events::BroadcastResult& result) {
    return result.checkedCount() + result.uncheckedCount > 0;
}

JsonLine broadcastsJson(const events::BroadcastResult& result) {
    JsonLine json;
    json.add("text", describeFileBroadcasts(result).title.english())
        .add("complete", result.completeCount)
        .add("lost", result.lostCount)
        .add("partial", result.partialCount)
        .add("unchecked", result.uncheckedCount)
        .add("relayed", result.hasRelay);
    return json;
}

std::string formatBroadcasts(const events::BroadcastResult& result) {
    if (!hasUdpMessages(result)) {
        return {};
    }
    const events::BroadcastSummary summary = describeFileBroadcasts(result);
    std::string text = summary.title.english() + "\n";
    for (const base::Phrase& detail : summary.details) {
        text += "    " + printable(detail.english()) + "\n";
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
    if (hasUdpMessages(summary.broadcasts)) {
        json.addObject("broadcasts", broadcastsJson(summary.broadcasts));
    }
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
        rows.push_back(makeOverheardRow(node));
    }
    return "\n" + formatTable(rows, style, {"METADATA"}) +
           "\nGossip packets: " + std::to_string(summary.packetCount) + ", from " +
           base::formatTime(summary.from, base::TimeStyle::Zoned) + " to " +
           base::formatTime(summary.until, base::TimeStyle::Zoned) + "\n" +
           formatBroadcasts(summary.broadcasts);
}

}  // namespace swimscope::cli
