#include <algorithm>

#include "engine/common/base/seed.h"
#include "engine/monitor/diagnosis/evidence/host_link_evidence.h"
#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

/// Returns true if the address that served the node's member list now refuses connections.
bool hasExited(const Reachability& reach) {
    return reach.isConnectionRefused() && reach.fetchedAt() &&
           reach.fetchedFrom() == reach.address();
}

Phrase formatUnreachableAdvice(const ClusterSnapshot& snapshot,
                               const std::vector<std::string>& names) {
    std::size_t keys = 0;
    std::size_t ended = 0;
    for (const std::string& name : names) {
        if (const Reachability* reach = snapshot.reachability().find(name)) {
            if (reach->failsWith(poller::FetchError::KeyMismatch)) {
                ++keys;
            }
            if (hasExited(*reach)) {
                ++ended;
            }
        }
    }
    if (keys == names.size()) {
        return phrase(
            "Add the gossip key of {0} to Swimscope. None of the configured keys decrypts the "
            "responses.",
            formatList(names));
    }
    if (2 * ended > names.size()) {
        return phrase(
            "Check the processes of {0}, and that no firewall is blocking this host. Connections "
            "succeeded earlier but are now refused.",
            formatList(names));
    }
    return phrase("Check whether this host can reach {0}. If not, connect through a host that can.",
                  formatList(names));
}

/// Returns true while indirect probes may still show that the failed polls are broken links of a
/// node on this host.
bool awaitsHostLinkTest(const RuleContext& context, const std::vector<Symptom>& symptoms) {
    const ClusterSnapshot& snapshot = context.snapshot;
    const auto isRecentTimeout = [&](const Symptom& symptom) {
        return context.factsOf(symptom.node).has(Fact::NoRoute) &&
               snapshot.now() < symptom.since + kPathTestTime;
    };
    const bool canProbe = context.store.probingSince && !context.product().traits().isTcpOnly;
    return canProbe && std::ranges::all_of(symptoms, isRecentTimeout) &&
           findNodeOnThisHost(snapshot, context.evidence);
}

/// Builds a single finding for all unreachable nodes. If the cluster is reached through a port
/// forward, nearly every node is unreachable, and one finding per node would flood the list.
void reportUnreachableNodes(const RuleContext& context, Reporter& out) {
    std::vector<Symptom> symptoms;
    for (const Symptom* symptom : context.unexplained) {
        // Nodes that their peers cannot reach either are not a problem of this host's access.
        if (symptom->kind == Fact::FetchFailed &&
            !context.factsOf(symptom->node).has(Fact::FailedTogether)) {
            symptoms.push_back(*symptom);
        }
    }
    if (symptoms.empty()) {
        return;
    }
    std::vector<std::string> names;
    names.reserve(symptoms.size());
    for (const Symptom& symptom : symptoms) {
        names.push_back(symptom.node);
    }
    FindingBuilder& finding = out.add("");
    if (awaitsHostLinkTest(context, symptoms)) {
        finding.markTentative();
    }
    std::vector<std::string> reached;
    for (const std::string& name : names) {
        finding.culprit(name);
        const Facts facts = context.factsOf(name);
        if (facts.has(Fact::ReachedByPeers) && !facts.has(Fact::Answers)) {
            reached.push_back(name);
        }
    }
    if (!reached.empty()) {
        finding.evidence(
            phrase("Indirect probes show that peers reach {0} over UDP", formatList(reached, 12)));
    }
    if (reached.size() == names.size()) {
        finding.text(phrase("Running, but unreachable from this host: {0}", formatList(names)))
            .advice(phrase("Check that the firewalls of {0} allow inbound TCP and UDP on the "
                           "gossip port, then the routes and the VPN of this host. If the peers "
                           "log failed push/pulls, they are blocked too.",
                           formatList(names)));
    } else {
        finding
            .text(phrase("Cannot poll {0}: {1}", counted(names.size(), "{0} node", "{0} nodes"),
                         formatList(names)))
            .advice(formatUnreachableAdvice(context.snapshot, names));
    }
}

/// Returns true if `address` is the configured agent's, and another finding reports that agent.
bool isReportedAgent(const RuleContext& context, const base::Endpoint& address) {
    const AgentTracker& agent = context.store.agent;
    if (address != agent.config.address) {
        return false;
    }
    for (std::size_t member = 0; member < context.snapshot.memberCount(); ++member) {
        const MemberStatus& status = context.snapshot.status(member);
        if (status.verdict() != Verdict::Left &&
            agent.isAgentAddress(status.address(), context.snapshot.reachability())) {
            return true;
        }
    }
    return agent.isRefused();
}

