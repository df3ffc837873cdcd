#include <algorithm>

#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

/// A node that has left reaps its own entry too. Its member list then has no name that it acks.
void reportUnlistedProcesses(const RuleContext& context, Reporter& out) {
    const ClusterSnapshot& snapshot = context.snapshot;
    for (const auto& [endpoint, since] : context.store.names.unidentified()) {
        const std::string address = endpoint.toString();
        const Reachability* reach = snapshot.reachability().find(address);
        const bool isResponding = reach && !reach->isFetchFailing();
        if (!isResponding || context.store.names.periods().empty() ||
            !context.store.tracker.findUniqueMemberByAddress(endpoint).empty()) {
            continue;
        }
        // The search for the name may still be running.
        if (snapshot.now() < since + kPollRoundTime) {
            out.rechecks().add(since + kPollRoundTime);
            continue;
        }
        out.add(address)
            .severity(Severity::Info)
            .culprit(address)
            .since(since)
            .markStartUnobserved()
            .text(phrase("Unidentified process at {0}: it may have left the cluster", address))
            .evidence(phrase("The process returns a member list, but acks none of the names in it"))
            .evidence(phrase(
                "Either it has left and is still running, or the address is a load balancer"))
            .advice(
                phrase("Check which node responds there. Run: swimscope-node doctor {0}", address));
    }
}

void reportRunningAfterLeave(const RuleContext& context, Reporter& out) {
    reportUnlistedProcesses(context, out);
    const ClusterSnapshot& snapshot = context.snapshot;
    for (const NodeEvidence* node :
         context.evidence.nodesWith({Fact::MemberList}, {Fact::IsVisitor})) {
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
            out.rechecks().add(since + kLeaveGraceTime);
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
