#include "engine/diagnosis/rules/network/group_text.h"

namespace swimscope::diagnosis {

namespace {

EndpointMessage describeUdpBlocked(const CheckedEndpoint& check) {
    const auto& failed = check.unnamedPing.sendError;
    return {!failed ? phrase("The node at {0} responds over TCP but not over UDP.",
                             check.address.toString())
                    : phrase("The node at {0} responds over TCP but not over UDP ({1}).",
                             check.address.toString(), failed->reason),
            phrase("Allow UDP on the same port in both directions. A TCP port forward does not "
                   "carry UDP, so if you use one, polling works but pings do not."),
            &check.first()};
}

void reportNodeUdp(const RuleContext&, const NodeEvidence& node, FindingBuilder& finding) {
    finding.text(phrase("UDP blocked: {0} (responds over TCP only)", node.name()))
        .evidence(phrase("The node returns its member list but acked no ping of a series"))
        .advice(phrase(
            "Allow UDP on the gossip port of {0} in both directions. Blocked UDP causes flapping.",
            node.name()));
}

void reportLocalUdp(const RuleContext& context, Reporter& out) {
    const ReachabilityTracker& tracker = context.snapshot.reachability();
    const auto local = std::ranges::find_if(tracker.all(), [&tracker](const auto& entry) {
        return entry.second.respondsAsAdvertised() && tracker.isOnThisHost(entry.second.address());
    });
    if (local != tracker.all().end()) {
        out.add("")
            .text(phrase("UDP blocked between {0} and its peers", local->first))
            .evidence(phrase("{0} runs on this host, from which the nodes respond only over TCP",
                             local->first))
            .advice(phrase("Allow UDP on the gossip port between these nodes, in both directions. "
                           "Without UDP, gossip spreads only through push/pull."))
            .culprit(local->first)
            .affected(context.evidence.paths.tcpOnlyNodes);
        return;
    }
    out.add("")
        .text(phrase("UDP blocked: on the path to this host or in the whole cluster"))
        .evidence(
            phrase("Nodes respond over TCP, but UDP pings between them and this host are lost"))
        .evidence(phrase("UDP between the nodes cannot be tested and may be blocked too"))
        .advice(phrase("Check that the firewalls of the nodes and of this host allow UDP on the "
                       "gossip port. To locate the block, run Swimscope on a cluster host. If "
                       "pings are lost there too, the cluster is affected."))
        .affected(context.evidence.paths.tcpOnlyNodes);
}

/// Reports nodes whose indirect probes fail while memberlist's TCP fallback keeps them alive.
void reportUdpBetweenNodes(const RuleContext& context, Reporter& out) {
    const ConnectivityEvidence& connectivity = context.evidence.connectivity;
    const Phrase fallback =
        phrase("The nodes are not suspected, which shows that TCP fallback pings succeed");
    for (const std::string& name : connectivity.links.cutOffNodes) {
        if (context.factsOf(name).has(Fact::KeptAliveByTcp)) {
            out.add(name)
                .text(phrase("UDP blocked between {0} and its peers", name))
                .evidence(fallback)
                .advice(
                    phrase("Check the firewall rules and connection tracking entries for UDP on "
                           "the gossip port of {0}. Without UDP, gossip reaches the node only "
                           "through push/pull.",
                           name))
                .culprit(name);
        }
    }
    if (context.evidence.cluster.has(Fact::GroupsKeptAliveByTcp)) {
        const std::string tags = findGroupTags(context);
        FindingBuilder& finding = out.add("cluster");
        if (connectivity.groups.front().size() == 1) {
            finding.text(phrase("UDP blocked between all nodes"));
        } else if (tags.empty()) {
            finding.text(
                phrase("UDP blocked between {0} groups of nodes", connectivity.groups.size()));
        } else {
            finding.text(phrase("UDP blocked between groups of nodes: {0}", tags));
        }
        finding.evidence(fallback).advice(
            phrase("Allow UDP on the gossip port between these nodes, in both directions. "
                   "Without UDP, gossip spreads only through push/pull."));
        addGroups(context, finding);
    }
}

void reportClusterUdp(const RuleContext& context, Reporter& out) {
    if (context.evidence.cluster.has(Fact::UdpUnavailable)) {
        reportLocalUdp(context, out);
    }
    reportUdpBetweenNodes(context, out);
}

}  // namespace

Rule makeUdpBlockedRule() {
    using enum Fact;
    return {
        .code = "udp-blocked",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = {ReportedSuspect, ReportedDead, NoAck, PingLoss, LinkDown, RepeatedRefutes},
        .node = {.requiresAll = {NoAck, PathSilent},
                 .excludedBy = {UdpUnavailable, PathClean, PathLossy, PathSlow, AcksInBursts,
                                Overloaded},
                 .report = reportNodeUdp},
        .cluster = {.excludedBy = {Overloaded}, .report = reportClusterUdp},
        .endpoint = {.requiresAll = {MemberList, NoAck},
                     .excludedBy = {UdpAck, Forbidden},
                     .report = describeUdpBlocked},
        .candidate = {.name = phrase("UDP blocked"),
                      .requiresAny = {NoAck, LinkDown},
                      .excludedBy = {CutOffFromPeers, GroupsCutOff},
                      .check = phrase("Ping series, and member lists after a failed probe")},
        .probes = {Probe::PingSeries},
        .effect = NodeEffect::Disputes,
        .spreadsSuspicions = true,
        .page = Headline::Page::Nodes,
    };
}

}  // namespace swimscope::diagnosis
