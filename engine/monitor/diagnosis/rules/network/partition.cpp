#include <algorithm>

#include "engine/monitor/diagnosis/rules/application/agent_join.h"
#include "engine/monitor/diagnosis/rules/network/group_text.h"

namespace swimscope::diagnosis {

namespace {

/// Reports groups that do not list each other as alive, without evidence of a network failure.
void reportDisjointGroups(const RuleContext& context, FindingBuilder& finding) {
    const NodeGroups& groups = context.evidence.connectivity.groups;
    const std::string& agent = context.store.agent.node.text();
    std::vector<std::string> suspects = groups.back();
    if (!agent.empty() && std::ranges::count(suspects, agent) == 0) {
        suspects.insert(suspects.begin(), agent);
    }
    const MemberStatus* first = selectJoinTarget(context, groups.front());
    const std::string command =
        first ? context.productOf(*first).formatJoin(first->address().toString()) : "";
    if (command.empty()) {
        finding.advice(
            phrase("Check the join addresses of {0}. If the groups belong to one cluster, join a "
                   "node of each group to group 1.",
                   formatList(suspects)));
    } else {
        finding.advice(
            phrase("Check the join addresses of {0}. If the groups belong to one cluster, run "
                   "\"{1}\" on a node outside group 1.",
                   formatList(suspects), command));
    }
    // A node that has just started lists only itself until it has joined.
    const MemberStatus* last = findStatus(context.snapshot, groups.back().front());
    if (groups[1].size() == 1 && last && last->joinedAt() > context.snapshot.now() - kRejoinTime) {
        finding.markTentative();
    }
    // The agent's configuration states that the groups belong together.
    if (groups.size() == 2 && std::ranges::count(groups, std::vector{agent}) > 0) {
        finding.severity(Severity::Warning)
            .text(phrase("Agent not in its peers' cluster: {0}", agent));
        const bool isFirst = groups.front() == std::vector{agent};
        if (const MemberStatus* peer = selectJoinTarget(context, groups[isFirst ? 1 : 0])) {
            describeAgentJoin(context, peer->address(), finding);
        }
        return;
    }
    // Only Serf lists failed nodes for long enough to rule out an old partition.
    if (!context.partitions.areSeparateClusters()) {
        finding.severity(groups[1].size() == 1 ? Severity::Warning : Severity::Critical)
            .text(phrase("Disjoint member lists: {0} groups ({1} nodes)", groups.size(),
                         formatGroupSizes(groups)))
            .evidence(phrase("No link is known to fail. The groups never joined, did not rejoin "
                             "after a restart, or were separated before monitoring began."));
        return;
    }
    // A single node is not a cluster, and agents of one datacenter belong together.
    const bool belongTogether = !agent.empty() || (first && !first->role()->nodeId.empty());
    const bool isFault = groups.back().size() == 1 || belongTogether;
    finding.severity(isFault ? Severity::Warning : Severity::Info)
        .text(phrase("Separate clusters: {0} groups with no nodes in common", groups.size()));
}

/// Returns true if the link matrix has groups, and no two of them lie in one reported group.
bool areGroupsConfirmedByLinks(const ConnectivityEvidence& connectivity) {
    const NodeGroups& probed = connectivity.links.groups;
    const auto isDivided = [&probed](const std::vector<std::string>& group) {
        const auto isInside = [&group](const std::vector<std::string>& part) {
            return std::ranges::count(group, part.front()) > 0;
        };
        return std::ranges::count_if(probed, isInside) > 1;
    };
    return !probed.empty() && std::ranges::none_of(connectivity.groups, isDivided);
}

/// Wrong advertise addresses also separate nodes, but are tested only after the first poll.
bool awaitsAddressTest(const RuleContext& context) {
    const base::Instant now = context.snapshot.now();
    if (now >= context.store.firstResponseAt.value_or(now) + kSettleTime) {
        return false;
    }
    return std::ranges::all_of(context.evidence.connectivity.groups.back(), [&](const auto& name) {
        const Reachability* reach = context.snapshot.reachability().find(name);
        return reach && reach->unadvertisedAddress();
    });
}

void reportPartition(const RuleContext& context, Reporter& out) {
    const ConnectivityEvidence& connectivity = context.evidence.connectivity;
    if (context.partitions.isSplitByLonePods() && connectivity.links.groups.empty()) {
        return;
    }
    FindingBuilder& finding = out.add("cluster");
    addGroups(context, finding);
    if (awaitsAddressTest(context)) {
        finding.markTentative();
    }
    const InstanceRegistry* instances = context.store.appStates.instances();
    const bool wereJoined = instances && instances->describeGroups(connectivity.groups, finding);
    if (context.evidence.cluster.has(Fact::GroupsDisjoint) && !wereJoined) {
        reportDisjointGroups(context, finding);
        return;
    }
    const std::string tags = findGroupTags(context);
    const std::string sizes = formatGroupSizes(connectivity.groups);
    Phrase title;
    if (tags.empty()) {
        title =
            phrase("Network partition: {0} groups ({1} nodes)", connectivity.groups.size(), sizes);
    } else {
        title = phrase("Network partition: {0} ({1} nodes)", tags, sizes);
    }
    finding.text(title).advice(
        phrase("Check routing and firewalls between the group of {0} and the other nodes. {1}",
               formatList(connectivity.groups.back()), formatMergeAdvice(context)));
    if (context.partitions.groups().size() >= connectivity.groups.size()) {
        finding.evidence(
            phrase("All groups respond to Swimscope, but each group reports the other "
                   "groups as suspect or dead, or has reaped them"));
    }
    if (areGroupsConfirmedByLinks(connectivity)) {
        finding.evidence(phrase("Indirect probes succeed within the groups and fail between them"));
    }
    addAffectedNodes(context, finding);
}

}  // namespace

Rule makePartitionRule() {
    using enum Fact;
    return {
        .code = "partition",
        .severity = Severity::Critical,
        .kind = RuleKind::IndependentCause,
        .explains = {ReportedDead, ReportedSuspect, Missing, Reaped, LinkDown, RepeatedRefutes},
        .cluster = {.requiresAny = {GroupsCutOff, GroupsDisjoint},
                    .excludedBy = {GroupsShareAddress},
                    .report = reportPartition},
        .candidate = {.name = phrase("network partition"),
                      .requiresAny = {FailedTogether, AddressUnknown, ReportedSuspect, LinkDown},
                      .excludedBy = {PeerLinksWork, Refused, Unresponsive, RespondsOtherwise},
                      .check = phrase("Member lists and indirect probes from both sides")},
        .probes = {Probe::Poll, Probe::IndirectProbes},
        .detection = Detection::Prompt,
        .clearTime = kPollRoundTime,
        .page = Headline::Page::MemberViews,
    };
}

}  // namespace swimscope::diagnosis
