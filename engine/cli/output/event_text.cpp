#include "engine/cli/output/event_text.h"

#include <array>
#include <cstdio>

#include "engine/apps/app_protocol.h"
#include "engine/cli/output/metrics.h"
#include "engine/cli/output/wall_time.h"

namespace swimscope::cli {

namespace {

std::string formatDecimal(double value) {
    std::array<char, 48> buffer{};
    std::snprintf(buffer.data(), buffer.size(), "%.2f", value);
    return buffer.data();
}

std::string formatMs(base::Duration duration) {
    return formatDecimal(base::toMilliseconds(duration)) + " ms";
}

std::string formatPayload(base::BytesView bytes) {
    if (base::isPrintableUtf8(bytes)) {
        return "\"" + printable(base::asText(bytes)) + "\"";
    }
    return std::to_string(bytes.size()) + " bytes " + base::toHex(bytes);
}

std::string tagsText(const swim::Member& member) {
    std::string text;
    for (const auto& [key, value] : apps::readTags(member.identity->meta())) {
        text += (text.empty() ? " [" : " ") + printable(key) + "=" + printable(value);
    }
    return text.empty() ? text : text + "]";
}

std::string formatMember(const swim::Member& member) {
    return printableName(member.name()) + " at " + member.identity->address().toString();
}

/// Visitor that formats each event type as text. An empty result is not printed.
struct TextWriter {
    std::string operator()(const swim::Event& event) { return std::visit(*this, event); }
    std::string operator()(const apps::AppEvent& event) { return std::visit(*this, event); }

    std::string operator()(const swim::NodeJoined& e) {
        return "joined     " + formatMember(e.member) + tagsText(e.member);
    }
    std::string operator()(const swim::NodeSuspected& e) {
        return "suspected  " + formatMember(e.member) + " by " + printableName(e.from);
    }
    std::string operator()(const swim::SuspicionConfirmed& e) {
        return "confirmed  " + printableName(e.member.name()) + " also suspected by " +
               printableName(e.from);
    }
    std::string operator()(const swim::NodeRefuted& e) {
        return "refuted    " + formatMember(e.member) + " is alive, incarnation " +
               std::to_string(e.member.incarnation);
    }
    std::string operator()(const swim::NodeDied& e) {
        return "died       " + formatMember(e.member) + ", reported by " + printableName(e.from);
    }
    std::string operator()(const swim::NodeLeft& e) {
        return "left       " + formatMember(e.member);
    }
    std::string operator()(const swim::NodeUpdated& e) {
        return "updated    " + formatMember(e.member) + tagsText(e.member);
    }
    std::string operator()(const swim::NodeNameConflict& e) {
        return "conflict   " + formatMember(e.existing) + " is also claimed by " +
               e.other.toString();
    }
    std::string operator()(const swim::NodeReaped& e) {
        return "reaped     " + printableName(e.name);
    }
    std::string operator()(const swim::SelfRefuted& e) {
        if (e.incarnation == 0) {
            return e.suspectedBy.empty()
                       ? "conflict   cannot refute a record of the local node: it has the maximum "
                         "incarnation"
                       : "suspected  local node by " + printableName(e.suspectedBy) +
                             ", cannot refute at the maximum incarnation";
        }
        const std::string reason = e.suspectedBy.empty() ? "a stale record of the local node"
                                                         : "suspicion of the local node by " +
                                                               printableName(e.suspectedBy);
        return "refuted    " + reason + " with incarnation " + std::to_string(e.incarnation);
    }
    std::string operator()(const swim::NameTaken& e) {
        return e.holder == base::Endpoint{}
                   ? "conflict   resolved: no other node uses the local node's name"
                   : "conflict   the local node's name is still in use at " + e.holder.toString() +
                         ", waiting";
    }
    std::string operator()(const swim::MessageReceived& e) {
        return "message    from " + e.from.toString() + ": " + formatPayload(e.bytes);
    }
    std::string operator()(const swim::ProbeAnswered& e) {
        if (e.kind != swim::ProbeKind::Application) {
            return {};
        }
        return "ping       " + printableName(e.node) + (e.rtt ? " " + formatMs(*e.rtt) : "");
    }
    std::string operator()(const swim::ProbeFailed&) { return {}; }
    std::string operator()(const swim::UdpBlocked& e) {
        return "warning    " + printableName(e.node) +
               " responds over TCP only; UDP may be blocked";
    }
    std::string operator()(const swim::HealthChanged& e) {
        return "health     score " + std::to_string(e.score);
    }
    std::string operator()(const swim::PushPullDone&) { return {}; }
    std::string operator()(const swim::PeerInputRejected& e) {
        return "rejected   " + (e.from.ip.empty() ? "" : e.from.toString() + ": ") +
               printable(e.reason);
    }
    std::string operator()(const swim::CommandResult& e) {
        const char* word = !e.ok ? "failed     " : e.final ? "done       " : "progress   ";
        return word + std::string("#") + std::to_string(e.id) + " " + printable(e.text) +
               (e.elapsed ? " (" + formatMs(*e.elapsed) + ")" : "");
    }

