#include "engine/headless/status_text.h"

#include <algorithm>
#include <map>
#include <vector>

#include "engine/dialect/dialect.h"
#include "engine/headless/report_text.h"
#include "engine/headless/text_table.h"
#include "engine/headless/watch_text.h"

namespace swimscope::headless {

namespace {

/// Members whom not everybody sees alike that are spelled out; the rest is counted.
constexpr std::size_t kMaxListed = 50;

/// "7 members: 4 alive, 2 dead, 1 disputed"
std::string countsText(const diagnosis::VerdictCounts& counts) {
    std::string text;
    for (const auto& [count, name] :
         {std::pair(counts.alive, "alive"), std::pair(counts.suspect, "suspect"),
          std::pair(counts.dead, "dead"), std::pair(counts.left, "left"),
          std::pair(counts.disputed, "disputed"), std::pair(counts.unknown, "unknown")}) {
        if (count > 0) {
            text += (text.empty() ? ": " : ", ") + std::to_string(count) + " " + name;
        }
    }
    return std::to_string(counts.all()) + (counts.all() == 1 ? " member" : " members") + text +
           "\n";
}

std::string verdictText(const diagnosis::Judgement& judgement) {
    return std::string(diagnosis::verdictName(judgement.verdict)) +
           (judgement.disputed ? ", disputed" : "") + (judgement.unread ? ", unread" : "");
}

/// Where a member stands in the table: what needs a look comes first.
int rankOf(const diagnosis::Judgement& judgement) {
    if (judgement.disputed) {
        return 1;
    }
    switch (judgement.verdict) {
        case diagnosis::Verdict::Dead:
            return 0;
        case diagnosis::Verdict::Suspect:
            return 2;
        case diagnosis::Verdict::Unknown:
            return 3;
        case diagnosis::Verdict::Alive:
            return judgement.unread ? 4 : 5;
        case diagnosis::Verdict::Left:
            break;
    }
    return 6;
}

std::vector<std::string> rowOf(const diagnosis::MemberStatus& member, const WallAnchor* now) {
    return {printableName(member.name()),
            member.address().ip.empty() ? "?" : member.address().toString(),
            verdictText(member.judgement()),
            std::to_string(member.agree()) + "/" + std::to_string(member.of()),
            now ? sinceText(member.since(), member.sinceBefore(), *now) : "",
            member.recorded() ? metadataText(member.identity()->meta(), member.ring()) : ""};
}

/// "c: suspect for a, b; alive for d"; nothing when all that are present say the same.
std::string opinionsText(const diagnosis::OpinionTable& opinions, std::size_t member) {
    std::map<std::string, std::vector<std::string>> sides;
    for (std::size_t i = 0; i < opinions.observers().size(); ++i) {
        if (opinions.isPresent(i)) {
            const watch::Row* row = opinions.row(member, i);
            sides[row == nullptr ? "not listed" : watch::beliefName(row->belief)].push_back(
                opinions.observers()[i]);
        }
    }
    if (sides.size() < 2) {
        return {};
    }
    std::string text;
    for (const auto& [opinion, names] : sides) {
        text += (text.empty() ? "" : "; ") + opinion + " for " + namesText(names);
    }
    return printableName(opinions.members()[member]) + ": " + text + "\n";
}

}  // namespace

std::string sinceText(base::Instant since, bool sinceBefore, const WallAnchor& now) {
    return (sinceBefore ? "since before " : "since ") + timeOfDay(now.at(since)).substr(0, 8);
}

std::string membersText(const diagnosis::ClusterStatus& status, const WallAnchor& now) {
    std::vector<const diagnosis::MemberStatus*> members;
    std::string opinions;
    std::size_t more = 0;
    for (std::size_t i = 0; i < status.members.size(); ++i) {
        members.push_back(&status.members[i]);
        const std::string said = opinionsText(status.opinions, i);
        if (!said.empty() && more++ < kMaxListed) {
            opinions += said;
        }
    }
    if (more > kMaxListed) {
        opinions +=
            "and " + std::to_string(more - kMaxListed) + " more that are seen differently\n";
    }
    std::stable_sort(members.begin(), members.end(), [](const auto* a, const auto* b) {
        return rankOf(a->judgement()) < rankOf(b->judgement());
    });
    // At the first look everything was so before.
    const bool anySeen = std::any_of(members.begin(), members.end(),
                                     [](const auto* member) { return !member->sinceBefore(); });
    std::vector<std::vector<std::string>> rows{
        {"NODE", "ADDRESS", "VERDICT", "AGREE", "SINCE", "TAGS"}};
    for (const diagnosis::MemberStatus* member : members) {
        rows.push_back(rowOf(*member, anySeen ? &now : nullptr));
    }
    return countsText(status.counts) + alignColumns(rows) + (opinions.empty() ? "" : "\n") +
           opinions;
}

std::string findingsText(std::span<const diagnosis::Finding> findings, const WallAnchor& now) {
    std::string text;
    for (const diagnosis::Finding& finding : findings) {
        text += std::string(diagnosis::severityName(finding.severity)) + " " +
                diagnosis::causeName(finding.cause) + " " +
                sinceText(finding.since, finding.sinceBefore, now) + ": " +
                printable(finding.text.english()) + "\n";
        for (const std::string& line : base::english(finding.evidence)) {
            text += "    " + printable(line) + "\n";
        }
        text +=
            finding.advice.empty() ? "" : "    -> " + printable(finding.advice.english()) + "\n";
    }
    return text;
}

}  // namespace swimscope::headless
