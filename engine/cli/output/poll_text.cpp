#include "engine/cli/output/poll_text.h"

#include <map>
#include <vector>

#include "engine/apps/app_protocol.h"
#include "engine/apps/user_state.h"
#include "engine/cli/output/event_text.h"
#include "engine/cli/output/number_text.h"
#include "engine/cli/output/status_text.h"

namespace swimscope::cli {

namespace {

/// Maximum number of listed items, such as Alertmanager silences. The rest are elided.
constexpr std::size_t kMaxListedRows = 50;
constexpr std::size_t kMaxNamesListed = 10;

std::string pluralize(std::size_t count, const std::string& noun) {
    return std::to_string(count) + " " + noun + (count == 1 ? "" : "s");
}

std::string indentLines(std::string_view text) {
    std::string out;
    while (!text.empty()) {
        const std::size_t end = text.find('\n');
        out += "    " + printable(text.substr(0, end)) + "\n";
        text.remove_prefix(end == std::string_view::npos ? text.size() : end + 1);
    }
    return out;
}

Color stateColor(wire::NodeState state) {
    switch (state) {
        case wire::NodeState::Alive:
            return Color::Green;
        case wire::NodeState::Suspect:
            return Color::Yellow;
        case wire::NodeState::Dead:
            return Color::Red;
        default:
            return Color::Default;
    }
}

std::string observerName(const poller::MemberView& view) {
    return view.observer.empty() ? "Unidentified node" : printableName(view.observer);
}

std::string undecodedText(const std::vector<apps::UndecodedPart>& parts) {
    std::string text;
    for (std::size_t i = 0; i < parts.size(); ++i) {
        if (i == kMaxListedRows) {
            return text + "  ...\n";
        }
        text += "  not decoded: " + printable(parts[i].name) + ", " +
                pluralize(parts[i].size, "byte") + "\n";
    }
    return text;
}

struct AppStateTextWriter {
    const poller::MemberView& view;

