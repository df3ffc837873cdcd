#include "engine/cli/output/console_text.h"

#include <algorithm>
#include <sstream>
#include <variant>
#include <vector>

#include "engine/base/bytes.h"
#include "engine/base/natural_order.h"
#include "engine/base/text_list.h"
#include "engine/cli/output/poll_text.h"
#include "engine/cli/output/status_text.h"
#include "engine/cli/output/text_table.h"
#include "engine/cli/output/text_wrap.h"
#include "engine/events/event_description.h"
#include "engine/events/ping_results.h"
#include "engine/session/console.h"

namespace swimscope::cli {

namespace {

constexpr std::size_t kMaxShownNotices = 64;

constexpr const char* kCommonConsoleCommands =
    "Common commands:\n"
    "  members               List the nodes with their state, RTT and metadata.\n"
    "  ping NODE             Measure the RTT to a node.\n"
    "  send NODE TEXT        Send a reliable message to a plain memberlist node.\n"
    "  broadcast TEXT        Gossip a message in a plain memberlist cluster.\n"
    "  event NAME [PAYLOAD]  Send a user event to all Serf or Consul agents.\n"
    "  query NAME [PAYLOAD]  Send a Serf query and list the responses.\n"
    "  help COMMAND          Describe a command and its options.\n"
    "  quit                  Leave the cluster and exit.\n";

std::string formatMemberListing(events::MemberListing listing, const PollResults& results,
                                const TextStyle& style) {
    std::ranges::sort(listing.members, [](const swim::Member& a, const swim::Member& b) {
        return base::compareNatural(a.name(), b.name()) < 0;
    });
    std::vector<NodeMetadata> metadata;
    for (const swim::Member& member : listing.members) {
        metadata.push_back({member.identity->meta(), {}, /*isAgent=*/false});
    }
    const std::vector<std::string> tags = metadataTexts(metadata, style);
    std::vector<TableRow> rows{{"NODE", "ADDRESS", "STATE", "INCARNATION", "RTT", "TAGS"}};
    for (std::size_t i = 0; i < listing.members.size(); ++i) {
        const swim::Member& member = listing.members[i];
        const auto* status = results.status->find(member.name());
        rows.push_back({base::printableName(member.name()), member.identity->address().toString(),
                        swim::stateName(member.state), std::to_string(member.incarnation),
                        status ? rttText(*status, results.pings) : "-", tags[i]});
    }
    return formatTable(rows, style, {"INCARNATION", "TAGS"});
}

}  // namespace

void ConsoleText::handle(const events::EventRecord& record) {
    if (std::holds_alternative<events::StatusUpdated>(record.event) ||
        events::readPing(record.instant, record.event)) {
        m_results.add(record);
    }
    const auto* state = std::get_if<events::ConnectionState>(&record.event);
    if (state && (state->kind == events::ConnectionState::Kind::Joined ||
                  state->mode != session::AccessMode::Join)) {
        m_isFirstJoin = false;
    }
}

void ConsoleText::markRisksShown(const events::JoinPlan& plan) {
    for (const events::JoinRisk& risk : plan.risks) {
        markShown(risk.text.english());
    }
}

bool ConsoleText::markShown(const std::string& notice) {
    if (!m_isFirstJoin || m_shownNotices.size() >= kMaxShownNotices) {
        return true;
    }
    return m_shownNotices.insert(notice).second;
}

std::string ConsoleText::format(const events::EventRecord& record, const std::string& text,
                                const TextStyle& style) {
    if (const auto* listing = std::get_if<events::MemberListing>(&record.event)) {
        return formatMemberListing(*listing, m_results, style);
    }
    if (const auto* notice = std::get_if<events::SessionNotice>(&record.event)) {
        const bool isNew = markShown(notice->text.phrase().english());
        return isNew ? wrapText(text, style.width) : "";
    }
    const auto description = events::describeEvent(record);
    return description && description->payload ? text : wrapText(text, style.width);
}

std::string formatConsoleHelp(const std::string& line) {
    std::string command;
    std::string topic;
    std::istringstream(line) >> command >> topic;
    std::string names;
    // Each command has one line for its usage and one for its description.
    std::istringstream entries(session::helpText());
    for (std::string usage; std::getline(entries, usage);) {
        std::string description;
        std::getline(entries, description);
        const std::string name = usage.substr(0, usage.find(' '));
        if (name == topic) {
            return usage.append("\n").append(description).append("\n");
        }
        base::appendItem(names, ", ", name);
    }
    return std::string(kCommonConsoleCommands) + "\nAll commands: " + names + "\n";
}

}  // namespace swimscope::cli
