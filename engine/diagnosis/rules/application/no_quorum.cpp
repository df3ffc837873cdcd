#include <algorithm>
#include <map>

#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

void addQuorumAdvice(const Pool& pool, const Phrase& advice, FindingBuilder& finding) {
    finding.evidence(phrase("The quorum is inferred from gossip; Raft was not checked"))
        .advice(phrase("{0} To confirm, run: {1}", advice,
                       pool.product->traits().servers->raftPeersCommand));
}

void reportMissingQuorum(const Pool& pool, const ServerSet& set, FindingBuilder& finding) {
    for (const std::string& name : set.lost) {
        finding.culprit(name);
    }
    finding.nodes(set.untagged).nodes(set.unjoined).nodes(set.alive);
    const std::string& application = pool.summary.application;
    if (set.quorum == ServerSet::Quorum::NeverElected) {
        finding
            .text(phrase("No quorum in {0}: {1} has never elected a leader", set.site, application))
            .evidence(formatLabeledNames(phrase("Servers alive"), set.alive))
            .evidence(set.expect > 0 ? phrase("Servers expected: {0}", set.expect)
                                     : phrase("No server has bootstrap_expect set"));
        if (!set.unjoined.empty()) {
            finding.evidence(formatLabeledNames(
                phrase("Servers that are running but have not joined"), set.unjoined));
        }
        return addQuorumAdvice(
            pool,
            phrase("Check that all expected servers have joined, have the same bootstrap_expect "
                   "and can reach each other's RPC port."),
            finding);
    }
    finding.text(
        set.alive.empty()
            ? phrase("No quorum in {0}: no {1} server is alive", set.site, application)
            : phrase("No quorum in {0}: too few {1} servers are alive", set.site, application));
    for (Phrase& line : describeServers(pool, set)) {
        finding.evidence(std::move(line));
    }
    addQuorumAdvice(
        pool,
        phrase("Check that the missing servers are running, have their data directories and can "
               "reach their peers. Do not run force-leave, because only a leader can remove a "
               "server from Raft."),
        finding);
}

/// Reports a partition that separates the servers, and which group has their majority.
void reportSplitServers(const RuleContext& context, const Pool& pool, const ServerSet& set,
                        Reporter& out) {
    const ClusterSnapshot& snapshot = context.snapshot;
    std::map<std::size_t, std::size_t> newestViews;
    for (const std::size_t responder : pool.responders) {
        std::size_t& newest =
            newestViews.emplace(context.partitions.groupIndex(responder), responder).first->second;
        if (snapshot.view(responder).requestedAt > snapshot.view(newest).requestedAt) {
            newest = responder;
        }
    }
    std::map<std::size_t, std::vector<std::string>> groups;
    for (const std::string& name : set.alive) {
        const std::size_t member = *snapshot.matrix().findMember(name);
        const auto responder = snapshot.findResponder(name);
        const auto group = std::find_if(newestViews.begin(), newestViews.end(), [&](auto entry) {
            return responder
                       ? entry.first == context.partitions.groupIndex(*responder)
                       : snapshot.reportedState(member, entry.second) == wire::NodeState::Alive;
        });
        if (group != newestViews.end()) {
            groups[group->first].push_back(name);
        }
    }
    if (groups.size() < 2) {
        return;
    }
    FindingBuilder& finding = out.add(set.key).text(
        phrase("No quorum in {0}: no group has a majority of the servers", set.site));
    for (const auto& [group, servers] : groups) {
        const Phrase nodes =
            formatList(snapshot.responderNames(context.partitions.groups()[group]));
        if (servers.size() >= set.majority()) {
            finding.severity(Severity::Warning)
                .text(phrase("No quorum in part of {0}: the majority is {1}", set.site,
                             formatList(servers, 3)))
                .evidence(phrase("The group of {0} has the majority: {1} of {2} servers", nodes,
                                 servers.size(), set.voterCount));
            continue;
        }
        finding.evidence(phrase("The group of {0} has no quorum: {1} of {2} servers", nodes,
                                servers.size(), set.voterCount));
        for (const std::string& name : servers) {
            finding.culprit(name);
        }
    }
    addQuorumAdvice(pool,
                    phrase("Check the network between the groups. Do not run force-leave, because "
                           "the servers are running."),
                    finding.nodes(set.alive));
}

/// Returns true while a server that was down at startup has not been contacted yet. The seed may be
/// the only node that is cut off from the servers.
bool awaitServerContact(const ClusterSnapshot& snapshot, const ServerSet& set) {
    bool isPending = false;
    for (const auto* names : {&set.lost, &set.untagged}) {
        for (const std::string& name : *names) {
            const MemberStatus* status = findStatus(snapshot, name);
            if (status && status->isStartTimeEstimated() && !snapshot.isOneShot() &&
                !snapshot.reachability().find(name) &&
                snapshot.now() < status->verdictSince() + kStatusLookupTime) {
                snapshot.requestRecheck(status->verdictSince() + kStatusLookupTime);
                isPending = true;
            }
        }
    }
    return isPending;
}

void reportQuorumLoss(const RuleContext& context, Reporter& out) {
    for (const Pool& pool : context.evidence.pools) {
        for (const ServerSet& set : pool.serverSets) {
            if ((set.quorum == ServerSet::Quorum::Lost &&
                 !awaitServerContact(context.snapshot, set)) ||
                (set.quorum == ServerSet::Quorum::NeverElected && !set.hasBootstrapConflict)) {
                reportMissingQuorum(pool, set, out.add(set.key));
            } else if (context.evidence.cluster.has(Fact::PoolPartitioned)) {
                reportSplitServers(context, pool, set, out);
            }
        }
    }
}

}  // namespace

Rule makeNoQuorumRule() {
    return {
        .code = "no-quorum",
        .severity = Severity::Critical,
        .kind = RuleKind::Impact,
        .cluster = {.report = reportQuorumLoss},
    };
}

}  // namespace swimscope::diagnosis
