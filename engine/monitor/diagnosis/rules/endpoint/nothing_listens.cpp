#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

Phrase adviseOnStoppedAgent() {
    return phrase(
        "Check that the agent is running with this configuration. If it has exited, its log has "
        "the reason.");
}

EndpointMessage describeConnectionRefused(const CheckedEndpoint& check) {
    if (check.address.isSameAddress(check.agent.address)) {
        return {phrase("Connection refused at {0}.", check.address.toString()),
                adviseOnStoppedAgent(), &check.first()};
    }
    Phrase advice = phrase(
        "Check that the node is running and listening on this port (defaults: {0}). If "
        "it is down, use the address of another node.",
        check.products.formatGossipPorts());
    if (!check.address.ip.isLoopback()) {
        advice =
            phrase("{0} If it is running, check that its bind address is not 127.0.0.1.", advice);
    }
    return {phrase("Connection refused at {0}.", check.address.toString()), advice, &check.first()};
}

/// Reports a configured agent that is not running. A node that failed at the agent's address has a
/// finding of its own, but one that left or never joined has none.
void reportStoppedAgent(const RuleContext& context, Reporter& out) {
    const ClusterSnapshot& snapshot = context.snapshot;
    const AgentTracker& agent = context.store.agent;
    // If no node responds, the session diagnoses the seeds instead.
    if (!agent.isRefused() || snapshot.responderCount() == 0) {
        return;
    }
    const MemberStatus* listed = findStatus(snapshot, agent.config.name);
    for (std::size_t member = 0; member < snapshot.memberCount(); ++member) {
        const MemberStatus& status = snapshot.status(member);
        if (!agent.isAgentAddress(status.address(), snapshot.reachability())) {
            continue;
        }
        if (status.verdict() != Verdict::Left) {
            return;
        }
        listed = &status;
    }
    const std::string address = agent.config.address.toString();
    FindingBuilder& finding = out.add("agent");
    finding.text(phrase("Agent not listening: connection refused at {0}", address))
        .culprit(address)
        .markStartUnobserved()
        .advice(adviseOnStoppedAgent());
    if (!listed) {
        finding.evidence(phrase("No member list has a node at {0}", address));
    } else if (listed->verdict() == Verdict::Left) {
        finding.evidence(phrase("{0} has left the cluster", std::string(listed->name())));
    } else {
        finding.evidence(phrase("The peers list {0} at another address: {1}",
                                std::string(listed->name()), listed->address().toString()));
    }
}

Retest checkAgentRetest(const RuleContext& context, const Finding&) {
    const bool isPolled = context.store.agent.config.location == ConfiguredAgent::Location::Known;
    return isPolled ? Retest::Done : Retest::Off;
}

}  // namespace

Rule makeNothingListensRule() {
    using enum Fact;
    return {
        .code = "nothing-listens",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .cluster = {.report = reportStoppedAgent},
        .endpoint = {.requiresAll = {Refused},
                     .excludedBy = {UdpAck, Forbidden},
                     .report = describeConnectionRefused},
        .retest = checkAgentRetest,
        .detection = Detection::Prompt,
    };
}

}  // namespace swimscope::diagnosis