Phrase adviseOnFailedSeeds(const RuleContext& context, const std::vector<std::string>& names) {
    const auto allFailWith = [&](poller::FetchError error) {
        return std::ranges::all_of(names, [&](const std::string& name) {
            return context.snapshot.reachability().find(name)->failsWith(error);
        });
    };
    if (allFailWith(poller::FetchError::Unresponsive)) {
        return phrase("Check the process at {0}, which accepts connections but sends no data.",
                      formatList(names));
    }
    if (allFailWith(poller::FetchError::Refused)) {
        return phrase(
            "Check that a node runs at {0} and listens on that address and port (defaults: {1}). "
            "No member list has a node there.",
            formatList(names), context.products().formatGossipPorts());
    }
    return phrase(
        "Check that a node runs at {0} and that the firewalls allow the gossip port. No member "
        "list has a node there.",
        formatList(names));
}

/// Returns the failure of an address together with its origin, unless the user has entered it.
Phrase describeFailedSeed(const RuleContext& context, const Reachability& reach) {
    const std::string address = reach.address().toString();
    const std::vector<std::string> seeds = context.store.seeds.findSeeds(reach.address());
    const auto join = std::ranges::find_if(
        seeds, [&](const std::string& seed) { return context.store.agent.isJoinAddress(seed); });
    const bool isJoinAddress = join != seeds.end();
    std::string subject = address;
    if (!seeds.empty()) {
        const std::string& seed = isJoinAddress ? *join : seeds.front();
        if (const auto parsed = base::parseSeed(seed, reach.address().port);
            parsed && !parsed->ip) {
            subject = seed + " (" + address + ")";
        }
    }
    const base::LocalizedText& reason = reach.failure()->reason;
    return isJoinAddress ? phrase("The agent's join address {0}: {1}", subject, reason)
                         : phrase("{0}: {1}", subject, reason);
}

/// Reports the given addresses that have never responded and belong to no known node.
void reportUnreachableSeeds(const RuleContext& context, Reporter& out) {
    const ClusterSnapshot& snapshot = context.snapshot;
    std::vector<std::string> names;
    for (const base::Endpoint& address : context.store.unreachableAddresses(snapshot.now())) {
        std::string name = address.toString();
        if (context.store.isUnknownAddress(address) && !isReportedAgent(context, address) &&
            std::ranges::count(context.evidence.mismatches, name, &ProtocolMismatch::name) == 0) {
            names.push_back(std::move(name));
        }
    }
    // If no node responds, the session diagnoses the seeds instead.
    if (names.empty() || snapshot.responderCount() == 0) {
        return;
    }
    FindingBuilder& finding = out.add("seeds");
    finding.text(phrase("No node responds at {0}", formatList(names, 2)));
    finding.advice(adviseOnFailedSeeds(context, names));
    for (const std::string& name : names) {
        const Reachability& reach = *snapshot.reachability().find(name);
        finding.culprit(name)
            .evidence(describeFailedSeed(context, reach))
            .setStartTimeIfEarlier(*reach.failedSince());
        // The protocol check may still reveal a wrong key, label or port.
        if (const auto* protocol = context.store.protocolChecks.find(reach.address());
            protocol && protocol->needsCheck) {
            finding.markTentative();
        }
    }
    // Serf may still reveal that the address belongs to a failed node.
    if (!context.evidence.nodesWith({Fact::AddressUnknown}).empty() &&
        context.store.firstResponseAt > snapshot.now() - kCheckDuration) {
        finding.markTentative();
    }
}

void reportUnreachable(const RuleContext& context, Reporter& out) {
    reportUnreachableNodes(context, out);
    // Seeds that are pods have their own rule.
    if (context.store.pods.list.pods.empty()) {
        reportUnreachableSeeds(context, out);
    }
}

}  // namespace

Rule makeUnreachableRule() {
    using enum Fact;
    return {
        .code = "unreachable",
        .severity = Severity::Warning,
        .kind = RuleKind::Symptom,
        .explains = {FetchFailed, NoAck},
        .cluster = {.report = reportUnreachable},
        .probes = {Probe::IndirectProbes},
        .fireTime = kPollRoundTime,
        .clearTime = kPollRoundTime,
        .overloadSign = OverloadSign::WithOtherCauses,
    };
}

}  // namespace swimscope::diagnosis