    std::string operator()(const std::monostate&) const {
        return view.userState.empty()
                   ? ""
                   : "Unrecognized application state: " + pluralize(view.userState.size(), "byte") +
                         "\n";
    }
    std::string operator()(const apps::RingState& state) const {
        std::string text;
        for (const apps::RingState::Ring& ring : state.rings) {
            std::map<std::string, std::size_t> states;
            for (const apps::RingInstance& instance : ring.instances) {
                ++states[instance.state];
            }
            text +=
                "Ring " + printable(ring.key) + ": " + pluralize(ring.instances.size(), "instance");
            for (const auto& [name, count] : states) {
                text += ", " + std::to_string(count) + " " + name;
            }
            text += "\n";
        }
        return text + undecodedText(state.undecoded);
    }
    std::string operator()(const apps::SerfPushPull& state) const {
        std::string text = "Serf: member clock " + std::to_string(state.ltime) + ", event clock " +
                           std::to_string(state.eventLTime) + ", query clock " +
                           std::to_string(state.queryLTime) + "; " +
                           pluralize(state.leftMembers.size(), "node") + " marked as left\n";
        std::size_t left = kMaxListedRows;
        for (const apps::SerfEventSlot& slot : apps::recentUserEvents(state)) {
            for (const apps::SerfSlotEvent& event : slot.events) {
                if (left-- == 0) {
                    return text + "  ...\n";
                }
                text += "  event " + printableName(event.name) + " at Lamport time " +
                        std::to_string(slot.ltime) + ", " +
                        pluralize(event.payload.size(), "byte") + "\n";
            }
        }
        return text;
    }
    std::string operator()(const apps::AlertmanagerState& state) const {
        std::string text =
            std::string(state.product) + ": " + pluralize(state.silences.size(), "silence") + ", " +
            pluralize(state.notifications.size(), "notification") +
            (state.organizations.empty() ? ""
                                         : " in organization " + namesText(state.organizations)) +
            "\n";
        for (std::size_t i = 0; i < state.silences.size(); ++i) {
            if (i == kMaxListedRows) {
                text += "  ...\n";
                break;
            }
            const apps::AlertmanagerSilence& silence = state.silences[i];
            text += "  silence " + printable(silence.id) + " by " + printable(silence.createdBy) +
                    (silence.organization.empty()
                         ? ""
                         : " in organization " + printable(silence.organization)) +
                    ": " + printable(base::truncateText(silence.comment, 80)) + "\n";
        }
        return text + undecodedText(state.undecoded);
    }
};

}  // namespace

std::string formatRtt(base::Duration duration) {
    return formatFixed(base::toMilliseconds(duration), 1) + " ms";
}

apps::MemberRole agentRole(const apps::MemberRole& role) {
    return role.product == "Consul" || role.product == "Nomad" ? role : apps::MemberRole();
}

std::string metadataText(base::BytesView meta, const apps::Tags& ring) {
    std::string text;
    apps::Tags tags = apps::readTags(meta);
    tags.insert(ring.begin(), ring.end());
    for (const auto& [key, value] : tags) {
        text += (text.empty() ? "" : " ") + printable(key) + "=" + printable(value);
    }
    if (!text.empty()) {
        return text;
    }
    const base::BytesView visible = apps::displayableMeta(meta);
    if (!base::isPrintableUtf8(visible)) {
        return pluralize(visible.size(), "byte");
    }
    return printable(base::truncateText(base::asText(visible), 60));
}

std::string namesText(const std::vector<std::string>& names) {
    std::string text;
    for (std::size_t i = 0; i < names.size() && i < kMaxNamesListed; ++i) {
        text += (i == 0 ? "" : ", ") + printableName(names[i]);
    }
    if (names.size() > kMaxNamesListed) {
        text += " and " + std::to_string(names.size() - kMaxNamesListed) + " more";
    }
    return text;
}

std::string viewText(const poller::MemberView& view, std::string_view app, const TextStyle& style) {
    std::string text = observerName(view) + " at " + view.address.toString() + " lists " +
                       pluralize(view.rows.size(), "node") + " (" +
                       pluralize(view.wireBytes, "byte") + (view.encrypted ? ", encrypted" : "") +
                       (view.compressed ? ", compressed" : "") +
                       (view.tcpOnly ? ", over TCP only" : "") + ")\n";
    if (view.partial) {
        text += "Incomplete response: " + printable(view.reason) + "\n";
    }
    const apps::UserState state = apps::decodeUserState(view.userState, app);
    std::vector<TableRow> rows{
        {"NODE", "ADDRESS", "STATE", "TYPE", "VERSION", "DC", "INCARNATION", "TAGS"}};
    for (const poller::ViewRow& row : view.rows) {
        const apps::MemberRole role = agentRole(apps::describeMember(row.identity->meta()));
        rows.push_back({printableName(row.name()), row.identity->address().toString(),
                        TableCell(wire::stateName(row.state), stateColor(row.state)),
                        printable(role.role), printable(role.version), printable(role.datacenter),
                        std::to_string(row.incarnation), metadataText(row.identity->meta(), {})});
    }
    return text + formatTable(rows, style, {"TAGS", "INCARNATION", "VERSION", "DC", "TYPE"}) +
           std::visit(AppStateTextWriter{view}, state);
}

std::string diagnosisText(const diagnosis::EndpointDiagnosis& finding) {
    std::string text = printable(finding.text.english()) + "\n";
    for (const std::string& line : base::english(finding.evidence)) {
        text += indentLines(line);
    }
    if (!finding.bytes.empty()) {
        text += "    Received bytes: " + base::toHex(finding.bytes) + "\n";
    }
    text += candidatesText(finding.candidates);
    text += "    -> " + printable(finding.advice.english()) + "\n";
    return finding.joinAdvice.empty() ? text
                                      : text + "    Join: " + finding.joinAdvice.english() + "\n";
}

std::string trafficText(const events::PollerMetrics& cost) {
    return "traffic    " + pluralize(cost.fetches, "poll") + ", " + pluralize(cost.pings, "ping") +
           ", " + pluralize(cost.indirectProbes, "indirect probe") + "; " +
           pluralize(cost.gossip, "gossip retransmission") + " consumed; " +
           pluralize(cost.bytesSent, "byte") + " sent, " + std::to_string(cost.bytesReceived) +
           " received";
}

}  // namespace swimscope::cli
