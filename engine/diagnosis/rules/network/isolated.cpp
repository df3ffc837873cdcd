#include "engine/diagnosis/rules/network/group_text.h"

namespace swimscope::diagnosis {

namespace {

void reportIsolatedNode(const RuleContext& context, const NodeEvidence& node,
                        FindingBuilder& finding) {
    const auto responder = context.snapshot.findResponder(node.name());
    const bool isProbed = node.facts.has(Fact::PeerLinksFail);
    // A node that restarted without a join address also lists only itself.
    const bool isAlone =
        !isProbed && responder && context.snapshot.view(*responder).rows.size() < 2;
    finding.text(phrase("Node isolated: {0} (running, but cut off from its peers)", node.name()))
        .evidence(isProbed
                      ? phrase("{0} responds to Swimscope, but its peers suspect it", node.name())
                      : phrase("{0} and its peers all respond to Swimscope but do not report "
                               "each other as alive",
                               node.name()))
        .advice(isAlone ? phrase("Check the join addresses of {0} and the network between the node "
                                 "and its peers. Do not remove the node. {1}",
                                 node.name(), formatMergeAdvice(context))
                        : phrase("Check the network between {0} and its peers on the gossip port. "
                                 "Do not remove the node. {1}",
                                 node.name(), formatMergeAdvice(context)));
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
                                Refused, Restarted},
                 .report = reportIsolatedNode},
        .endpoint = {.requiresAll = {ListsOnlyItself}, .report = describeLoneNode},
        .groupTitle = base::Template<2>("{0} nodes isolated: {1}"),
        .candidate = {.name = phrase("node cut off from its peers"),
                      .requiresAny = {ReportedSuspect, ReportedDead, LinkDown, SuspectsPeers},
                      .excludedBy = {PeerLinksWork, KeptAliveByTcp, FetchFailed, AddressUnknown},
                      .check = phrase("Indirect probes to and from the node")},
        .probes = {Probe::Poll, Probe::IndirectProbes},
        .page = Headline::Page::MemberViews,
    };
}

}  // namespace swimscope::diagnosis
