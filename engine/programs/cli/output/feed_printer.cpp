#include "engine/programs/cli/output/feed_printer.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "engine/common/base/format.h"
#include "engine/common/base/natural_order.h"
#include "engine/monitor/diagnosis/status/formatting.h"
#include "engine/programs/cli/output/feed_json.h"
#include "engine/programs/cli/output/feed_text.h"
#include "engine/programs/cli/output/message_output.h"
#include "engine/programs/cli/output/poll_json.h"
#include "engine/programs/cli/output/poll_results.h"
#include "engine/programs/cli/output/poll_text.h"
#include "engine/programs/cli/output/status_json.h"
#include "engine/programs/options/text_wrap.h"

namespace swimscope::cli {

namespace {

/// Exceeds the number of messages that a session tracks, and bounds those of a hostile source.
constexpr std::size_t kMaxUnprintedMessages = 10'000;

std::string timePrefix(const WallAnchor& now) {
    return base::formatTime(now.wall, base::TimeStyle::Millisecond) + " ";
}

/// Returns the ID, the lead's ID, the severity and the heading of each active incident.
auto summarizeIncidents(const diagnosis::ClusterStatus& status) {
    std::vector<std::tuple<std::string, std::string, diagnosis::Severity, base::Phrase>> summaries;
    for (const diagnosis::Incident& incident : diagnosis::listIncidents(status)) {
        if (incident.isActive()) {
            summaries.emplace_back(incident.id, incident.lead->id, incident.severity,
                                   incident.heading);
        }
    }
    return summaries;
}

/// Ignores the texts of the checks, because they contain ages.
bool isSameStatus(const diagnosis::ClusterStatus& a, const diagnosis::ClusterStatus& b) {
    if (a.headline.health != b.headline.health) {
        return false;
    }
    if (a.headline.isAlarm() && a.headline.text != b.headline.text) {
        return false;
    }
    const auto state = &diagnosis::Check::state;
    return std::ranges::equal(a.checks, b.checks, {}, state, state) && a.pools == b.pools &&
           summarizeIncidents(a) == summarizeIncidents(b);
}

bool hasDifferingUserState(const diagnosis::ClusterStatus& status) {
    return std::ranges::any_of(status.checks, [](const diagnosis::Check& check) {
        return check.kind == diagnosis::Check::Kind::UserState &&
               check.state == diagnosis::Check::State::Partial;
    });
}

/// Ignores the node count and Raft, whose changes have their own lines.
bool isKnownPool(const diagnosis::ClusterStatus& status, const diagnosis::PoolSummary& pool) {
    return std::ranges::any_of(status.pools, [&pool](diagnosis::PoolSummary old) {
        old.nodeCount = pool.nodeCount;
        old.raft = pool.raft;
        return diagnosis::formatPool(old) == diagnosis::formatPool(pool);
    });
}

bool isKnownRaftState(const diagnosis::ClusterStatus& status, const diagnosis::RaftSummary& raft) {
    const auto isSame = [&raft](diagnosis::RaftSummary old) {
        old.isPending = raft.isPending;
        return old == raft;
    };
    return std::ranges::any_of(status.pools, [&isSame](const diagnosis::PoolSummary& pool) {
        return std::ranges::any_of(pool.raft, isSame);
    });
}

/// Reports only changed pools and the return to health, because findings and nodes have their own
/// lines.
std::string formatStatusChange(const diagnosis::ClusterStatus& before,
                               const diagnosis::ClusterStatus& status, const WallAnchor& now,
                               const TextStyle& style) {
    const bool hasNewStateNote = hasDifferingUserState(status) != hasDifferingUserState(before) &&
                                 status.headline.text != before.headline.text;
    const bool hasNewHeadline = status.headline.health != before.headline.health || hasNewStateNote;
    std::string text;
    if (status.headline.isHealthy() && hasNewHeadline) {
        text = timePrefix(now) + headlineText(status.headline, style);
    }
    const auto addLine = [&](const base::Phrase& line) {
        text += timePrefix(now) + printable(line.english()) + "\n";
    };
    for (const diagnosis::PoolSummary& pool : status.pools) {
        if (!isKnownPool(before, pool)) {
            addLine(diagnosis::formatPool(pool));
        }
        for (const diagnosis::RaftSummary& raft : pool.raft) {
            if (!isKnownRaftState(before, raft)) {
                addLine(diagnosis::formatRaft(raft));
            }
        }
    }
    return text;
}

std::string formatMemberTable(std::vector<swim::Member> members,
                              const diagnosis::ClusterStatus& status, const PingResults& pings,
                              const TextStyle& style) {
    std::ranges::sort(members, [](const swim::Member& a, const swim::Member& b) {
        return base::compareNatural(a.name(), b.name()) < 0;
    });
    std::vector<NodeMetadata> metadata;
    for (const swim::Member& member : members) {
        metadata.push_back({member.identity->meta(), {}, /*isAgent=*/false});
    }
    const std::vector<std::string> tags = metadataTexts(metadata, style);
    std::vector<TableRow> rows{{"NODE", "ADDRESS", "STATE", "INCARNATION", "RTT", "TAGS"}};
    for (std::size_t i = 0; i < members.size(); ++i) {
        const swim::Member& member = members[i];
        const auto* node = status.find(member.name());
        rows.push_back({base::printableName(member.name()), member.identity->address().toString(),
                        swim::stateName(member.state), std::to_string(member.incarnation),
                        node ? rttText(*node, pings) : "-", tags[i]});
    }
    return formatTable(rows, style, {"INCARNATION", "TAGS"});
}

/// Replaces the explanation and advice of an active finding, which have already been printed.
std::string abbreviateFindings(std::string text, const diagnosis::ClusterStatus& status) {
    for (const diagnosis::Finding& finding : status.findings) {
        if (finding.evidence.empty()) {
            continue;
        }
        const std::string explanation =
            printable(finding.evidence.front().english() + " " + finding.advice.english());
        if (const std::size_t at = text.find(explanation); at != std::string::npos) {
            text.replace(at, explanation.size(),
                         std::string("See the finding ") + finding.code() + ".");
        }
    }
    return text;
}

}  // namespace

FeedPrinter::FeedPrinter(const FeedPrinterOptions& options)
    : m_options(options),
      m_awaitsReport(options.startsWithReport && !options.json),
      m_findings(options.json,
                 {options.style, options.showAll, options.hasConsole ? "status --all" : "--all"}) {}

std::string FeedPrinter::format(const events::FeedRecord& record) {
    m_now = m_wall.removeJitter({record.instant, record.wallTime});
    if (m_options.hasConsole) {
        updatePings(m_pings, record);
    }
    if (const auto* update = record.as<events::StatusUpdate>()) {
        return formatStatus(*update);
    }
    if (const auto* round = record.as<events::PollRound>(); round && round->done) {
        m_areVerdictsDue = true;
        return (m_options.json ? pollRoundJson(*round, record.wallTime).finish() : "") +
               formatRoundEnd();
    }
    if (const auto* entry = record.as<events::JournalEntry>(); entry && !isPrinted(*entry)) {
        return {};
    }
    if (record.as<events::CommandResult>() && !m_options.hasConsole) {
        return {};
    }
    if (m_options.json) {
        return formatJson(record);
    }
    if (const auto* message = record.as<events::MessageRecord>()) {
        return formatMessageText(*message, record.wallTime);
    }
    return options::wrapText(formatText(record), m_options.style.width);
}

std::string FeedPrinter::finish() {
    std::string text = formatRoundEnd();
    if (m_options.json && !m_status->members.empty()) {
        text += statusJson(*m_status, m_now.wall).finish();
    }
    return text;
}

bool FeedPrinter::isPrinted(const events::JournalEntry& entry) const {
    using Kind = events::JournalKind;
    switch (entry.kind) {
        case Kind::Gossip:
            return m_options.printsGossip;
        case Kind::CommandFailed:
            return !m_options.hasConsole;
        // JSON has the measurement of the same name, and text has a result or a finding.
        case Kind::Ping:
        case Kind::PollFailed:
        case Kind::Diagnosis:
            return false;
        // With --force, no question has listed the accepted risks.
        case Kind::Notice:
            if (entry.severity > events::JournalSeverity::Info) {
                return true;
            }
            break;
        // A script that selects one of these kinds must get each change once, so a repeated verdict
        // is omitted.
        case Kind::Joined:
        case Kind::Suspected:
        case Kind::Refuted:
        case Kind::Died:
        case Kind::Recovered:
        case Kind::Left:
        case Kind::Updated:
        case Kind::DisputeEnded:
            if (entry.count == 0) {
                return false;
            }
            break;
        default:
            break;
    }
    // FindingLog prints the text of a finding with its evidence.
    return m_options.json || (!entry.isRoutine && entry.findingId.empty());
}

std::string FeedPrinter::formatJson(const events::FeedRecord& record) const {
    if (const auto* entry = record.as<events::JournalEntry>()) {
        std::string lines = entryJson(*entry).finish();
        for (std::size_t i = 0; i < entry->singleJoinCount(); ++i) {
            lines += entryJson(entry->makeSingleJoin(i)).finish();
        }
        return lines;
    }
    if (const auto* message = record.as<events::MessageRecord>()) {
        return messageJson(*message, record.wallTime, m_options.style.schema).finish();
    }
    if (const auto* result = record.as<events::CommandResult>()) {
        return resultJson(*result, record.wallTime).finish();
    }
    return record.as<events::SessionUpdate>() ? sessionJson(record) : formatMeasurementJson(record);
}

std::string FeedPrinter::formatMeasurementJson(const events::FeedRecord& record) const {
    const base::WallTime time = record.wallTime;
    if (const auto* list = record.as<events::PolledList>()) {
        return memberListJson(*list->view, m_status->matrix, m_now).finish();
    }
    if (const auto* failure = record.as<events::PollFailure>()) {
        return pollFailureJson(*failure, time).finish();
    }
    if (const auto* ping = record.as<events::Ping>()) {
        return ping->kind == events::Ping::Kind::Timeout ? "" : pingJson(*ping, time).finish();
    }
    if (const auto* link = record.as<events::LinkProbe>()) {
        return link->isAutomatic ? "" : linkJson(*link, time).finish();
    }
    if (const auto* probe = record.as<events::ReverseProbe>()) {
        return reverseProbeJson(*probe, time).finish();
    }
    if (const auto* diagnosed = record.as<events::EndpointDiagnosed>()) {
        return diagnosisJson(*diagnosed->finding, time).finish();
    }
    const auto* traffic = record.as<events::PollerMetrics>();
    return traffic && m_options.printsGossip ? trafficJson(*traffic, time).finish() : "";
}

std::string FeedPrinter::formatText(const events::FeedRecord& record) const {
    if (const auto* entry = record.as<events::JournalEntry>()) {
        const std::string text = entryText(*entry, m_options.style);
        return entry->kind == events::JournalKind::Notice ? abbreviateFindings(text, *m_status)
                                                          : text;
    }
    if (const auto* result = record.as<events::CommandResult>()) {
        const std::string table = result->members ? formatMemberTable(*result->members, *m_status,
                                                                      m_pings, m_options.style)
                                                  : "";
        return table + abbreviateFindings(resultText(*result, record.wallTime), *m_status);
    }
    if (const auto* update = record.as<events::SessionUpdate>()) {
        if (!m_awaitsReport ||
            update->connection.kind == events::ConnectionState::Kind::Reconnecting) {
            return abbreviateFindings(sessionText(*update, record.wallTime), *m_status);
        }
    }
    return {};
}

std::string FeedPrinter::formatMessageText(const events::MessageRecord& message,
                                           base::WallTime time) {
    if (message.isPending && m_pendingMessages.size() < kMaxUnprintedMessages) {
        m_pendingMessages.insert(message.id);
        return {};
    }
    const bool wasPending = m_pendingMessages.erase(message.id) > 0;
    if (message.isUpdate && !wasPending) {
        return options::wrapText(messageUpdateText(message, time), m_options.style.width);
    }
    if (m_options.hasConsole && message.hasFailed() && message.counts.total() <= 1) {
        // The command's result has the same error.
        return {};
    }
    return messageText(message, time, m_options.style, m_options.showAll);
}

std::string FeedPrinter::formatStatus(const events::StatusUpdate& update) {
    const diagnosis::ClusterStatusRef before = std::exchange(m_status, update.status);
    if (m_awaitsReport) {
        return {};
    }
    std::string text = m_findings.format(update, m_now);
    if (!m_options.json) {
        if (m_options.startsWithReport) {
            text += formatStatusChange(*before, *m_status, m_now, m_options.style);
        }
        return options::wrapText(text, m_options.style.width);
    }
    if (m_areVerdictsDue || !update.changes.empty()) {
        m_areVerdictsDue = false;
        text += formatUpdatedVerdicts();
    }
    if (!isSameStatus(*before, *m_status)) {
        text += statusJson(*m_status, m_now.wall).finish();
    }
    return text;
}

std::string FeedPrinter::formatRoundEnd() {
    if (m_options.json) {
        return formatUpdatedVerdicts();
    }
    return options::wrapText(m_findings.summarize(*m_status, m_now), m_options.style.width);
}

std::string FeedPrinter::formatUpdatedVerdicts() {
    const auto previous = std::exchange(m_printedVerdicts, m_status->members);
    return verdictsJson(*m_status, m_now, previous);
}

}  // namespace swimscope::cli
