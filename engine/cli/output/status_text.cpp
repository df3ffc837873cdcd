#include "engine/cli/output/status_text.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <vector>

#include "engine/app_protocols/app_protocol.h"
#include "engine/base/format.h"
#include "engine/base/natural_order.h"
#include "engine/base/text_list.h"
#include "engine/cli/output/event_text.h"
#include "engine/cli/output/poll_text.h"
#include "engine/cli/output/text_table.h"
#include "engine/diagnosis/formatting.h"

namespace swimscope::cli {

namespace {

/// Maximum numbers of nodes and of disagreements that are listed without --all.
constexpr std::size_t kMaxNodeRows = 40;
constexpr std::size_t kMaxDisagreements = 5;
/// Width of the longest state name of a check, plus the column gap.
constexpr std::size_t kCheckStateWidth = 13;

/// Returns text such as "7 nodes: 4 alive, 2 dead, 1 disputed".
std::string countsText(const diagnosis::ClusterStatus& status) {
    const diagnosis::VerdictCounts& counts = status.counts;
    std::size_t removed = 0;
    for (const diagnosis::MemberStatus& member : status.members) {
        if (member.wasRemoved()) {
            ++removed;
        }
    }
    std::string text;
    for (const diagnosis::MemberState state : diagnosis::kMemberStates) {
        if (const std::size_t count = counts.of(state); count > 0) {
            text +=
                (text.empty() ? ": " : ", ") + std::to_string(count) + " " + memberStateName(state);
            if (state == diagnosis::MemberState::Left && removed > 0) {
                text += " (" + std::to_string(std::min(removed, count)) + " removed)";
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

TableCell verdictCell(const diagnosis::MemberStatus& member) {
    if (member.wasRemoved()) {
        return {"removed", Color::Red};
    }
    const diagnosis::NodeVerdict& verdict = member.nodeVerdict();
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
            verdictCell(member),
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
                views.observers()[i]);
        }
    }
    // The member's count of observers excludes the nodes of other pools.
    if (status.pools.size() > 1 &&
        status.members[member].observerCount() < views.responderCount()) {
        sides.erase("not listed");
    }
    if (sides.size() < 2) {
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

std::string omissionText(std::size_t count, const std::string& noun) {
    return std::to_string(count) + " " + noun + (count == 1 ? "" : "s") +
           " not shown (use --all)\n";
}

/// Starts with the severity of an active finding, and otherwise with the state.
std::string findingStateText(const diagnosis::Finding& finding, const WallAnchor& now,
                             const TextStyle& style) {
    std::string text =
        style.colored(diagnosis::severityName(finding.severity), severityColor(finding.severity));
    if (finding.state != diagnosis::FindingState::Active) {
        text = style.colored(diagnosis::findingStateName(finding.state),
                             finding.until ? Color::Green : Color::Default);
    }
    const auto format = [&now](base::WallTime time) { return formatPastTime(time, now); };
    text += std::string(" ") + finding.code();
    if (finding.until) {
        const bool isExact = finding.isStartObserved() && finding.isEndObserved();
        text += (isExact ? " after " : " after at least ") +
                base::formatDuration(*finding.until - finding.since).english() + ", ended " +
                diagnosis::formatEnd(now.toWallTime(*finding.until), finding.endMargin, format)
                    .english();
    } else {
        text += ", began " +
                diagnosis::formatStart(now.toWallTime(finding.since), finding.startMargin, format)
                    .english();
    }
    if (finding.occurrences > 1) {
        text += " (" + diagnosis::formatEpisodes(finding).english() + ")";
    }
    return text;
}

std::string findingTitleText(const diagnosis::Finding& finding, const WallAnchor& now,
                             const TextStyle& style) {
    return findingStateText(finding, now, style) + ": " + printable(finding.text.english()) + "\n";
}

std::string findingDetailsText(const diagnosis::Finding& finding, const TextStyle& style) {
    if (finding.state == diagnosis::FindingState::Recovering && !finding.stages.empty()) {
        return "    " + printable(finding.stages.back().text.english()) + "\n";
    }
    std::string text;
    for (const std::string& line : base::english(finding.evidence)) {
        text += "    " + printable(line) + "\n";
    }
    return text + candidatesText(finding.candidates, style);
}

/// Omits the title of `untitled`, which is null or an element of `findings`.
std::string listFindingsText(std::span<const diagnosis::Finding> findings, const WallAnchor& now,
                             const TextStyle& style, std::size_t maxLines,
                             const diagnosis::Finding* untitled) {
    // Titles and advice take at most half of the lines, and two lines report the omissions.
    const std::size_t shown = std::min(findings.size(), maxLines / 4);
    std::size_t usedLines = 2 * shown + 2;
    std::size_t omittedLines = 0;
    std::string text;
    for (const diagnosis::Finding& finding : findings.first(shown)) {
        if (&finding == untitled) {
            text += "    " + findingStateText(finding, now, style) + "\n";
        } else {
            text += findingTitleText(finding, now, style);
        }
        const std::string details = findingDetailsText(finding, style);
        usedLines += countLines(details);
        if (usedLines <= maxLines) {
            text += details;
        } else {
            omittedLines += countLines(details);
        }
        if (!finding.advice.empty()) {
            text += "    -> " + printable(finding.advice.english()) + "\n";
        }
    }
    if (shown < findings.size()) {
        text += omissionText(findings.size() - shown, "more finding");
    }
    if (omittedLines > 0) {
        text += omissionText(omittedLines, "evidence line");
    }
    return text;
}

}  // namespace

std::size_t countLines(std::string_view text) {
    return static_cast<std::size_t>(std::ranges::count(text, '\n'));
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
    return base::formatDuration(*found->second.rtt, base::DurationStyle::Milliseconds).english();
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
    std::string disagreements;
    for (std::size_t i = 0; i < status.members.size(); ++i) {
        disagreements += disagreementText(status, i);
    }
    return text + (disagreements.empty() ? "" : "\n") +
           limitLines(disagreements, showAll ? kNoLineLimit : kMaxDisagreements);
}

std::string changeText(const diagnosis::Change& change, const WallAnchor& now,
                       const TextStyle& style) {
    std::string text;
    if (change.newcomers.empty()) {
        text = printable(change.text.english());
    } else {
        text = std::to_string(change.newcomers.size()) + " nodes joined";
    }
    return base::formatTime(now.wall, base::TimeStyle::Millisecond) + " " +
           style.colored(text, severityColor(change.severity)) + "\n";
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
            base::appendItem(text, "; ", diagnosis::nameCandidate(candidate).english());
        }
        return text.empty() ? text : "    Possible causes: " + printable(text) + "\n";
    }
    for (const std::string& line : base::english(diagnosis::formatCandidates(candidates))) {
        text += "    Possible cause: " + printable(line) + "\n";
    }
    return text;
}

std::string findingsText(std::span<const diagnosis::Finding> findings, const WallAnchor& now,
                         const TextStyle& style, std::size_t maxLines) {
    return listFindingsText(findings, now, style, maxLines, /*untitled=*/nullptr);
}

std::string headlineAndFindingsText(const diagnosis::Headline& headline,
                                    std::vector<diagnosis::Finding> findings, const WallAnchor& now,
                                    const TextStyle& style, std::size_t maxLines) {
    std::string text = headlineText(headline, style);
    const auto named = std::ranges::find_if(findings, [&text](const diagnosis::Finding& finding) {
        return text.find(printable(finding.text.english())) != std::string::npos;
    });
    if (named != findings.end()) {
        std::rotate(findings.begin(), named, std::next(named));
        return text + listFindingsText(findings, now, style, maxLines, &findings.front());
    }
    if (!findings.empty()) {
        base::appendItem(text, "\n", findingsText(findings, now, style, maxLines));
    }
    return text;
}

std::string findingEventText(const diagnosis::FindingEvent& event, const WallAnchor& now,
                             const TextStyle& style) {
    using Kind = diagnosis::FindingEvent::Kind;
    if (event.kind == Kind::Changed && !event.isNotable) {
        return {};
    }
    const diagnosis::Finding& finding = *event.finding;
    // The evidence and the advice of a relapse were printed at the first occurrence.
    const bool isRelapse = event.kind == Kind::Began && finding.occurrences > 1;
    return base::formatTime(now.wall, base::TimeStyle::Millisecond) + " " +
           (isRelapse || event.kind == Kind::Ended ? findingTitleText(finding, now, style)
                                                   : findingsText({&finding, 1}, now, style));
}

}  // namespace swimscope::cli
