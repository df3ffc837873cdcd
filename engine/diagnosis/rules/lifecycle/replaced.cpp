#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

void reportReplacedNodes(const RuleContext& context, Reporter& out) {
    const std::vector<const NodeEvidence*> replaced =
        context.evidence.nodesWith({Fact::HasSuccessor}, {Fact::Restarted});
    if (replaced.empty()) {
        return;
    }
    FindingBuilder& finding = out.add("");
    finding
        .text(plural(replaced.size(), "Node replaced: {0}", "Nodes replaced: {0}",
                     formatList(listNames(replaced))))
        .advice(
            phrase("Check that autoscaling or a rollout replaced these nodes. The cluster reaps "
                   "the old names automatically. To avoid failed entries, stop nodes with a "
                   "graceful leave."));
    for (const NodeEvidence* node : replaced) {
        const MemberStatus& successor = *findStatus(context.snapshot, node->successor);
        finding.culprit(node->name())
            .evidence(
                successor.address() == node->status.address()
                    ? phrase("{0} has taken the address of {1}", node->successor, node->name())
                    : phrase("{0} joined at about the time when {1} went down", node->successor,
                             node->name()));
    }
}

}  // namespace

Rule makeReplacedRule() {
    using enum Fact;
    return {
        .code = "replaced",
        .severity = Severity::Info,
        .kind = RuleKind::IndependentCause,
        .explains = kNoContactSymptoms | Facts{Renamed, PingLoss},
        .cluster = {.report = reportReplacedNodes},
    };
}

}  // namespace swimscope::diagnosis
