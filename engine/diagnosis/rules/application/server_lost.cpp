#include <algorithm>

#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

void reportLostServer(const Pool& pool, const ServerSet& set, FindingBuilder& finding) {
    const std::size_t missingCount = set.expectedCount - set.alive.size();
    // The untagged nodes are the missing servers only if there is no other candidate.
    std::vector<std::string> names = set.lost;
    if (names.size() + set.untagged.size() <= missingCount) {
        names.insert(names.end(), set.untagged.begin(), set.untagged.end());
    }
    for (const std::string& name : names) {
        finding.culprit(name);
    }
    const std::string& application = pool.summary.application;
    const bool isScaleIn = !names.empty() && names == set.left;
    finding.nodes(set.unjoined).nodes(set.alive);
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
    for (Phrase& line : describeServers(pool, set)) {
        finding.evidence(std::move(line));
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
        firstFailure =
            std::min(firstFailure, status.history()->failedAt.value_or(status.verdictSince()));
    }
    return std::ranges::any_of(set.alive, [&](const std::string& name) {
        const auto& absence = findStatus(snapshot, name)->history()->currentAbsence;
        if (!absence || absence->from > firstFailure) {
            return false;
        }
        // A silent server that the peers do not suspect in time is unreachable only from this host.
        return absence->refused ||
               (!set.lost.empty() && snapshot.now() < absence->from + kJointFailureWindow);
    });
}

void reportClientsWithoutServer(const ClusterSnapshot& snapshot, const Pool& pool,
                                const ServerSet& set, FindingBuilder& finding) {
    std::vector<std::string> clients = snapshot.responderNames(pool.responders);
    std::erase_if(clients, [&](const auto& name) { return isSwimscopeNode(snapshot, name); });
    for (const std::string& name : set.lost) {
        finding.culprit(name);
    }
    finding.nodes(clients)
        .text(plural(clients.size(), "{0} client lists no live server: {1}",
                     "{0} clients list no live server: {1}", pool.summary.application,
                     formatList(clients, 3)))
        .evidence(phrase("No server has been polled, so the servers may be running"))
        .advice(phrase("Check the join addresses (retry_join) of {0} and the network path to the "
                       "servers. To check the servers, connect to one of them.",
                       formatList(clients, 3)));
}

void reportLostServers(const RuleContext& context, Reporter& out) {
    using enum ServerSet::Quorum;
    for (const Pool& pool : context.evidence.pools) {
        for (const ServerSet& set : pool.serverSets) {
            if (set.quorum == Unknown) {
                reportClientsWithoutServer(context.snapshot, pool, set, out.add(set.key));
            } else if (set.alive.size() < set.expectedCount &&
                       !isQuorumUndecided(context.snapshot, set) &&
                       (set.quorum == Present || set.quorum == Uncertain)) {
                reportLostServer(pool, set, out.add(set.key));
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
    };
}

}  // namespace swimscope::diagnosis