    std::string operator()(const apps::AppMessage& e) {
        const std::string from = e.hasEnvelope ? printable(e.sender)
                                               : e.from.toString() + " (" + printable(e.kind) + ")";
        return "message    from " + from + ": " + formatPayload(e.bytes);
    }
    std::string operator()(const apps::UserEvent& e) {
        const std::string filters = e.consul ? e.consul->formatFilters() : "";
        return "event      " + printableName(e.name) + " " + formatPayload(e.payload) +
               (filters.empty() ? "" : " " + printable(filters)) +
               (e.historical ? " (sent before the local node joined)" : "");
    }
    std::string operator()(const apps::QueryReceived& e) {
        return "query      " + printableName(e.name) + " from " + printableName(e.from) + " " +
               printable(e.summary);
    }
    std::string operator()(const apps::StatusChanged& e) {
        return "status     " + printableName(e.node) + ": " + printable(e.status);
    }

    std::string operator()(const events::SessionStarted& e) {
        return "started    " + printableName(e.name) + " at " + e.address.toString() +
               ", application " + e.app + (e.encrypted ? ", encrypted" : "");
    }
    std::string operator()(const events::ConnectionState& e) {
        return std::string("connection ") + events::connectionStateName(e.kind) + ": " +
               printable(e.text.english());
    }
    std::string operator()(const events::SessionNotice& e) {
        const bool quiet = e.severity == events::SessionNotice::Severity::Info;
        return (quiet ? "notice     " : "warning    ") + printable(e.text);
    }
    std::string operator()(const events::NodeMetrics& e) {
        std::string text;
        for (const NamedMetric& metric : e.id == 0 ? std::vector<NamedMetric>{} : listMetrics(e)) {
            text += (text.empty() ? "metric     " : "\nmetric     ") + metric.name + " " +
                    (metric.fractional ? formatDecimal(metric.value)
                                       : std::to_string(static_cast<std::uint64_t>(metric.value)));
        }
        return text;
    }
    std::string operator()(const swim::NodeJoinBatch& e) {
        std::string text;
        for (const swim::Member& member : e.members) {
            text += (text.empty() ? "" : "\n") + (*this)(swim::NodeJoined{member});
        }
        return text;
    }
    std::string operator()(const events::MemberListing& e) {
        std::string text;
        for (const swim::Member& member : e.members) {
            text += (text.empty() ? "member     " : "\nmember     ") + formatMember(member) + " " +
                    swim::stateName(member.state) + ", incarnation " +
                    std::to_string(member.incarnation) + tagsText(member);
        }
        return text;
    }
    std::string operator()(const events::ViewpointChanged& e) {
        const std::string viewpoint = e.name.empty() ? "all nodes" : e.name;
        return e.reason == events::ViewpointChanged::Reason::Jump
                   ? "lab        jumped to another time, view from " + viewpoint
                   : "lab        view from " + viewpoint;
    }
    std::string operator()(const events::SessionEnded& e) {
        return "ended      " + printable(e.reason);
    }
    // Poller and diagnosis events are printed by PollPrinter.
    std::string operator()(const poller::PollerEvent&) { return {}; }
    std::string operator()(const events::StatusUpdated&) { return {}; }
    std::string operator()(const diagnosis::Change&) { return {}; }
    std::string operator()(const diagnosis::SuspectedNode&) { return {}; }
    std::string operator()(const events::EndpointDiagnosed&) { return {}; }
    std::string operator()(const events::PollerMetrics&) { return {}; }
};

}  // namespace

std::string eventText(const events::EventRecord& report) {
    const std::string text = std::visit(TextWriter(), report.event);
    if (text.empty()) {
        return {};
    }
    const std::string time = timeOfDay(report.wallTime) + " ";
    std::string lines = time;
    for (const char c : text) {
        lines += c;
        if (c == '\n') {
            lines += time;
        }
    }
    return lines + "\n";
}

}  // namespace swimscope::cli
