#include <map>
#include <set>

#include "engine/monitor/diagnosis/rules/rule.h"
#include "engine/monitor/diagnosis/state/random_names.h"

namespace swimscope::diagnosis {

namespace {

/// Returns when the node stopped responding, if that was observed within `window`.
std::optional<base::Instant> findRecentFailure(const RuleContext& context, const NodeEvidence& node,
                                               base::Duration window) {
    const std::optional<Absence>& absence = node.status.history()->currentAbsence;
    const bool isOld = node.facts.has(Fact::VerdictDead) && node.status.isStartTimeEstimated();
    if (!absence || isOld || context.snapshot.now() >= absence->from + window) {
        return std::nullopt;
    }
    return absence->from;
}

/// Reports nodes that keep crashing at various addresses while new nodes take their place. A node
/// that is not replaced within kReplacementDelay gets a finding of its own.
void reportReplacedNodes(const RuleContext& context, Reporter& out) {
    using enum Fact;
    const base::Instant now = context.snapshot.now();
    std::vector<std::string> replaced;
    std::set<base::Endpoint> addresses;
    base::Instant first = base::Instant::max();
    base::Instant last = base::Instant::min();
    for (const NodeEvidence* node :
         context.evidence.nodesWith({HasSuccessor, VerdictDead}, {Restarted, IsVisitor})) {
        if (const auto failedAt = findRecentFailure(context, *node, kRestartWindow)) {
            replaced.emplace_back(node->name());
            addresses.insert(node->status.address());
            first = std::min(first, *failedAt);
            last = std::max(last, *failedAt);
        }
    }
    if (addresses.size() < kCrashLoopExits || now > last + kReplacementDelay) {
        return;
    }
    // Nodes that exit together are one event, such as the end of a test run.
    if (last < first + kExitGraceTime) {
        return;
    }
    std::vector<std::string> missing;
    std::vector<std::string> exiting;
    for (const NodeEvidence* node :
         context.evidence.nodesWith({}, {HasSuccessor, Answers, Restarted, IsVisitor})) {
        const auto failedAt = findRecentFailure(context, *node, kReplacementDelay);
        if (failedAt && node->facts.hasAny({FailureConfirmed, ReportedSuspect})) {
            // A replacement within the time of a quick restart does not lower the count.
            (now < *failedAt + kExitGraceTime ? exiting : missing).emplace_back(node->name());
        }
    }
    FindingBuilder& finding =
        out.add("replacements").culprits(missing).culprits(replaced).affected(exiting);
    if (missing.empty()) {
        finding.severity(Severity::Info)
            .eventAt(last)
            .text(phrase("Nodes keep crashing and are replaced"));
    } else {
        finding.text(phrase("Nodes keep crashing, and the node count has dropped"))
            .evidence(formatLabeledNames(phrase("Down and not replaced yet"), missing));
    }
    finding
        .evidence(phrase(
            "{0} nodes exited without leaving in the last {1}, and new nodes took their place",
            replaced.size(), formatDuration(kRestartWindow)))
        .advice(phrase("Check the logs of the crashed nodes. If they are stopped on purpose, make "
                       "them leave gracefully."));
}

/// Returns when the node's process started, or `now` if the process is down or that is unknown.
base::Instant findLastStart(const MemberStatus& status, base::Instant now) {
    const MemberHistory& history = *status.history();
    if (history.currentAbsence) {
        return now;
    }
    return history.absences.empty() ? status.joinedAt().value_or(now)
                                    : history.absences.back().until;
}

void reportCrashLoops(const RuleContext& context, Reporter& out) {
    reportReplacedNodes(context, out);
    std::map<base::Endpoint, std::vector<const NodeEvidence*>> byAddress;
    for (const NodeEvidence* node : context.evidence.nodesWith({Fact::Restarted})) {
        byAddress[node->status.address()].push_back(node);
    }
    for (const auto& [endpoint, nodes] : byAddress) {
        const NodeEvidence& first = *nodes.front();
        if (nodes.size() == 1) {
            const std::string_view process = context.product().traits().hasRandomNames
                                                 ? stripRandomSuffix(first.name())
                                                 : first.name();
            out.add(process)
                .culprit(first.name())
                .eventAt(findLastStart(first.status, context.snapshot.now()))
                .text(phrase("Crash loop: {0}", process))
                .advice(
                    phrase("Check the logs of {0} for errors that preceded each exit.", process));
            continue;
        }
        const std::string address = endpoint.toString();
        // The latest name has no successor yet, and the exits of the earliest were not observed.
        std::vector<const NodeEvidence*> users = context.evidence.nodesWith({});
        const base::Endpoint shared = endpoint;
        std::erase_if(users, [&](const auto* node) { return node->status.address() != shared; });
        FindingBuilder& finding = out.add(address);
        for (const NodeEvidence* user : users) {
            if (!user->facts.has(Fact::HasSuccessor)) {
                finding.eventAt(findLastStart(user->status, context.snapshot.now()));
            }
        }
        finding.culprit(first.successor)
            .affected(listNames(users))
            .text(phrase("Crash loop: process at {0} (new name on each restart)", address))
            .advice(phrase("Check the logs of the process at {0}, and set a stable node name.",
                           address));
    }
}

}  // namespace

Rule makeCrashLoopRule() {
    using enum Fact;
    return {
        .code = "crash-loop",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = kNoContactSymptoms | Facts{Restarted, Renamed, PingLoss, RepeatedRefutes},
        .cluster = {.report = reportCrashLoops},
        .groupTitle = base::Template<2>("Crash loop on {0} nodes: {1}"),
        .groupAdvice = base::Template<1>(
            "Check {0} for a common error in the logs, and for a recent deployment."),
        .candidate = {.name = phrase("crash loop"),
                      .requiresAny = {Restarted},
                      .check = phrase("The logs of the node")},
        .clearTime = kSporadicSampleTime,
        // A crash may count only once the node has been replaced.
        .maxSampleAge = kReplacementDelay,
    };
}

}  // namespace swimscope::diagnosis
