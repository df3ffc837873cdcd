#include <algorithm>
#include <map>

#include "engine/diagnosis/limits.h"
#include "engine/diagnosis/rules/application/outage.h"
#include "engine/diagnosis/rules/application/server_split.h"
#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

/// Returns true if the site lacks servers although none is known to have failed.
bool isIncompleteSite(const ServerSet& set) {
    return set.lost.empty() && set.untagged.empty() && set.alive.size() < set.expect;
}

Phrase adviseOnBootstrap() {
    return phrase(
        "Check that all expected servers have joined, have the same bootstrap_expect "
        "and can reach each other's RPC port.");
}

Phrase adviseOnMissingServers(const Pool& pool, const ServerSet& set) {
    Phrase restore = phrase(
        "Check that the missing servers are running, have their data directories and can reach "
        "their peers.");
    if (set.api && !set.api->missingPeers.empty()) {
        restore = phrase(
            "Check that every missing Raft peer responds at its address and has its data "
            "directory: {0}.",
            formatList(set.api->missingPeers, kMaxRaftPeers));
    }
    return phrase(
        "{0} Do not run force-leave, because only a leader can remove a server from Raft. If the "
        "servers or their addresses are lost for good, follow {1}'s outage recovery with "
        "peers.json.",
        restore, pool.summary.application);
}

Phrase adviseOnQuorumLoss(const Pool& pool, const ServerSet& set) {
    if (set.api && !set.api->missingPeers.empty()) {
        return adviseOnMissingServers(pool, set);
    }
    if (pool.summary.hasRegions && isIncompleteSite(set) &&
        std::ranges::count_if(pool.serverSets, isIncompleteSite) > 1) {
        return phrase(
            "Check the region setting of the servers, which are spread over {0}. Each region "
            "elects its own leader and needs {1} servers. For one cluster, set the same region on "
            "all servers.",
            formatList(pool.summary.datacenters), set.expect);
    }
    if (set.api && set.api->peers.empty()) {
        return adviseOnBootstrap();
    }
    if (set.quorum == ServerSet::Quorum::Leaderless && set.lost.empty()) {
        return phrase(
            "Check that the servers can reach each other's RPC port, and check their logs for "
            "Raft, TLS and disk errors.");
    }
    return adviseOnMissingServers(pool, set);
}

void addRemovedServers(const ClusterSnapshot& snapshot, const ServerSet& set,
                       FindingBuilder& finding) {
    std::vector<std::string> removed;
    for (const std::string& name : set.lost) {
        if (set.history.removedServers.contains(name) && findStatus(snapshot, name)->wasRemoved()) {
            removed.push_back(name);
        }
    }
    if (!removed.empty()) {
        finding.evidence(formatLabeledNames(
            phrase("Removed from Raft, so a restart cannot restore the quorum"), removed));
    }
}

void reportMissingQuorum(const ClusterSnapshot& snapshot, const Pool& pool, const ServerSet& set,
                         FindingBuilder& finding) {
    const std::vector<std::string> missing = listMissingServers(set);
    finding.culprits(missing).culprits(set.unjoined).affected(set.untagged).affected(set.alive);
    const std::string& application = pool.summary.application;
    if (set.quorum == ServerSet::Quorum::NeverElected) {
        finding.markStartUnobserved()
            .text(phrase("No quorum in {0}: {1} has never elected a leader", set.site, application))
            .evidence(formatLabeledNames(phrase("Servers alive"), set.alive))
            .evidence(set.expect > 0 ? phrase("Servers expected: {0}", set.expect)
                                     : phrase("No server has bootstrap_expect set"));
        if (!set.unjoined.empty()) {
            finding.evidence(formatLabeledNames(
                phrase("Servers that are running but have not joined"), set.unjoined));
        }
        addQuorumAdvice(pool, set, adviseOnBootstrap(), finding);
        return;
    }
    dateOutage(snapshot, missing, finding);
    if (set.quorum == ServerSet::Quorum::Leaderless) {
        finding.text(phrase("No quorum in {0}: {1} reports no leader", set.site, application))
            .since(*set.history.leaderlessSince);
    } else if (!set.awaitingVote.empty()) {
        finding.text(
            phrase("No quorum in {0}: too few {1} servers have a vote", set.site, application));
    } else if (set.alive.empty()) {
        finding.text(phrase("No quorum in {0}: no {1} server is alive", set.site, application));
    } else {
        finding.text(
            phrase("No quorum in {0}: too few {1} servers are alive", set.site, application));
    }

    for (Phrase& line : describeServers(pool, set)) {
        finding.evidence(std::move(line));
    }
    addRemovedServers(snapshot, set, finding);
    addQuorumAdvice(pool, set, adviseOnQuorumLoss(pool, set), finding);
}

/// Returns true if a partition explains the loss of the quorum.
bool reportSplitServers(const RuleContext& context, const Pool& pool, const ServerSet& set,
                        Reporter& out) {
    if (!context.evidence.cluster.hasAny({Fact::PoolPartitioned, Fact::GroupsCutOff})) {
        return false;
    }
    const ServerSplit split(context, pool, set);
    // Raft has its own port, so it can work across a partition of gossip.
    const bool hasLeader = set.api && !set.api->leader.empty();
    if (split.isSplit() && split.majority().empty() && !hasLeader) {
        split.describe(out.add(set.key).text(
            phrase("No quorum in {0}: no group has a majority of the servers", set.site)));
        return true;
    }
    return false;
}

void reportQuorumLoss(const RuleContext& context, Reporter& out) {
    for (const Pool& pool : context.evidence.pools) {
        for (const ServerSet& set : pool.serverSets) {
            if (set.quorum == ServerSet::Quorum::Lost ||
                (set.quorum == ServerSet::Quorum::NeverElected && !set.hasBootstrapConflict)) {
                reportMissingQuorum(context.snapshot, pool, set, out.add(set.key));
                continue;
            }
            const bool isSplit = reportSplitServers(context, pool, set, out);
            if (!isSplit && set.quorum == ServerSet::Quorum::Leaderless) {
                reportMissingQuorum(context.snapshot, pool, set, out.add(set.key));
            }
        }
    }
}

}  // namespace

Rule makeNoQuorumRule() {
    return {
        .code = "no-quorum",
        .severity = Severity::Critical,
        .kind = RuleKind::Outage,
        .cluster = {.report = reportQuorumLoss},
        .detection = Detection::Prompt,
    };
}

}  // namespace swimscope::diagnosis
