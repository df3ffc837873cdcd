#include <algorithm>

#include "engine/diagnosis/rules/application/graceful_restart.h"
#include "engine/diagnosis/rules/application/server_split.h"
#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

void reportLostServer(const Pool& pool, const ServerSet& set, FindingBuilder& finding) {
    const std::vector<std::string> names = listMissingServers(set);
    finding.culprits(names).culprits(set.unjoined);
    const std::string& application = pool.summary.application;
    const bool isScaleIn = !names.empty() && names == set.left;
    finding.affected(set.alive);
    if (names.empty()) {
        finding.text(phrase("Fewer {0} servers than expected in {1}", application, set.site));
    } else if (isScaleIn) {
        finding.text(plural(names.size(), "{0} server left gracefully in {1}: {2}",
                            "{0} servers left gracefully in {1}: {2}", application, set.site,
                            formatList(names, 3)));
    } else {
        finding.text(plural(names.size(), "{0} server lost in {1}: {2}",
                            "{0} servers lost in {1}: {2}", application, set.site,
                            formatList(names, 3)));
    }
    if (set.hasFailedMajority && !set.alive.empty()) {
        finding.severity(Severity::Critical)
            .text(phrase("Quorum may be lost in {0}: {1} failed", set.site, formatList(names, 3)))
            .evidence(phrase("Only a leader can add a voter, so servers that joined after the "
                             "failures do not restore the quorum"));
    } else if (set.quorum == ServerSet::Quorum::Uncertain) {
        finding.severity(Severity::Critical)
            .evidence(set.alive.empty()
                          ? phrase("The servers may still be running behind a failed link")
                          : phrase("There is no quorum unless the servers left gracefully or were "
                                   "removed one at a time"));
    } else if (names.empty() && set.untagged.empty()) {
        // No server is known to have failed, so the missing servers may never have joined.
        finding.evidence(phrase("A new cluster elects no leader until all servers have joined"));
    } else if (const std::size_t tolerance = set.alive.size() - set.majority(); tolerance > 0) {
        finding.evidence(counted(tolerance, "The quorum survives {0} more server failure",
                                 "The quorum survives {0} more server failures"));
    } else {
        finding.evidence(phrase("One more server failure will cause a loss of quorum"));
    }
    finding.evidence(describeServers(pool, set));
    const std::string_view command = pool.product->traits().servers->raftPeersCommand;
    finding.advice(
        isScaleIn
            ? phrase("Check whether the scale-in was planned. If so, lower bootstrap_expect. "
                     "Otherwise, add servers. To list the voters, run: {0}",
                     command)
            : phrase("Check why the servers are missing, and restore or replace them. To list the "
                     "voters, run: {0}",
                     command));
}

/// Returns true if a server has stopped that the peers have not marked yet, so the quorum may be
/// lost too. Ignores a server that stopped after an earlier failure, whose finding must stay
/// active.
bool isQuorumUndecided(const ClusterSnapshot& snapshot, const ServerSet& set) {
    base::Instant firstFailure = base::Instant::max();
    for (const std::string& name : set.lost) {
        const MemberStatus& status = *findStatus(snapshot, name);
        const base::Instant markedAt =
            status.verdict() == Verdict::Alive ? snapshot.now() : status.verdictSince();
        firstFailure = std::min(firstFailure, status.history()->failedAt.value_or(markedAt));
    }
    return std::ranges::any_of(set.alive, [&](const std::string& name) {
        const MemberStatus& server = *findStatus(snapshot, name);
        if (server.verdict() == Verdict::Suspect && server.isStartTimeEstimated() &&
            snapshot.now() < server.verdictSince() + kCheckDuration) {
            return true;
        }
        const auto& absence = server.history()->currentAbsence;
        if (!absence || absence->from > firstFailure) {
            return false;
        }
        // A silent server that the peers do not suspect in time is unreachable only from this host.
        return absence->refused ||
               (!set.lost.empty() && snapshot.now() < absence->from + kJointFailureWindow);
    });
}

/// Returns true if the only missing server has just left gracefully, and the others have a quorum.
bool isRollingRestart(const ClusterSnapshot& snapshot, const ServerSet& set) {
    const auto isRestarting = [&snapshot](const std::string& name) {
        return isRestartExpected(*findStatus(snapshot, name), snapshot.now());
    };
    return set.quorum == ServerSet::Quorum::Present && set.alive.size() + 1 == set.expectedCount &&
           std::ranges::any_of(set.left, isRestarting);
}

void reportClientsWithoutServer(const ClusterSnapshot& snapshot, const Pool& pool,
                                const ServerSet& set, FindingBuilder& finding) {
    std::vector<std::string> clients = snapshot.responderNames(pool.responders);
    std::erase_if(clients, [&](const auto& name) { return isSwimscopeNode(snapshot, name); });
    finding.culprits(set.lost.empty() ? clients : set.lost)
        .affected(clients)
        .text(plural(clients.size(), "{0} client lists no live server: {1}",
                     "{0} clients list no live server: {1}", pool.summary.application,
                     formatList(clients, 3)))
        .evidence(phrase("No server has been polled, so the servers may be running"))
        .advice(phrase("Check the join addresses (retry_join) of {0} and the network path to the "
                       "servers. To check the servers, connect to one of them.",
                       formatList(clients, 3)));
}

