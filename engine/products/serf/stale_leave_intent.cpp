#include "engine/products/serf/serf_rules.h"

namespace swimscope::products {

namespace {

void reportStaleLeaveIntents(const RuleContext& context, Reporter& out) {
    const ClusterSnapshot& snapshot = context.snapshot;
    const SerfStatusTracker& serf = *context.store.appStates.find<SerfStatusTracker>();
    for (const std::string_view member : serf.listUncheckedMembers(snapshot.now())) {
        if (context.store.probingSince && snapshot.memberCount() > 1 &&
            isRunningPeer(snapshot, member)) {
            out.request(Probe::StatusLookup, member);
        }
    }
    for (const auto& [member, intent] : serf.listIntents()) {
        if (!isRunningPeer(snapshot, member)) {
            continue;
        }
        // The member may be about to refute the intent, so both sides must be polled again.
        const base::Instant due = intent->since + snapshot.gossipPropagationTime();
        std::vector<std::string> agents;
        for (const std::string& name : intent->agents) {
            const auto* agent = serf.findAgent(name);
            if (agent && isRunningPeer(snapshot, name) &&
                out.awaitPoll(snapshot, name, agent->polledAt, due)) {
                agents.push_back(name);
            }
        }
        const auto* self = serf.findAgent(member);
        if (!out.awaitPoll(snapshot, member, self ? self->polledAt : base::Instant{}, due) ||
            !intent->isMissed || agents.empty()) {
            continue;
        }
        const Product& product = context.productOf(*findStatus(snapshot, member));
        out.add(member)
            .culprit(member)
            .affected(agents)
            .text(plural(agents.size(), "Stale leave intent: {0} lists running node {1} as leaving",
                         "Stale leave intent: {0} list running node {1} as leaving",
                         formatList(agents), member))
            .evidence(phrase("These agents have a leave intent that {0} never received and "
                             "therefore never refuted",
                             member))
            .advice(
                phrase("Rejoin the cluster by running this command on {0}: {1}", member,
                       product.formatJoin(findStatus(snapshot, agents[0])->address().toString())));
    }
}

Retest checkIntentRetest(const RuleContext& context, const Finding& finding) {
    const ClusterSnapshot& snapshot = context.snapshot;
    const auto* serf = context.store.appStates.find<SerfStatusTracker>();
    if (!serf || !isRunningPeer(snapshot, finding.subject)) {
        return Retest::Done;
    }
    for (std::size_t member = 0; member < snapshot.memberCount(); ++member) {
        const std::string_view agent = snapshot.memberName(member);
        if (agent != finding.subject && isRunningPeer(snapshot, agent) &&
            serf->mayListAsLeaving(agent, finding.subject)) {
            return rateUdpRetest(context, /*hasResult=*/false);
        }
    }
    return Retest::Done;
}

}  // namespace

Rule makeStaleLeaveIntentRule() {
    using enum Fact;
    return {
        .code = "stale-leave-intent",
        .severity = Severity::Warning,
        .cluster = {.excludedBy = {PoolPartitioned}, .report = reportStaleLeaveIntents},
        .probes = {Probe::Poll, Probe::StatusLookup},
        .retest = checkIntentRetest,
    };
}

}  // namespace swimscope::products
