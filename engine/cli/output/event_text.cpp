#include "engine/cli/output/event_text.h"

#include <algorithm>
#include <vector>

#include "engine/app_protocols/payload.h"
#include "engine/base/format.h"
#include "engine/cli/output/metrics.h"
#include "engine/cli/output/recipient_output.h"
#include "engine/cli/output/wall_time.h"
#include "engine/events/event_description.h"

namespace swimscope::cli {

namespace {

using EventLines = std::vector<std::string>;

std::string formatPayload(base::BytesView bytes) {
    return base::isPrintableUtf8(bytes)
               ? "\"" + printable(base::asText(bytes)) + "\""
               : app_protocols::previewPayload(bytes, 4 * bytes.size()).english();
}

std::string formatElapsedTime(base::Duration time) {
    return base::formatDuration(time, base::DurationStyle::Milliseconds, /*decimals=*/2).english();
}

std::string metadataSuffix(const swim::Member& member) {
    const std::string text = events::formatMetadata(member.identity->meta());
    return text.empty() ? text : " [" + text + "]";
}

/// Pads `kind` so that the text of all lines starts in the same column.
std::string formatEventLine(std::string kind, const std::string& text) {
    constexpr std::size_t kKindWidth = 10;
    kind.resize(std::max(kind.size(), kKindWidth), ' ');
    return kind + " " + text;
}

std::string formatDescription(const events::EventDescription& event) {
    std::string text = event.subject();
    if (!text.empty()) {
        text += ": ";
    }
    text += event.text().english();
    const std::string content = event.payload ? formatPayload(*event.payload) : event.content;
    if (!content.empty()) {
        text.append(": ").append(content);
    }
    return formatEventLine(event.kind.english(), text);
}

std::string formatJoin(const swim::Member& member) {
    const auto event =
        events::describeEvent({.wallTime = {}, .event = swim::Event(swim::NodeJoined{member})});
    return formatDescription(*event) + metadataSuffix(member);
}

/// Selects the events to print and formats the replies to console commands.
struct EventLineWriter {
    const events::EventRecord& record;

    template <typename Event>
    EventLines operator()(const Event&) const {
        const auto event = events::describeEvent(record);
        if (!event || event->category == events::EventDescription::Category::Traffic) {
            return {};
        }
        return {formatDescription(*event)};
    }
    EventLines operator()(const swim::Event& event) const { return std::visit(*this, event); }

    EventLines operator()(const swim::NodeJoined& e) const { return {formatJoin(e.member)}; }
    EventLines operator()(const swim::NodeJoinBatch& e) const {
        EventLines lines;
        for (const swim::Member& member : e.members) {
            lines.push_back(formatJoin(member));
        }
        return lines;
    }
    EventLines operator()(const swim::ProbeAnswered& e) const {
        if (e.kind != swim::ProbeKind::Application) {
            return {};
        }
        std::string text = printableName(e.node);
        if (e.rtt) {
            text += " " + formatElapsedTime(*e.rtt);
        }
        return {formatEventLine("ping", text)};
    }
    EventLines operator()(const swim::CommandResult& e) const {
        const char* kind = "failed";
        if (e.ok) {
            kind = e.final ? "done" : "progress";
        }
        std::string text = "#" + std::to_string(e.id) + " " + printable(e.text);
        if (e.elapsed) {
            text += " (" + formatElapsedTime(*e.elapsed) + ")";
        }
        return {formatEventLine(kind, text)};
    }
    EventLines operator()(const events::RecipientsUpdated& e) const {
        if (!e.isFinal) {
            return {};
        }
        if (e.counts.total() == 1 && e.counts.failed == 1) {
            // The table would only repeat the error in the command's result.
            return {};
        }
        EventLines lines;
        for (const std::string& line : formatRecipientLines(e)) {
            lines.push_back(
                formatEventLine("recipients", "#" + std::to_string(e.group) + " " + line));
        }
        return lines;
    }
    EventLines operator()(const events::NodeMetrics& e) const {
        if (e.id == 0) {
            return {};
        }
        EventLines lines;
        for (const NamedMetric& metric : listMetrics(e)) {
            const std::string value =
                metric.fractional ? base::formatFixed(metric.value, 2)
                                  : std::to_string(static_cast<std::uint64_t>(metric.value));
            lines.push_back(formatEventLine("metric", metric.name + " " + value));
        }
        return lines;
    }
    EventLines operator()(const events::MemberListing& e) const {
        EventLines lines;
        for (const swim::Member& member : e.members) {
            lines.push_back(formatEventLine(
                "member", printableName(member.name()) + " at " +
                              member.identity->address().toString() + " " +
                              swim::stateName(member.state) + ", incarnation " +
                              std::to_string(member.incarnation) + metadataSuffix(member)));
        }
        return lines;
    }
    // Poller and diagnosis events are printed by PollPrinter.
    EventLines operator()(const poller::PollerEvent&) const { return {}; }
    EventLines operator()(const diagnosis::Change&) const { return {}; }
    EventLines operator()(const diagnosis::FindingEvent&) const { return {}; }
    EventLines operator()(const events::EndpointDiagnosed&) const { return {}; }
    // A MessageSent event only repeats a line of the standard input.
    EventLines operator()(const events::MessageSent&) const { return {}; }
};

}  // namespace

std::string eventText(const events::EventRecord& report) {
    const EventLines lines = std::visit(EventLineWriter{report}, report.event);
    if (lines.empty()) {
        return {};
    }
    const std::string time = base::formatTime(report.wallTime, base::TimeStyle::Millisecond);
    std::string text;
    for (const std::string& line : lines) {
        text.append(time).append(" ").append(line).append("\n");
    }
    return text;
}

std::string gossipText(const poller::PollerEvent& event) {
    const events::EventRecord record{.wallTime = {}, .event = event};
    const auto description = events::describeEvent(record);
    if (!description) {
        return {};
    }
    const bool isGossip = std::holds_alternative<poller::GossipReceived>(event);
    return formatDescription(*description) +
           (isGossip ? " (" + description->source.english() + ")" : "");
}

}  // namespace swimscope::cli
