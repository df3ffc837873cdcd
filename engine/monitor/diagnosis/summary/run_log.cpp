#include "engine/monitor/diagnosis/summary/run_log.h"

#include <algorithm>
#include <set>
#include <vector>

#include "engine/monitor/diagnosis/limits.h"
#include "engine/monitor/diagnosis/rules/finding_builder.h"
#include "engine/monitor/diagnosis/rules/registry.h"
#include "engine/monitor/diagnosis/status/formatting.h"

namespace swimscope::diagnosis {

namespace {

/// An incarnation is unusual if it exceeds the median by both this factor and this difference. Up
/// to three restarts or tag updates stay below that.
constexpr std::uint64_t kUnusualIncarnationFactor = 4;
constexpr std::uint64_t kUnusualIncarnationExcess = 4;
/// A run has one such finding, and no history stores it.
constexpr const char* kUnexplainedFindingId = "00000000";

/// Returns the lower median of the live nodes, or 0 if there are none.
std::uint64_t findMedianIncarnation(const ClusterStatus& status) {
    std::vector<std::uint32_t> incarnations;
    for (const MemberStatus& member : status.members) {
        if (member.verdict() == Verdict::Alive && !member.isVisitor()) {
            incarnations.push_back(member.incarnation());
        }
    }
    std::ranges::sort(incarnations);
    return incarnations.empty() ? 0 : incarnations[(incarnations.size() - 1) / 2];
}

bool mayAffectAnyNode(const Finding& finding) {
    const Rule& rule = findRule(finding.cause);
    const bool isWidespread = finding.nodes.size() > kMaxSeparateSymptoms;
    const bool spreadsSuspicions = rule.explains.has(Fact::RepeatedRefutes);
    return spreadsSuspicions || rule.kind == RuleKind::Access || isWidespread;
}

}  // namespace

void RunLog::record(Kind kind, std::string_view node, const Phrase& text) {
    if (m_entries.size() < kMaxTracked) {
        m_entries.try_emplace({kind, std::string(node)}, text);
    }
}

void RunLog::add(const ClusterStatus& status) {
    m_start = m_start.value_or(status.at);
    for (std::size_t row = 0; row < status.members.size(); ++row) {
        addMember(status.members[row], status.matrix.tally(row));
    }
}

void RunLog::addMember(const MemberStatus& member, const Tally& tally) {
    const std::string_view name = member.name();
    if (member.verdict() == Verdict::Left) {
        return;
    }
    if (tally.dead > 0 || member.serfStatus() == SerfStatus::Failed) {
        record(Kind::Failure, name, phrase("{0} was listed as dead or failed", name));
    } else if (tally.suspect > 0 || !member.suspectedBy().empty()) {
        record(Kind::Suspicion, name, phrase("{0} was suspected", name));
    }
    const MemberHistory& history = *member.history();
    if (!history.absences.empty() && history.absences.back().until >= m_start) {
        record(Kind::Silence, name, phrase("{0} was unavailable and has returned", name));
    }
    if (!history.refutations.empty() && history.refutations.back() >= m_start) {
        record(Kind::Refutation, name,
               phrase("{0} increased its incarnation, probably to refute a suspicion", name));
    }
}

void RunLog::add(const Change& change) {
    using enum Change::Kind;
    switch (change.kind) {
        case ConnectionLost:
            record(Kind::Silence, {}, phrase("No node responded during a part of the run"));
            break;
        case Restarted:
        case Moved:
        case LeaderChanged:
            record(Kind::Restart, change.node, change.text);
            break;
        case Joined:
            record(Kind::Join, change.node,
                   change.newcomers.empty()
                       ? change.text
                       : counted(change.newcomers.size(), "{0} node joined", "{0} nodes joined"));
            break;
        default:
            // The statuses show the other changes of state.
            break;
    }
}

void RunLog::add(const FindingEvent& event) {
    const Finding& finding = *event.finding;
    if (event.kind == FindingEvent::Kind::Ended && finding.severity != Severity::Info) {
        // A single run does not repeat every probe, so the end of a finding proves no recovery.
        record(Kind::ResolvedFinding, finding.nodes.empty() ? "" : finding.nodes.front(),
               phrase("Observed earlier in the run: {0}", finding.text));
    }
}

RunLog::Entries RunLog::listUnexplained(const ClusterStatus& last) const {
    std::set<std::string_view> culprits;
    for (const Finding& finding : last.findings) {
        if (finding.severity == Severity::Info) {
            continue;
        }
        if (mayAffectAnyNode(finding)) {
            return {};
        }
        culprits.insert(finding.nodes.begin(), finding.nodes.end());
    }
    Entries entries = m_entries;
    const std::uint64_t median = findMedianIncarnation(last);
    const std::uint64_t unusual =
        std::max(median * kUnusualIncarnationFactor, median + kUnusualIncarnationExcess);
    // An incarnation stays high after a repair, so it only supports an observation of this run.
    std::set<std::string_view> observed;
    for (const auto& [key, text] : m_entries) {
        observed.insert(key.second);
    }
    for (const MemberStatus& member : last.members) {
        const std::string name(member.name());
        if (member.verdict() == Verdict::Alive && member.incarnation() >= unusual &&
            observed.contains(name)) {
            entries[{Kind::HighIncarnation, name}] = phrase(
                "{0} has incarnation {1}, and the median is {2}: the node refuted suspicions, "
                "restarted or changed its tags at an unknown time",
                name, member.incarnation(), median);
        }
    }
    std::erase_if(entries, [&](const auto& entry) {
        const std::string& node = entry.first.second;
        const MemberStatus* member = last.find(node);
        if (!member) {
            return !node.empty();
        }
        // The headline counts the replaced nodes, and a leave can appear as a failure at first.
        const bool hasDeparted =
            member->verdict() == Verdict::Left || last.successors.contains(node);
        return culprits.contains(node) || member->isVisitor() || hasDeparted;
    });
    return entries;
}

std::optional<Finding> RunLog::findUnexplained(const ClusterStatus& last) const {
    const Entries entries = listUnexplained(last);
    if (entries.empty()) {
        return std::nullopt;
    }
    FindingBuilder builder(CauseCode::Unexplained, findRule(CauseCode::Unexplained).severity, {});
    for (const auto& [key, text] : entries) {
        builder.evidence(text);
        if (!key.second.empty()) {
            builder.culprit(key.second);
        }
    }
    builder.since(last.at).markStartUnobserved().advice(
        phrase("Run the same command for longer. A fault that recurs then "
               "becomes a warning."));
    Finding finding = builder.build().finding;
    finding.id = kUnexplainedFindingId;
    if (finding.nodes.empty()) {
        finding.text = phrase("Unexplained observations");
    } else {
        finding.text = phrase("Unexplained observations: {0}", formatList(finding.nodes));
    }
    finding.nodes.resize(std::min(finding.nodes.size(), kMaxFindingNodes));
    if (entries.size() > kMaxEvidenceLines) {
        finding.evidence.resize(kMaxEvidenceLines - 1);
        finding.evidence.push_back(
            phrase("{0} more observations", entries.size() - finding.evidence.size()));
    }
    return finding;
}

}  // namespace swimscope::diagnosis
