#include "engine/products/serf/serf_rules.h"

namespace swimscope::products {

/// All agents and clocks form one finding, because an agent that misses gossip misses every kind,
/// and passes the gap on to the agents that join through it.
void reportLaggingClocks(const RuleContext& context, const SerfStatusTracker& serf, Reporter& out) {
    static constexpr base::Template<1> kTitles[] = {
        base::Template<1>("Missed joins and leaves: {0}"),
        base::Template<1>("Missed user events: {0}")};
    static constexpr base::Template<3> kLags[] = {
        base::Template<3>("The member clock of {0} is {1} behind {2}"),
        base::Template<3>("The event clock of {0} is {1} behind {2}")};
    std::vector<std::string> agents;
    std::vector<Phrase> evidence;
    std::size_t firstClock = std::size(kTitles);
    const ClusterSnapshot& snapshot = context.snapshot;
    for (const auto& [name, agent] : serf.agents()) {
        for (std::size_t i = 0; i < agent.lags.size(); ++i) {
            const auto& lag = agent.lags[i];
            const auto* peer = lag ? serf.findAgent(lag->peer) : nullptr;
            const bool isPeerStillAhead = peer && peer->clocks[i] >= lag->target;
            if (!isPeerStillAhead || !isRunningPeer(snapshot, name) ||
                !isRunningPeer(snapshot, lag->peer)) {
                continue;
            }
            const bool isPeerCurrent =
                out.awaitPoll(snapshot, lag->peer, peer->polledAt, lag->since);
            if (out.awaitPoll(snapshot, name, agent.polledAt,
                              lag->since + snapshot.gossipPropagationTime()) &&
                isPeerCurrent) {
                if (agents.empty() || agents.back() != name) {
                    agents.push_back(name);
                }
                evidence.push_back(
                    phrase(kLags[i], name, lag->target - agent.clocks[i], lag->peer));
                firstClock = std::min(firstClock, i);
            }
        }
    }
    if (firstClock == std::size(kTitles)) {
        return;
    }
    FindingBuilder& finding = out.add("clocks");
    finding.text(phrase(kTitles[firstClock], formatList(agents)))
        .evidence(evidence)
        .advice(phrase("Check that {0} is receiving gossip. Without gossip, the agent is "
                       "updated only by occasional push/pull syncs.",
                       agents.front()));
    for (const std::string& name : agents) {
        finding.culprit(name);
    }
}

}  // namespace swimscope::products
