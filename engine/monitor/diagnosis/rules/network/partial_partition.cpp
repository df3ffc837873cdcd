#include "engine/monitor/diagnosis/rules/network/group_text.h"

namespace swimscope::diagnosis {

namespace {

void reportPartialPartition(const RuleContext& context, Reporter& out) {
    const ConnectivityEvidence& connectivity = context.evidence.connectivity;
    const std::vector<std::string>& bridges = connectivity.links.bridges;
    const std::string tags = findGroupTags(context);
    const Phrase groups =
        tags.empty() ? phrase("{0} groups", connectivity.groups.size()) : phrase("{0}", tags);
    FindingBuilder& finding = out.add("cluster");
    finding
        .text(bridges.empty() ? phrase("Partial partition: {0}, bridged by the local node", groups)
                              : phrase("Partial partition: {0}, bridged by {1}", groups,
                                       formatList(bridges, 2)))
        .advice(phrase("Check routing and firewalls between the group of {0} and the other nodes. "
                       "Do not remove any node.",
                       formatList(connectivity.groups.back())))
        .since(connectivity.links.since)
        .sampledAt(connectivity.links.lastFailureAt);
    // While a partition recurs, an apparent bridge is usually a link that was not retested yet.
    const base::Instant now = context.snapshot.now();
    if (context.previous.separation.partitionedAt > now - kSeparationEcho &&
        !context.snapshot.isOneShot() && now < connectivity.links.since + kLinkOnsetWindow) {
        finding.markTentative();
    }
    addGroups(context, finding);
    if (!bridges.empty()) {
        finding.evidence(phrase("Nodes that reach several groups: {0}", formatList(bridges, 12)));
    }
    if (connectivity.isLocalNodeBridge) {
        finding.evidence(bridges.empty()
                             ? phrase("Only the local node reaches several groups. They will "
                                      "separate when it leaves.")
                             : phrase("The local node also reaches several groups"));
    }
    finding.evidence(phrase("Indirect probes succeed within the groups and fail between them"))
        .evidence(phrase("A bridge relays suspicions and refutations, so nodes can flap"))
        .affected(bridges);
    addAffectedNodes(context, finding);
}

}  // namespace

Rule makePartialPartitionRule() {
    using enum Fact;
    return {
        .code = "partial-partition",
        .severity = Severity::Critical,
        .kind = RuleKind::IndependentCause,
        .explains = {ReportedDead, ReportedSuspect, Missing, LinkDown, RepeatedRefutes},
        .cluster = {.requiresAll = {GroupsBridged}, .report = reportPartialPartition},
        .candidate = {.name = phrase("partial partition"),
                      .requiresAny = {RepeatedRefutes, LinkDown},
                      .excludedBy = {PeerLinksWork, PeerLinksFail, FetchFailed},
                      .check = phrase("Indirect probes between all groups")},
        .probes = {Probe::IndirectProbes},
        .retest = checkUdpRetest,
        .clearTime = kPollRoundTime,
        .page = Headline::Page::Connectivity,
    };
}

}  // namespace swimscope::diagnosis
