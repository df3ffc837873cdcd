#include "engine/cli/output/console_text.h"

#include <algorithm>
#include <variant>
#include <vector>

#include "engine/base/bytes.h"
#include "engine/base/natural_order.h"
#include "engine/cli/output/poll_text.h"
#include "engine/cli/output/status_text.h"
#include "engine/cli/output/text_table.h"
#include "engine/cli/output/text_wrap.h"
#include "engine/events/event_description.h"
#include "engine/events/ping_results.h"

namespace swimscope::cli {

namespace {

constexpr std::size_t kMaxShownNotices = 64;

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
                        status ? rttText(*results.status, *status, results.pings) : "-", tags[i]});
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
                  state->mode != events::AccessMode::Join)) {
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

}  // namespace swimscope::cli