/// Gossip shows a forced leave like a graceful one, so only the history or Raft can tell them
/// apart.
void reportPossibleVoters(const Pool& pool, const ServerSet& set, FindingBuilder& finding) {
    finding.severity(Severity::Info)
        .culprits(set.possibleVoters)
        .markStartUnobserved()
        .text(phrase("Quorum in doubt in {0}: {1} of {2} servers have left", set.site,
                     set.possibleVoters.size(), set.possibleVoters.size() + set.alive.size()))
        .evidence(formatLabeledNames(phrase("Left before monitoring began"), set.possibleVoters))
        .evidence(phrase(
            "If they were replaced one at a time, there is a quorum. If they failed together and "
            "were forced to leave, they are still voters and there is no leader."))
        .advice(phrase("Check that no server that has left is a voter. Run: {0}",
                       pool.product->traits().servers->raftPeersCommand));
}

/// Returns true if failed probes leave none of `servers` with links to a majority.
bool isMajorityDisproved(const LinkTracker& links, const ServerSet& set,
                         const std::vector<std::string>& servers) {
    return std::ranges::all_of(servers, [&](const std::string& name) {
        const auto mayReach = [&](const std::string& peer) {
            const PeerLink* link = links.find(name, peer);
            return !link || link->lastSuccess() >= link->lastFailure();
        };
        return static_cast<std::size_t>(std::ranges::count_if(servers, mayReach)) < set.majority();
    });
}

/// The group with the majority keeps the service running, so this is no outage.
void reportMinorityServers(const RuleContext& context, const Pool& pool, const ServerSet& set,
                           Reporter& out) {
    const ServerSplit split(context, pool, set);
    if (split.isSplit() && !split.majority().empty() &&
        !isMajorityDisproved(context.store.links, set, split.majority())) {
        split.describe(out.add(set.key + " minority")
                           .text(phrase("No quorum in part of {0}: the majority is {1}", set.site,
                                        formatList(split.majority(), 3))));
    }
}

/// Returns true if the leader may not have added the server yet.
bool hasJustArrived(const ClusterSnapshot& snapshot, const std::string& name) {
    constexpr std::chrono::minutes kReconcileInterval{1};
    const MemberStatus& server = *findStatus(snapshot, name);
    return !server.isStartTimeEstimated() &&
           snapshot.now() < server.verdictSince() + kReconcileInterval;
}

/// The finding is only info, because a graceful leave also starts with the removal from Raft.
void reportServersOutsideRaft(const ClusterSnapshot& snapshot, const Pool& pool,
                              const ServerSet& set, Reporter& out) {
    const auto isKnown = [&snapshot](const auto& peer) {
        return findStatus(snapshot, peer) != nullptr;
    };
    // A peer that gossip does not know may be any of the servers.
    if (!set.api || set.api->leader.empty() || !std::ranges::all_of(set.api->peers, isKnown)) {
        return;
    }
    std::vector<std::string> names = set.alive;
    std::erase_if(names, [&](const auto& name) {
        return std::ranges::count(set.api->peers, name) > 0 || hasJustArrived(snapshot, name);
    });
    if (names.empty() || set.hasBootstrapConflict) {
        return;
    }
    out.add(set.key + " peers")
        .culprits(names)
        .severity(Severity::Info)
        .text(phrase("Alive, but not in the Raft peer set of {0}: {1}", set.site,
                     formatList(names, 3)))
        .evidence(
            formatLabeledNames(phrase("Raft peers, including any non-voters"), set.api->peers))
        .advice(phrase("Check the log of the leader {0} for errors about adding a peer. To list "
                       "the voters, run: {1}",
                       set.api->leader, pool.product->traits().servers->raftPeersCommand));
}

void reportLostServers(const RuleContext& context, Reporter& out) {
    using enum ServerSet::Quorum;
    for (const Pool& pool : context.evidence.pools) {
        for (const ServerSet& set : pool.serverSets) {
            if (context.evidence.cluster.has(Fact::PoolPartitioned)) {
                reportMinorityServers(context, pool, set, out);
            }
            const bool mayHaveQuorum = set.quorum == Present || set.quorum == Uncertain;
            if (set.quorum == Unknown) {
                reportClientsWithoutServer(context.snapshot, pool, set, out.add(set.key));
            } else if (set.alive.size() < set.expectedCount &&
                       !isQuorumUndecided(context.snapshot, set) && mayHaveQuorum) {
                FindingBuilder& finding = out.add(set.key);
                reportLostServer(pool, set, finding);
                if (isRollingRestart(context.snapshot, set)) {
                    finding.markTentative();
                }
            } else if (set.quorum == Present && !set.possibleVoters.empty()) {
                reportPossibleVoters(pool, set, out.add(set.key + " voters"));
            } else {
                reportServersOutsideRaft(context.snapshot, pool, set, out);
            }
        }
    }
}

}  // namespace

Rule makeServerLostRule() {
    return {
        .code = "server-lost",
        .severity = Severity::Warning,
        .kind = RuleKind::Impact,
        .cluster = {.report = reportLostServers},
        .detection = Detection::Prompt,
    };
}

}  // namespace swimscope::diagnosis
