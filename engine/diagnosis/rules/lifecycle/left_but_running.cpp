#include <algorithm>

#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

void reportRunningAfterLeave(const RuleContext& context, Reporter& out) {
    const ClusterSnapshot& snapshot = context.snapshot;
    for (const NodeEvidence* node :
         context.evidence.nodesWith({Fact::MemberList}, {Fact::IsSwimscope})) {
        // Use the node's own member list instead of the verdict. After a peer has reaped the left
        // node, a stale member list can add the node again as alive.
        const auto self = snapshot.findResponder(node->name());
        if (!self || !reportsSelfAsLeft(snapshot.matrix(), node->member)) {
            continue;
        }
        base::Instant since = snapshot.reportStartTime(node->member, *self);
        if (node->status.verdict() == Verdict::Left) {
            since = std::min(since, node->status.verdictSince());
        }
        if (snapshot.view(*self).requestedAt <= since + kLeaveGraceTime) {
            snapshot.requestRecheck(since + kLeaveGraceTime);
            continue;
        }
        out.add(node->name())
            .culprit(node->name())
            .since(since)
            .text(phrase("Node left but is still running: {0}", node->name()))
            .evidence(phrase("The node responds to Swimscope and reports its own state as left"))
            .advice(
                phrase("Restart {0} to rejoin the cluster, or stop its process.", node->name()));
    }
}

}  // namespace

Rule makeLeftButRunningRule() {
    using enum Fact;
    return {
        .code = "left-but-running",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = {ReportedDead, ReportedSuspect, Missing, Reaped},
        .cluster = {.report = reportRunningAfterLeave},
        .probes = {Probe::Poll},
    };
}

}  // namespace swimscope::diagnosis
