#include "engine/cli/output/status_text.h"

#include <algorithm>
#include <map>
#include <vector>

#include "engine/apps/app_protocol.h"
#include "engine/cli/output/event_text.h"
#include "engine/cli/output/poll_text.h"
#include "engine/cli/output/text_table.h"
#include "engine/diagnosis/formatting.h"

namespace swimscope::cli {

namespace {

/// Maximum number of disagreements listed. The rest are only counted.
constexpr std::size_t kMaxListed = 50;
/// Width of the longest state name of a check, plus the column gap.
constexpr std::size_t kCheckStateWidth = 13;

/// Returns text such as "7 nodes: 4 alive, 2 dead, 1 disputed".
std::string countsText(const diagnosis::VerdictCounts& counts, const char* deadName) {
    std::string text;
    for (const auto& [count, name] :
         {std::pair(counts.alive, "alive"), std::pair(counts.suspect, "suspect"),
          std::pair(counts.dead, deadName), std::pair(counts.left, "left"),
          std::pair(counts.disputed, "disputed"), std::pair(counts.unknown, "unknown")}) {
        if (count > 0) {
            text += (text.empty() ? ": " : ", ") + std::to_string(count) + " " + name;
        }
    }
    return std::to_string(counts.total()) + (counts.total() == 1 ? " node" : " nodes") + text +
           "\n";
}

/// Returns "since 03:12:07", or "since before 03:12:07" if the condition may have begun earlier
/// than `since`.
std::string formatSinceTime(base::Instant since, bool isUpperBound, const WallAnchor& now) {
    return (isUpperBound ? "since before " : "since ") +
           timeOfDay(now.toWallTime(since)).substr(0, 8);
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

TableCell verdictCell(const diagnosis::NodeVerdict& verdict, const char* deadName) {
    const bool isDead = verdict.verdict == diagnosis::Verdict::Dead;
    return {std::string(isDead ? deadName : diagnosis::verdictName(verdict.verdict)) +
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

std::string rttText(const diagnosis::MemberStatus& member, const PingResults& pings) {
    const auto found = pings.find(member.name());
    if (found == pings.end() || member.verdict() == diagnosis::Verdict::Dead ||
        member.verdict() == diagnosis::Verdict::Left) {
        return "-";
    }
    return found->second ? formatRtt(*found->second) : "no ack";
}

/// Leaves the SINCE cell empty if `now` is null, and the RTT cell if `pings` is null.
TableRow makeRow(const diagnosis::MemberStatus& member, const WallAnchor* now,
                 const PingResults* pings, const char* deadName) {
    const apps::MemberRole role = agentRole(*member.role());
    return {printableName(member.name()),
            member.address().ip.empty() ? "?" : member.address().toString(),
            verdictCell(member.nodeVerdict(), deadName),
            printable(role.role),
            printable(role.version),
            printable(role.datacenter),
            std::to_string(member.agreeingObserverCount()) + "/" +
                std::to_string(member.observerCount()),
            pings ? rttText(member, *pings) : "",
            now ? formatSinceTime(member.verdictSince(), member.isStartTimeEstimated(), *now) : "",
            metadataText(member.identity()->meta(), member.ringTags())};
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
        text += (text.empty() ? "" : "; ") + state + " according to " + namesText(names);
    }
    return printableName(views.members()[member]) + ": " + text + "\n";
}

}  // namespace

std::string headlineText(const diagnosis::Headline& headline, const TextStyle& style) {
    const Color color = headline.healthy ? Color::Green : severityColor(headline.severity);
    return headline.text.empty() ? ""
                                 : style.colored(printable(headline.text.english()), color) + "\n";
}

std::string membersText(const diagnosis::ClusterStatus& status, const WallAnchor& now,
                        const PingResults* pings, const TextStyle& style) {
    std::vector<const diagnosis::MemberStatus*> members;
    std::string disagreements;
    std::size_t more = 0;
    for (std::size_t i = 0; i < status.members.size(); ++i) {
        members.push_back(&status.members[i]);
        const std::string line = disagreementText(status, i);
        if (!line.empty() && more++ < kMaxListed) {
            disagreements += line;
        }
    }
    if (more > kMaxListed) {
        disagreements +=
            "and " + std::to_string(more - kMaxListed) + " more nodes with inconsistent states\n";
    }
    std::stable_sort(members.begin(), members.end(), [](const auto* a, const auto* b) {
        return sortRank(a->nodeVerdict()) < sortRank(b->nodeVerdict());
    });
    // The SINCE column shows when each member entered its state. Omit it if that time is
    // unknown for all members, as is the case after a single poll.
    const bool anyOnsetKnown = std::any_of(members.begin(), members.end(), [](const auto* member) {
        return !member->isStartTimeEstimated();
    });
    const char* const deadName = status.callsDeadNodesFailed() ? "failed" : "dead";
    std::vector<TableRow> rows{
        {"NODE", "ADDRESS", "VERDICT", "TYPE", "VERSION", "DC", "AGREE", "RTT", "SINCE", "TAGS"}};
    for (const diagnosis::MemberStatus* member : members) {
        rows.push_back(makeRow(*member, anyOnsetKnown ? &now : nullptr, pings, deadName));
    }
    return countsText(status.counts, deadName) +
           formatTable(rows, style, {"TAGS", "SINCE", "VERSION", "DC", "RTT", "TYPE", "AGREE"}) +
           (disagreements.empty() ? "" : "\n") + disagreements;
}

std::string changeText(const diagnosis::Change& change, const WallAnchor& now,
                       const TextStyle& style) {
    using Kind = diagnosis::Change::Kind;
    if (change.kind == Kind::FindingBegan || change.kind == Kind::FindingEnded ||
        change.kind == Kind::FindingSuperseded) {
        return {};
    }
    const std::string text = change.newcomers.empty()
                                 ? printable(change.text.english())
                                 : std::to_string(change.newcomers.size()) + " nodes joined";
    return timeOfDay(now.wall) + " " + style.colored(text, severityColor(change.severity)) + "\n";
}

std::string poolsText(std::span<const diagnosis::PoolSummary> pools) {
    std::string text;
    for (const diagnosis::PoolSummary& pool : pools) {
        text += printable(diagnosis::formatPool(pool).english()) + "\n";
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

std::string candidatesText(std::span<const diagnosis::Candidate> candidates) {
    std::string text;
    for (const std::string& line : base::english(diagnosis::formatCandidates(candidates))) {
        text += "    Possible cause: " + printable(line) + "\n";
    }
    return text;
}

std::string findingsText(std::span<const diagnosis::Finding> findings, const WallAnchor& now,
                         const TextStyle& style) {
    std::string text;
    for (const diagnosis::Finding& finding : findings) {
        text +=
            style.colored(diagnosis::severityName(finding.severity),
                          severityColor(finding.severity)) +
            " " + diagnosis::causeName(finding.cause) + " " +
            formatSinceTime(finding.since, finding.isStartTimeEstimated, now) +
            (finding.occurrences > 1 ? " (" + std::to_string(finding.occurrences) + " occurrences)"
                                     : "") +
            ": " + printable(finding.text.english()) + "\n";
        for (const std::string& line : base::english(finding.evidence)) {
            text += "    " + printable(line) + "\n";
        }
        text += candidatesText(finding.candidates);
        text +=
            finding.advice.empty() ? "" : "    -> " + printable(finding.advice.english()) + "\n";
    }
    return text;
}

}  // namespace swimscope::cli
