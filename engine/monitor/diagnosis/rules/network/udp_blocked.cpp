#include <algorithm>
#include <chrono>
#include <optional>

#include "engine/monitor/diagnosis/rules/network/group_text.h"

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

/// Returns true if all nodes that ack pings were losing them about as recently as `name`. A block
/// of all paths has then ended, and `name` may not have been pinged since.
bool mayAwaitPingAfterRepair(const RuleContext& context, std::string_view name) {
    const auto findLastLoss = [&context](std::string_view node) {
        const PathRecord* path = context.store.paths.find(node);
        return path ? path->lastLossAt : base::Instant::min();
    };
    std::optional<base::Instant> workingSince;
    for (const auto* node : context.snapshot.reachability().referenceNodes()) {
        if (node->second.isAckingPings()) {
            const base::Instant lostAt = findLastLoss(node->first);
            workingSince = std::min(lostAt, workingSince.value_or(lostAt));
        }
    }
    return workingSince && findLastLoss(name) < *workingSince + 2 * kPollRoundTime;
}

void reportNodeUdp(const RuleContext& context, const NodeEvidence& node, FindingBuilder& finding) {
    if (mayAwaitPingAfterRepair(context, node.name())) {
        finding.markTentative();
    }
    finding.text(phrase("UDP blocked: {0} (responds over TCP only)", node.name()))
        .evidence(phrase("The node returns its member list but acked no ping of a series"))
        .advice(phrase(
            "Allow UDP on the gossip port of {0} in both directions. Blocked UDP causes flapping.",
            node.name()));
}

/// A successful indirect probe shows for this long that UDP works: two intervals of link scans.
constexpr base::Duration kWorkingLinkLifetime = std::chrono::seconds(60);

/// Returns a node on this host other than a Swimscope node, or null.
const ReachabilityTracker::Entry* findColocatedNode(const RuleContext& context) {
    const ReachabilityTracker& tracker = context.snapshot.reachability();
    for (const ReachabilityTracker::Entry& entry : tracker.all()) {
        const auto& [name, reach] = entry;
        const bool isOwn = name == context.store.self || isVisitor(context.snapshot, name);
        if (!isOwn && reach.respondsAsAdvertised() && tracker.isOnThisHost(reach.address())) {
            return &entry;
        }
    }
    return nullptr;
}

/// Returns the time before which a successful probe is outdated or may precede the block.
base::Instant findUdpEvidenceCutoff(const RuleContext& context) {
    std::optional<base::Instant> firstLoss;
    for (const auto* node : context.snapshot.reachability().referenceNodes()) {
        const auto since = node->second.lostSince();
        if (since && !node->second.isFetchFailing()) {
            firstLoss = std::min(*since, firstLoss.value_or(*since));
        }
    }
    const base::Instant expiry = context.snapshot.now() - kWorkingLinkLifetime;
    return std::max(expiry, firstLoss.value_or(expiry));
}

/// Describes an indirect probe between two other nodes that has succeeded during the block.
std::optional<Phrase> describeWorkingUdpLink(const RuleContext& context) {
    const base::Instant cutoff = findUdpEvidenceCutoff(context);
    const auto references = context.snapshot.reachability().referenceNodes();
    for (const auto& entry : context.store.links.all()) {
        const auto& names = entry.first;
        const bool isOwn = names.first == context.store.self || names.second == context.store.self;
        if (isOwn || entry.second.failures() > 0 || entry.second.lastSuccess() <= cutoff) {
            continue;
        }
        // A link within this host is no evidence about other hosts.
        const auto isEndOfLink = [&names](const ReachabilityTracker::Entry* node) {
            return node->first == names.first || node->first == names.second;
        };
        if (std::ranges::any_of(references, isEndOfLink)) {
            return phrase("An indirect probe shows that UDP works between {0} and {1}", names.first,
                          names.second);
        }
    }
    return std::nullopt;
}

Phrase formatOwnPortAdvice(const RuleContext& context) {
    if (const MemberStatus* self = findStatus(context.snapshot, context.store.self)) {
        return phrase(
            "Check that the firewalls allow inbound UDP and TCP on port {0} of the local node.",
            self->address().port);
    }
    if (context.store.inboundUdpBlocked) {
        // The check before a join has failed. NAT passes the acks, but no ping from a node.
        return phrase(
            "Run Swimscope on a cluster host if this host is behind NAT, or else "
            "check that the firewalls allow inbound UDP.");
    }
    return phrase("Check that the firewalls allow inbound UDP on Swimscope's own port.");
}

