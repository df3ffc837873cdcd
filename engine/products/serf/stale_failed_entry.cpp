#include "engine/diagnosis/rules/lifecycle/removal.h"
#include "engine/diagnosis/state/propagation.h"
#include "engine/products/serf/serf_rules.h"

namespace swimscope::products {

namespace {

/// Returns the agents whose Serf member list has `node` with this status.
std::vector<std::string> findSerfReporters(const RuleContext& context,
                                           const SerfStatusTracker& serf, std::string_view node,
                                           SerfStatus status) {
    std::vector<std::string> names;
    for (const auto& [name, agent] : serf.agents()) {
        if (agent.lists && agent.lists->findStatus(node) == status &&
            context.snapshot.findResponder(name)) {
            names.push_back(name);
        }
    }
    return names;
}

void reportStaleFailedEntry(const RuleContext& context, const SerfStatusTracker& serf,
                            std::string_view node, base::Instant since, Reporter& out) {
    const std::vector<std::string> left = findSerfReporters(context, serf, node, SerfStatus::Left);
    std::vector<std::string> failed = findSerfReporters(context, serf, node, SerfStatus::Failed);
    std::erase_if(failed, [&](const std::string& agent) {
        return context.isExcludedFromGossip(agent) ||
               !out.awaitPoll(context.snapshot, agent, serf.findAgent(agent)->polledAt,
                              since + context.snapshot.gossipPropagationTime());
    });
    if (failed.empty() || failed.size() > left.size()) {
        return;
    }
    FindingBuilder& finding = out.add(node);
    // An agent that missed the leave intent learns of it in a push/pull, but only from an agent
    // that has not restarted since. During a rollout, that can take many minutes.
    finding.severity(Severity::Info)
        .culprit(node)
        .since(since)
        .routineFor(estimateAntiEntropyTime(context.snapshot.memberCount()))
        .affected(failed)
        .text(plural(failed.size(), "Stale entry: {0} has left, but {1} still lists it as failed",
                     "Stale entry: {0} has left, but {1} still list it as failed", node,
                     formatList(failed)))
        .evidence(formatLabeledNames(phrase("Listed as left by"), left))
        .evidence(phrase("Agents keep trying to reconnect to a failed node and would readmit it"));
    if (!canAdviseRemoval(context, node)) {
        finding.advice(phrase("Check that the servers have a quorum before you remove {0}.", node));
        return;
    }
    finding.advice(
        phrase("Check that {0} is permanently gone. If it is, run force-leave for it on {1}.", node,
               failed.front()));
}

}  // namespace

void reportStaleFailedEntries(const RuleContext& context, const SerfStatusTracker& serf,
                              Reporter& out) {
    for (const auto& [node, since] : serf.listStatusConflicts()) {
        reportStaleFailedEntry(context, serf, node, since, out);
    }
}

}  // namespace swimscope::products
