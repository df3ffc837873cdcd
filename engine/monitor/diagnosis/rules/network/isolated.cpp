#include "engine/monitor/diagnosis/rules/application/agent_join.h"
#include "engine/monitor/diagnosis/rules/network/group_text.h"

namespace swimscope::diagnosis {

namespace {

/// Returns true if the node still lists a running peer as failed, after memberlist has reaped it.
bool listsFailedPeer(const RuleContext& context, std::string_view node) {
    const RetainedMembers* retained = context.store.appStates.retainedMembers();
    for (std::size_t peer = 0; retained && peer < context.snapshot.responderCount(); ++peer) {
        if (retained->isRetained(node, context.snapshot.responderName(peer))) {
            return true;
        }
    }
    return false;
}

void describeUnjoinedNode(const RuleContext& context, const NodeEvidence& node,
                          FindingBuilder& finding) {
    if (node.status.joinedAt() && node.status.history()->absences.empty()) {
        finding.since(*node.status.joinedAt()).markStartUnobserved();
    }
    const std::vector<std::size_t>& group = context.partitions.groups().front();
    const MemberStatus* target = selectJoinTarget(context, context.snapshot.responderNames(group));
    const std::string address =
        (target ? target->address() : context.snapshot.view(group.front()).address).toString();
    const std::string command = context.productOf(node.status).formatJoin(address);
    Phrase advice;
    if (command.empty()) {
        advice = phrase(
            "Check the join addresses of {0}, and join it to {1}. If that fails, check the network "
            "between them.",
            node.name(), address);
    } else {
        advice = phrase(
            "Check the join addresses of {0}, and run \"{1}\" there. If that fails, check the "
            "network to its peers.",
            node.name(), command);
    }
    finding.text(phrase("Node isolated: {0} (running, but lists no peer)", node.name()))
        .evidence(phrase("The node never joined, did not rejoin after a restart, or was cut off "
                         "until it reaped its peers"))
        .advice(advice);
    if (target && node.name() == context.store.agent.node.text()) {
        describeAgentJoin(context, target->address(), finding);
    }
}

void reportIsolatedNode(const RuleContext& context, const NodeEvidence& node,
                        FindingBuilder& finding) {
    const auto responder = context.snapshot.findResponder(node.name());
    const bool isProbed = node.facts.has(Fact::PeerLinksFail);
    // A node that restarted without a join address also lists only itself.
    const bool listsOnlyItself = responder && context.snapshot.view(*responder).rows.size() < 2;
    const bool isAlone = !isProbed && listsOnlyItself && !listsFailedPeer(context, node.name());
    if (isAlone) {
        describeUnjoinedNode(context, node, finding);
    } else if (node.facts.has(Fact::NoneRespondsAsAdvertised)) {
        // If all addresses are wrong, the node that is probed first appears to be the only one cut
        // off.
        finding.text(phrase("Node isolated, or all advertise addresses wrong: {0}", node.name()))
            .evidence(phrase("No node responds at its advertise address"))
            .advice(
                phrase("Check that the nodes reach each other at their advertise addresses, and "
                       "then the network between {0} and its peers. Do not remove the node.",
                       node.name()));
    } else {
        Phrase evidence;
        if (isProbed) {
            evidence = phrase("{0} responds to Swimscope, but its peers suspect it", node.name());
        } else {
            evidence = phrase(
                "{0} and its peers all respond to Swimscope but do not report "
                "each other as alive",
                node.name());
        }
        finding
            .text(phrase("Node isolated: {0} (running, but cut off from its peers)", node.name()))
            .evidence(evidence)
            .advice(phrase("Check the network between {0} and its peers on the gossip port, and do "
                           "not remove the node. {1}",
                           node.name(), formatMergeAdvice(context)));
    }
    if (const auto& impact = context.product().traits().isolationImpact) {
        finding.severity(Severity::Critical).evidence(phrase(*impact, node.name()));
    }
    addAffectedNodes(context, finding);
}

EndpointMessage describeLoneNode(const CheckedEndpoint& check) {
    if (check.rows > 1) {
        return {phrase("The node at {0} lists no other node as alive.", check.address.toString()),
                phrase("Check whether its peers are running and whether the node can reach them."),
                &check.first()};
    }
    return {phrase("The node at {0} lists only itself.", check.address.toString()),
            phrase("Check the node's join addresses and its log, unless it is meant to run alone."),
            &check.first()};
}

}  // namespace

Rule makeIsolatedRule() {
    using enum Fact;
    return {
        .code = "isolated",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = {ReportedDead, ReportedSuspect, Missing, Reaped, LinkDown, RepeatedRefutes},
        .node = {.requiresAll = {CutOffFromPeers},
                 .excludedBy = {MinorityKey, ForeignDatacenter, AddressContested, PathLossy,
                                PathSilent, PathSlow, AcksInBursts, LargePingsLost, Unresponsive,
                                Refused, Restarted, AdvertisedUnreachable},
                 .report = reportIsolatedNode},
        .endpoint = {.requiresAll = {ListsOnlyItself}, .report = describeLoneNode},
        .groupTitle = base::Template<2>("{0} nodes isolated: {1}"),
        .groupAdvice = base::Template<1>(
            "Check the join addresses and the network of {0}. Do not remove the nodes."),
        .candidate = {.name = phrase("node cut off from its peers"),
                      .requiresAny = {ReportedSuspect, ReportedDead, LinkDown, SuspectsPeers},
                      .excludedBy = {PeerLinksWork, KeptAliveByTcp, FetchFailed, AddressUnknown},
                      .check = phrase("Indirect probes to and from the node")},
        .probes = {Probe::Poll, Probe::IndirectProbes},
        .detection = Detection::Prompt,
        .clearTime = kPollRoundTime,
        .overloadSign = OverloadSign::WithOtherCauses,
        .page = Headline::Page::MemberViews,
    };
}

}  // namespace swimscope::diagnosis
