#include "engine/monitor/diagnosis/rules/network/group_text.h"

namespace swimscope::diagnosis {

namespace {

void reportNodeLoss(const RuleContext& context, const NodeEvidence& node, FindingBuilder& finding) {
    const PathStatistics& path = context.evidence.paths.statistics.find(node.name())->second;
    finding.text(phrase("High UDP packet loss: {0}", node.name()))
        .sampledAt(context.store.paths.find(node.name())->lastLossAt)
        .evidence(phrase(
            "{0} of {1} pings from this host were lost, compared with {2} of {3} to other nodes",
            path.loss.lost, path.loss.sent, path.referenceLoss.lost, path.referenceLoss.sent))
        .advice(phrase("Check the network interface, link, load and rate limits of {0}. Packet "
                       "loss causes peers to suspect the node intermittently.",
                       node.name()));
    if (path.peerLoss.sent > 0) {
        finding.evidence(phrase("{0} of {1} pings from the node to its peers were lost",
                                path.peerLoss.lost, path.peerLoss.sent));
    }
}

EndpointMessage describeLossyPath(const CheckedEndpoint& check) {
    return {phrase("UDP packets between this host and {0} are lost intermittently.",
                   check.address.toString()),
            phrase("Check the links and rate limits at both ends. Run 'status' to compare the node "
                   "with other nodes, because the loss may be on this host's link.")};
}

void reportPeerLoss(const RuleContext& context, Reporter& out) {
    if (context.evidence.cluster.has(Fact::GroupsLossy)) {
        const std::string tags = findGroupTags(context);
        const std::string sizes = formatGroupSizes(context.evidence.connectivity.groups);
        FindingBuilder& finding = out.add("cluster");
        addGroups(context, finding);
        for (const std::string& name : context.evidence.connectivity.groups.back()) {
            finding.sampledAt(context.store.links.findLastFailure(name));
        }
        finding
            .text(tags.empty() ? phrase("Packet loss between 2 groups ({0} nodes)", sizes)
                               : phrase("Packet loss between groups: {0} ({1} nodes)", tags, sizes))
            .evidence(phrase("Indirect probes succeed within the groups and fail intermittently "
                             "between them"))
            .advice(phrase("Check the links and rate limits between the group of {0} and the other "
                           "nodes. Do not remove any node.",
                           formatList(context.evidence.connectivity.groups.back())));
    }
    for (const NodeEvidence* node : context.evidence.nodesWith({Fact::PeerLinksLossy})) {
        out.add(node->name())
            .sampledAt(context.store.links.findLastFailure(node->name()))
            .text(
                phrase("High UDP packet loss: {0} (between the node and its peers)", node->name()))
            .advice(phrase("Check the network and rate limits between {0} and its peers.",
                           node->name()))
            .culprit(node->name());
    }
}

}  // namespace

Rule makePacketLossRule() {
    using enum Fact;
    return {
        .code = "packet-loss",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = {ReportedDead, ReportedSuspect, Missing, Reaped, FetchFailed, PingLoss, NoAck,
                     LinkDown, RepeatedRefutes},
        .node = {.requiresAll = {PathLossy},
                 .excludedBy = {PathClean, PathSilent},
                 .report = reportNodeLoss},
        .cluster = {.excludedBy = {AllPathsLossy}, .report = reportPeerLoss},
        .endpoint = {.requiresAll = {PathLossy}, .report = describeLossyPath},
        .groupTitle = base::Template<2>("Packet loss at {0} nodes: {1}"),
        .groupAdvice = base::Template<1>("Check {0} for a shared link, host or rate limit."),
        .candidate = {.name = phrase("packet loss at the node"),
                      .requiresAny = {PingLoss, NoAck, FetchFailed, ReportedSuspect,
                                      RepeatedRefutes, PeerLinksLossy},
                      .excludedBy = {AllPathsLossy, PathSlow, AcksInBursts, Refused},
                      .check = phrase("Loss in a ping series, compared with other nodes")},
        .probes = {Probe::PingSeries},
        .retest = checkPingRetest,
        .clearTime = kSporadicSampleTime,
        .overloadSign = OverloadSign::WithOtherCauses,
    };
}

}  // namespace swimscope::diagnosis
