#include "engine/programs/cli/output/status_text.h"

#include <algorithm>
#include <map>
#include <set>
#include <vector>

#include "engine/common/base/format.h"
#include "engine/common/base/natural_order.h"
#include "engine/common/base/text_list.h"
#include "engine/monitor/diagnosis/status/formatting.h"
#include "engine/monitor/diagnosis/status/unreachable_node.h"
#include "engine/node/app_protocols/app_protocol.h"
#include "engine/programs/cli/output/feed_text.h"
#include "engine/programs/cli/output/poll_text.h"
#include "engine/programs/cli/output/text_table.h"

namespace swimscope::cli {

namespace {

/// Maximum numbers of nodes and of disagreements that are listed without --all.
constexpr std::size_t kMaxNodeRows = 40;
constexpr std::size_t kMaxDisagreements = 5;
/// Maximum number of evidence lines of a finding without --all.
constexpr std::size_t kMaxPrintedEvidence = 5;
/// Width of the longest state name of a check, plus the column gap.
constexpr std::size_t kCheckStateWidth = 13;

/// Returns text such as "7 nodes: 4 alive, 2 dead, 1 disputed".
std::string countsText(const diagnosis::ClusterStatus& status) {
    const diagnosis::VerdictCounts& counts = status.counts;
    std::size_t removed = 0;
    bool mayDeadNodesRun = false;
    for (const diagnosis::MemberStatus& member : status.members) {
        if (member.wasRemoved()) {
            ++removed;
        }
        mayDeadNodesRun = mayDeadNodesRun || diagnosis::isOnlyUnreachable(member);
    }
    std::string text;
    for (const diagnosis::MemberState state : diagnosis::kMemberStates) {
        if (const std::size_t count = counts.of(state); count > 0) {
            const bool isOnlyMarked = state == diagnosis::MemberState::Dead && mayDeadNodesRun;
            text += (text.empty() ? ": " : ", ") + std::to_string(count) +
                    (isOnlyMarked ? " marked " : " ") + memberStateName(state);
            if (state == diagnosis::MemberState::Left && removed > 0) {
                text += " (" + std::to_string(std::min(removed, count)) + " after failure)";
            }
        }
    }
    return std::to_string(counts.total()) + (counts.total() == 1 ? " node" : " nodes") + text +
           "\n";
}

/// Returns "since 03:12:07", or "since before 03:12:07" if the condition may have begun earlier
/// than `since`. An old time includes the date.
/// Includes the date only if the time is more than half a day ago.
std::string formatPastTime(base::WallTime time, const WallAnchor& now) {
    const bool isOld = time < now.wall - std::chrono::hours(12);
    return base::formatTime(time, isOld ? base::TimeStyle::DateAndTime : base::TimeStyle::Second);
}

std::string formatSinceTime(base::Instant since, bool isUpperBound, const WallAnchor& now) {
    return (isUpperBound ? "since before " : "since ") + formatPastTime(now.toWallTime(since), now);
}

Color severityColor(diagnosis::Severity severity) {
    switch (severity) {
        case diagnosis::Severity::Critical:
            return Color::Red;
        case diagnosis::Severity::Warning:
            return Color::Yellow;
        default:
            return Color::Default;
    }
}

Color verdictColor(const diagnosis::NodeVerdict& verdict) {
    if (verdict.disputed) {
        return Color::Yellow;
    }
    switch (verdict.verdict) {
        case diagnosis::Verdict::Alive:
            return verdict.indirect ? Color::Yellow : Color::Green;
        case diagnosis::Verdict::Dead:
            return Color::Red;
        case diagnosis::Verdict::Left:
            return Color::Default;
        default:
            return Color::Yellow;
    }
}

bool isHung(const diagnosis::ClusterStatus& status, std::string_view node) {
    return std::ranges::any_of(status.findings, [node](const diagnosis::Finding& finding) {
        return finding.cause == diagnosis::CauseCode::Hung &&
               std::ranges::contains(finding.nodes, node);
    });
}

TableCell verdictCell(const diagnosis::ClusterStatus& status,
                      const diagnosis::MemberStatus& member) {
    if (member.wasRemoved()) {
        // A stale leave intent has the same effect on gossip, so a removal is not certain.
        return {"left (failed)", Color::Red};
    }
    const diagnosis::NodeVerdict& verdict = member.nodeVerdict();
    if (diagnosis::isOnlyUnreachable(member) && !verdict.disputed) {
        return {isHung(status, member.name()) ? "hung, marked dead" : "unreachable, marked dead",
                verdictColor(verdict)};
    }
    return {std::string(diagnosis::verdictName(verdict.verdict)) +
                (verdict.disputed ? ", disputed" : "") + (verdict.indirect ? ", unverified" : ""),
            verdictColor(verdict)};
}

/// Returns the sort key for the table. Members that need attention come first.
int sortRank(const diagnosis::NodeVerdict& verdict) {
    if (verdict.disputed) {
        return 1;
    }
    switch (verdict.verdict) {
        case diagnosis::Verdict::Dead:
            return 0;
        case diagnosis::Verdict::Suspect:
            return 2;
        case diagnosis::Verdict::Unknown:
            return 3;
        case diagnosis::Verdict::Alive:
            return verdict.indirect ? 4 : 5;
        case diagnosis::Verdict::Left:
            break;
    }
    return 6;
}

std::string agreementCell(const diagnosis::MemberStatus& member) {
    if (member.isOnlyInHistory()) {
        return "history";
    }
    if (member.reapedSince()) {
        return "unlisted";
    }
    return std::to_string(member.agreeingObserverCount()) + "/" +
           std::to_string(member.observerCount());
}

/// Leaves the SINCE cell empty if `now` is null, and the RTT cell if `pings` is null.
TableRow makeRow(const diagnosis::ClusterStatus& status, const diagnosis::MemberStatus& member,
                 const WallAnchor* now, const PingResults* pings, const std::string& tags) {
    const app_protocols::MemberRole role = agentRole(*member.role());
    const auto pod = status.podNames.find(member.name());
    return {printableName(member.name()),
            pod == status.podNames.end() || pod->second == member.name()
                ? ""
                : printableName(pod->second),
            member.address().ip.empty() ? "?" : member.address().toString(),
            verdictCell(status, member),
            printable(role.role),
            diagnosis::formatRaftRole(status.findRaftRole(member.name())).english(),
            printable(role.version),
            printable(role.datacenter),
            agreementCell(member),
            pings ? rttText(member, *pings) : "",
            now ? formatSinceTime(member.verdictSince(), member.isStartTimeEstimated(), *now) : "",
            tags};
}

/// Returns text such as "c: suspect according to a, b; alive according to d", or an empty string if
/// the member lists of all responding nodes agree about the member.
std::string disagreementText(const diagnosis::ClusterStatus& status, std::size_t member) {
    const diagnosis::ViewMatrix& views = status.matrix;
    std::map<std::string, std::vector<std::string>> sides;
    for (std::size_t i = 0; i < views.observers().size(); ++i) {
        if (views.isResponding(i)) {
            const poller::ViewRow* row = views.row(member, i);
            sides[row == nullptr ? "not listed" : wire::stateName(row->state)].push_back(
                views.observers()[i].text());
        }
    }
    // The member's count of observers excludes the nodes of other pools.
    if (status.pools.size() > 1 &&
        status.members[member].observerCount() < views.responderCount()) {
        sides.erase("not listed");
    }
    // Each observer reaps a node that has left at its own time.
    const bool isGone = status.members[member].verdict() == diagnosis::Verdict::Left &&
                        views.tally(member).liveCount() == 0;
    if (sides.size() < 2 || isGone) {
        return {};
    }
    std::string text;
    for (const auto& [state, names] : sides) {
        base::appendItem(text, "; ", state + " according to " + namesText(names));
    }
    return printableName(views.members()[member]) + ": " + text + "\n";
}

/// Returns the members in the order of the table. Without `includeHealthy`, omits each member that
/// is alive or has left, unless the member is disputed or a culprit.
std::vector<const diagnosis::MemberStatus*> selectMembers(const diagnosis::ClusterStatus& status,
                                                          bool includeHealthy) {
    std::set<std::string_view> culprits(status.pendingNodes.begin(), status.pendingNodes.end());
    for (const diagnosis::Finding& finding : status.findings) {
        if (finding.severity != diagnosis::Severity::Info) {
            culprits.insert(finding.nodes.begin(), finding.nodes.end());
        }
    }
    std::vector<const diagnosis::MemberStatus*> members;
    std::vector<const diagnosis::MemberStatus*> healthy;
    for (const diagnosis::MemberStatus& member : status.members) {
        const bool isNormal = member.verdict() == diagnosis::Verdict::Alive ||
                              member.verdict() == diagnosis::Verdict::Left;
        if (!isNormal || member.nodeVerdict().disputed || culprits.contains(member.name())) {
            members.push_back(&member);
        } else if (includeHealthy) {
            healthy.push_back(&member);
        }
    }
    const auto isListedBefore = [](const auto* a, const auto* b) {
        const int difference = sortRank(a->nodeVerdict()) - sortRank(b->nodeVerdict());
        if (difference != 0) {
            return difference < 0;
        }
        return base::compareNatural(a->name(), b->name()) < 0;
    };
    std::ranges::stable_sort(members, isListedBefore);
    std::ranges::stable_sort(healthy, isListedBefore);
    members.insert(members.end(), healthy.begin(), healthy.end());
    return members;
}

std::string severityText(diagnosis::Severity severity, bool isActive, const TextStyle& style) {
    if (!isActive) {
        return style.colored("resolved", Color::Green);
    }
    return style.colored(diagnosis::severityName(severity), severityColor(severity));
}

/// Starts with the severity of an active finding, and otherwise with the state.
std::string findingStateText(const diagnosis::Finding& finding, const WallAnchor& now,
                             const TextStyle& style) {
    std::string text = severityText(finding.severity, !finding.until, style);
    const auto format = [&now](base::WallTime time) { return formatPastTime(time, now); };
    const std::string code = std::string(" (code ") + finding.code() + ")";
    if (finding.until && finding.isNoLongerChecked()) {
        return "no longer checked" + code + ", last observed at " +
               format(now.toWallTime(*finding.until));
    }
    text += code;
    if (finding.until) {
        const bool isExact = finding.isStartObserved() && finding.isEndObserved();
        text += (isExact ? " after " : " after at least ") +
                base::formatDuration(*finding.until - finding.since).english() + ", ended " +
                diagnosis::formatEnd(now.toWallTime(*finding.until), finding.endMargin, format)
                    .english();
    } else if (!diagnosis::findEarliestStart(now.toWallTime(finding.since), finding.startMargin)) {
        text += ", first observed at " + format(now.toWallTime(finding.since));
    } else {
        text += ", began " +
                diagnosis::formatStart(now.toWallTime(finding.since), finding.startMargin, format)
                    .english();
    }
    return text;
}

/// Formats the findings other than the lead.
std::string otherFindingsText(const diagnosis::Incident& incident, const WallAnchor& now,
                              const FindingStyle& style) {
    std::size_t omitted = 0;
    std::string text;
    for (const diagnosis::Finding* finding : incident.findings) {
        if (finding == incident.lead) {
            continue;
        }
        if (style.showAll) {
            text +=
                findingTitleText(*finding, now, style.text) + findingDetailsText(*finding, style);
        } else if (finding->isAlarm() && isOutage(incident.lead->cause)) {
            text += "    " + findingTitleText(*finding, now, style.text);
        } else {
            ++omitted;
        }
    }
    if (omitted > 0) {
        text += omissionText(omitted, "more finding", style.allOption);
    }
    return text;
}

/// Omits the heading if the line above is a headline that contains it.
std::string incidentText(const diagnosis::Incident& incident, bool isInHeadline,
                         const WallAnchor& now, const FindingStyle& style) {
    diagnosis::Finding lead = *incident.lead;
    const bool isHeadingTitle = incident.heading == lead.text;
    std::string text;
    if (!isInHeadline && !isHeadingTitle) {
        text = incidentHeadingText(incident, style.text);
    }
    if (!style.showAll) {
        lead.advice = incident.advice;
    }
    if (isInHeadline && isHeadingTitle) {
        text += "    " + findingStateText(lead, now, style.text) + "\n";
    } else {
        text += findingTitleText(lead, now, style.text);
    }
    return text + findingDetailsText(lead, style) + otherFindingsText(incident, now, style);
}

}  // namespace

std::size_t countLines(std::string_view text) {
    return static_cast<std::size_t>(std::ranges::count(text, '\n'));
}

std::string omissionText(std::size_t count, const std::string& noun, const char* option) {
    return std::to_string(count) + " " + noun + (count == 1 ? "" : "s") + " not shown (use " +
           option + ")\n";
}

std::string limitLines(const std::string& text, std::size_t limit) {
    const std::size_t count = countLines(text);
    if (count <= limit) {
        return text;
    }
    std::size_t end = 0;
    for (std::size_t i = 0; i < limit; ++i) {
        end = text.find('\n', end) + 1;
    }
    return text.substr(0, end) + omissionText(count - limit, "similar line");
}

std::string headlineText(const diagnosis::Headline& headline, const TextStyle& style) {
    Color color = headline.isHealthy() ? Color::Green : Color::Default;
    std::string text = printable(headline.text.english());
    if (headline.isAlarm()) {
        color = headline.health == diagnosis::Health::Critical ? Color::Red : Color::Yellow;
        text = diagnosis::formatHealth(headline.health).english() + ": " + text;
    }
    return text.empty() ? "" : style.colored(text, color) + "\n";
}

std::string rttText(const diagnosis::MemberStatus& member, const PingResults& pings) {
    const auto found = pings.find(member.name());
    if (found == pings.end() || member.verdict() == diagnosis::Verdict::Dead ||
        member.verdict() == diagnosis::Verdict::Left) {
        return "-";
    }
    if (!found->second.rtt) {
        return "no ack";
    }
    const std::string rtt =
        base::formatDuration(*found->second.rtt, base::DurationStyle::Milliseconds).english();
    return found->second.viaTcp ? rtt + " (TCP)" : rtt;
}

std::string membersText(const diagnosis::ClusterStatus& status, const WallAnchor& now,
                        const PingResults* pings, const TextStyle& style, bool showAll) {
    auto members = selectMembers(status, showAll || status.members.size() <= kMaxNodeRows);
    const bool isTruncated = !showAll && members.size() > kMaxNodeRows;
    if (isTruncated) {
        members.resize(kMaxNodeRows);
    }
    // The SINCE column shows when each member entered its state. Omit it if that time is
    // unknown for all members, as is the case after a single poll.
    const bool anyOnsetKnown = std::any_of(members.begin(), members.end(), [](const auto* member) {
        return !member->isStartTimeEstimated();
    });
    std::vector<TableRow> rows{{"NODE", "POD", "ADDRESS", "VERDICT", "TYPE", "RAFT", "VERSION",
                                "DC", "AGREE", "RTT", "SINCE", "TAGS"}};
    std::vector<NodeMetadata> metadata;
    for (const diagnosis::MemberStatus* member : members) {
        metadata.push_back(
            {member->identity()->meta(), member->productTags(), member->role()->isAgent});
    }
    const std::vector<std::string> tags = metadataTexts(metadata, style);
    for (std::size_t i = 0; i < members.size(); ++i) {
        rows.push_back(
            makeRow(status, *members[i], anyOnsetKnown ? &now : nullptr, pings, tags[i]));
    }
    std::string text = countsText(status);
    if (!members.empty()) {
        text += formatTable(
            rows, style, {"TAGS", "SINCE", "VERSION", "DC", "POD", "RTT", "TYPE", "RAFT", "AGREE"});
    }
    if (const std::size_t omitted = status.members.size() - members.size(); omitted > 0) {
        text += omissionText(omitted, isTruncated ? "more node" : "unaffected node");
    }
    // The groups of a partition already state the disagreement, which is the same for every node.
    if (!showAll && std::ranges::count(status.findings, diagnosis::CauseCode::Partition,
                                       &diagnosis::Finding::cause) > 0) {
        return text;
    }
    std::string disagreements;
    for (std::size_t i = 0; i < status.members.size(); ++i) {
        disagreements += disagreementText(status, i);
    }
    return text + (disagreements.empty() ? "" : "\n") +
           limitLines(disagreements, showAll ? kNoLineLimit : kMaxDisagreements);
}

std::string poolsText(std::span<const diagnosis::PoolSummary> pools) {
    std::string text;
    for (const diagnosis::PoolSummary& pool : pools) {
        text += printable(diagnosis::formatPool(pool).english()) + "\n";
        for (const diagnosis::RaftSummary& raft : pool.raft) {
            text += printable(diagnosis::formatRaft(raft).english()) + "\n";
        }
    }
    return text;
}

std::string checksText(std::span<const diagnosis::Check> checks, const TextStyle& style) {
    std::string text;
    for (const diagnosis::Check& check : checks) {
        const std::string state = diagnosis::checkStateName(check.state);
        const bool isChecked = check.state == diagnosis::Check::State::Checked;
        text += style.colored(state, isChecked ? Color::Green : Color::Default) +
                std::string(kCheckStateWidth - state.size(), ' ') +
                printable(check.text.english()) + "\n";
    }
    return text;
}

std::string candidatesText(std::span<const diagnosis::Candidate> candidates,
                           const TextStyle& style) {
    std::string text;
    if (!style.isVerbose) {
        for (const diagnosis::Candidate& candidate : candidates) {
            base::appendItem(text, "; ", diagnosis::nameCandidate(candidate.cause).english());
        }
        return text.empty() ? text : "    Possible causes: " + printable(text) + "\n";
    }
    for (const std::string& line : base::english(diagnosis::formatCandidates(candidates))) {
        text += "    Possible cause: " + printable(line) + "\n";
    }
    return text;
}

std::string findingTitleText(const diagnosis::Finding& finding, const WallAnchor& now,
                             const TextStyle& style) {
    return findingStateText(finding, now, style) + ": " + printable(finding.text.english()) + "\n";
}

std::string findingDetailsText(const diagnosis::Finding& finding, const FindingStyle& style) {
    const std::size_t count = finding.evidence.size();
    const std::size_t shown = style.showAll ? count : std::min(count, kMaxPrintedEvidence);
    std::string text;
    for (const base::Phrase& line : std::span(finding.evidence).first(shown)) {
        text += "    " + printable(line.english()) + "\n";
    }
    if (shown < count) {
        text += "    " + omissionText(count - shown, "evidence line", style.allOption);
    }
    if (finding.until) {
        return text;
    }
    text += candidatesText(finding.candidates, style.text);
    if (!finding.advice.empty()) {
        text += "    -> " + printable(finding.advice.english()) + "\n";
    }
    return text;
}

std::string incidentHeadingText(const diagnosis::Incident& incident, const TextStyle& style) {
    if (!incident.isActive() &&
        std::ranges::any_of(incident.findings, &diagnosis::Finding::isNoLongerChecked)) {
        return "incident " + printable(incident.id) +
               " no longer checked: " + printable(incident.heading.english()) + "\n";
    }
    return severityText(incident.severity, incident.isActive(), style) + " incident " +
           printable(incident.id) + ": " + printable(incident.heading.english()) + "\n";
}

std::string incidentsText(const diagnosis::Headline& headline,
                          std::vector<diagnosis::Incident> incidents, const WallAnchor& now,
                          const FindingStyle& style, std::size_t maxLines) {
    const auto named = std::ranges::find(incidents, headline.incident, &diagnosis::Incident::id);
    const bool hasNamed = !headline.incident.empty() && named != incidents.end();
    if (hasNamed) {
        std::rotate(incidents.begin(), named, named + 1);
    }
    // A third of the lines is reserved for the headings of the incidents that do not fit.
    const std::size_t listed = std::min(incidents.size(), maxLines / 3);
    std::string text = headlineText(headline, style.text);
    std::size_t next = 0;
    for (; next < listed; ++next) {
        const bool isInHeadline = hasNamed && next == 0;
        const std::string block = incidentText(incidents[next], isInHeadline, now, style);
        if (countLines(text) + countLines(block) + listed - next > maxLines) {
            break;
        }
        base::appendItem(text, isInHeadline ? "" : "\n", block);
    }
    if (next < incidents.size()) {
        text += "\n";
        for (std::size_t i = next; i < listed; ++i) {
            text += incidentHeadingText(incidents[i], style.text);
        }
        text += "Findings of " + omissionText(incidents.size() - next, "incident");
    }
    return text;
}

}  // namespace swimscope::cli
