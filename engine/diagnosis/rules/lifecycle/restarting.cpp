#include <algorithm>

#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

void reportRestarts(const RuleContext& context, Reporter& out) {
    const std::vector<const NodeEvidence*> down =
        context.evidence.nodesWith({Fact::ReturnExpected}, {Fact::Restarted});
    const std::vector<const NodeEvidence*> returned = context.evidence.nodesWith(
        {Fact::Returned}, {Fact::AddressContested, Fact::AddressMismatch});
    const auto isRecent = [&context](const NodeEvidence* node) {
        return context.snapshot.now() <
               node->status.history()->absences.back().until + kRestartReportTime;
    };
    if (down.empty() && std::ranges::none_of(returned, isRecent)) {
        return;
    }
    FindingBuilder& finding = out.add("");
    for (const NodeEvidence* node : down) {
        finding.culprit(node->name());
        if (node->facts.has(Fact::FailureConfirmed)) {
            finding.severity(Severity::Warning);
        }
    }
    for (const NodeEvidence* node : returned) {
        // The restart does not explain symptoms that remain after the node had time to rejoin.
        if (node->facts.has(Fact::Rejoining) || !node->facts.hasAny(kNoContactSymptoms)) {
            finding.node(node->name());
        }
    }
    finding.evidence(formatLabeledNames(phrase("Restarted"), listNames(returned)));
    if (down.empty()) {
        finding
            .text(plural(returned.size(), "Node restarted: {0}", "Nodes restarted: {0}",
                         formatList(listNames(returned))))
            .advice(
                phrase("Check the logs of the restarted nodes unless the restart was planned."));
    } else {
        finding.text(phrase("Rolling restart: waiting for {0}", formatList(listNames(down))))
            .advice(
                phrase("Check the host and logs of {0} unless the restart is planned. A node is "
                       "reported as dead once it has been down twice as long as the earlier "
                       "restarts took.",
                       formatList(listNames(down))));
    }
}

}  // namespace

Rule makeRestartingRule() {
    using enum Fact;
    return {
        .code = "restarting",
        .severity = Severity::Info,
        .kind = RuleKind::IndependentCause,
        .explains = kNoContactSymptoms,
        .cluster = {.report = reportRestarts},
        .candidate = {.requiresAny = {PortClosed},
                      .check = phrase("Further polls, to detect a restart")},
    };
}

}  // namespace swimscope::diagnosis
