#include "engine/monitor/diagnosis/rules/lifecycle/removal.h"
#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

/// Reports Swimscope nodes that exited while no peer could receive their leave message.
void reportStaleSelfEntries(const RuleContext& context, Reporter& out) {
    for (const NodeEvidence* node :
         context.evidence.nodesWith({Fact::IsVisitor, Fact::VerdictDead})) {
        const MemberStatus& status = node->status;
        if (context.snapshot.matrix().tally(node->member).dead == 0 &&
            status.serfStatus() != SerfStatus::Failed) {
            continue;
        }
        const std::string_view name = node->name();
        FindingBuilder& finding = out.add(name).culprit(name);
        finding.sinceVerdict(status)
            .text(phrase("Stale entry of an earlier Swimscope node: {0}", name))
            .evidence(
                phrase("Peers report the node at {0} as failed, and its tags identify it as a "
                       "Swimscope node",
                       status.address().toString()));
        // A node whose polls time out may still be running behind a partition.
        const bool mayBeRunning = node->reach && !node->facts.has(Fact::ProcessExited);
        const std::string command = findNodeProduct(context, status).formatForceLeave(name, {});
        if (command.empty()) {
            // memberlist reaps the entry soon, and before 0.2 it lists a node that left as dead.
            finding.advice(phrase("Wait for the cluster to reap the entry."));
        } else if (mayBeRunning || !canAdviseRemoval(context, name)) {
            finding.advice(
                phrase("Join the cluster as {0} and then leave gracefully, or wait for the "
                       "cluster to reap the entry.",
                       name));
        } else {
            finding
                .advice(phrase("Join the cluster as {0} and then leave gracefully, or remove the "
                               "entry by running: {1}",
                               name, command))
                .markRemovalAdvised();
        }
    }
}

}  // namespace

Rule makeStaleSelfEntryRule() {
    return {
        .code = "stale-self-entry",
        .severity = Severity::Info,
        .cluster = {.report = reportStaleSelfEntries},
    };
}

}  // namespace swimscope::diagnosis