/// Reports a block without a culprit, because only Swimscope's port is known to be affected.
void reportOwnPortUdp(const RuleContext& context, const std::optional<Phrase>& workingLink,
                      FindingBuilder& finding) {
    finding.text(phrase("UDP blocked between Swimscope and the cluster"))
        .evidence(
            phrase("Nodes respond over TCP, but UDP pings between them and this host are lost"))
        .affected(context.evidence.paths.tcpOnlyNodes);
    if (workingLink) {
        finding.evidence(*workingLink).advice(formatOwnPortAdvice(context));
        return;
    }
    finding.evidence(phrase("No indirect probe shows whether UDP between the nodes is blocked too"))
        .advice(phrase("{0} Also check that they allow UDP on the gossip port of the nodes.",
                       formatOwnPortAdvice(context)));
}

/// Reports a block without a culprit. All tested paths end at this host, so no working path shows
/// that the firewalls of the peers are open.
void reportColocatedNodeUdp(const RuleContext& context, const std::string& name,
                            FindingBuilder& finding) {
    finding.text(phrase("UDP blocked: at {0} or in the whole cluster", name))
        .evidence(phrase("{0} runs on this host, from which the nodes respond only over TCP", name))
        .evidence(phrase("No indirect probe through {0} has succeeded, but a block of only "
                         "Swimscope's own port is not ruled out",
                         name))
        .advice(phrase("Check that the firewalls of all nodes allow UDP on the gossip port in both "
                       "directions. Without UDP, gossip spreads only through push/pull."))
        .affected(name)
        .affected(context.evidence.paths.tcpOnlyNodes);
}

void reportLocalUdp(const RuleContext& context, Reporter& out) {
    const std::optional<Phrase> workingLink = describeWorkingUdpLink(context);
    // The probes of the local node test only its own port, which a firewall may treat differently.
    const bool hasLocalNode = context.store.inboundUdpBlocked || !context.store.self.empty();
    const ReachabilityTracker::Entry* colocated = findColocatedNode(context);
    // A node on this host that acks can run indirect probes, which do not use Swimscope's path.
    const bool hasHelper = colocated && colocated->second.isAckingPings();
    if (hasHelper) {
        out.request(Probe::IndirectProbes, colocated->first);
    }
    if (hasHelper && !workingLink && !hasLocalNode) {
        reportColocatedNodeUdp(context, colocated->first, out.add(""));
        return;
    }
    if (colocated || workingLink || hasLocalNode) {
        reportOwnPortUdp(context, workingLink, out.add(""));
        return;
    }
    out.add("")
        .text(phrase("UDP blocked: on the path to this host or in the whole cluster"))
        .evidence(
            phrase("Nodes respond over TCP, but UDP pings between them and this host are lost"))
        .evidence(phrase("UDP between the nodes cannot be tested and may be blocked too"))
        .advice(phrase("Check that the firewalls of the nodes and of this host allow UDP on the "
                       "gossip port. To locate the block, run Swimscope on a cluster host."))
        .affected(context.evidence.paths.tcpOnlyNodes);
}

/// Starts a finding about links whose probes last failed at `failedAt`. When a wider block ends,
/// the links that await their retest form a pattern, so a failure must follow the latest repair.
FindingBuilder& addBlockedLinks(const RuleContext& context, std::string_view subject,
                                base::Instant failedAt, Reporter& out) {
    FindingBuilder& finding = out.add(subject).sampledAt(failedAt);
    const auto isRepairedLater = [failedAt](const LinkTracker::Links::value_type& link) {
        return link.second.repairedAt + kLinkRetestTime > failedAt;
    };
    if (std::ranges::any_of(context.store.links.all(), isRepairedLater)) {
        finding.markTentative();
    }
    return finding;
}

/// Reports nodes whose indirect probes fail while memberlist's TCP fallback keeps them alive.
void reportUdpBetweenNodes(const RuleContext& context, Reporter& out) {
    const ConnectivityEvidence& connectivity = context.evidence.connectivity;
    const Phrase fallback =
        phrase("The nodes are not suspected, which shows that TCP fallback pings succeed");
    for (const std::string& name : connectivity.links.cutOffNodes) {
        if (context.factsOf(name).has(Fact::KeptAliveByTcp)) {
            addBlockedLinks(context, name, context.store.links.findLastFailure(name), out)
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
        FindingBuilder& finding =
            addBlockedLinks(context, "cluster", connectivity.links.lastFailureAt, out);
        if (connectivity.groups.front().size() == 1) {
            finding.text(phrase("UDP blocked between all nodes"));
        } else if (tags.empty()) {
            finding.text(
                phrase("UDP blocked between {0} groups of nodes", connectivity.groups.size()));
        } else {
            finding.text(phrase("UDP blocked between groups of nodes: {0}", tags));
        }
        finding.evidence(fallback).advice(
            phrase("Allow UDP on the gossip port between all nodes, starting with {0}. Without "
                   "UDP, gossip spreads only through push/pull.",
                   formatList(connectivity.groups.back())));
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
        .retest = checkPingRetest,
        .page = Headline::Page::Nodes,
    };
}

}  // namespace swimscope::diagnosis
