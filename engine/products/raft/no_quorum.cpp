#include "engine/diagnosis/limits.h"
#include "engine/products/raft/raft_product.h"
#include "engine/products/raft/site_tracker.h"

namespace swimscope::products {

namespace {

/// Returns true if the site lacks servers although none is known to have failed.
bool isIncompleteSite(const Site& site) {
    return site.lost.empty() && site.untagged.empty() && site.responding.size() < site.expect;
}

/// Returns the servers or Raft addresses whose return can restore the quorum.
std::vector<std::string> listSilentServers(const Site& site) {
    if (site.api && !site.api->silentPeers.empty()) {
        return site.api->silentPeers;
    }
    // A server that has left may no longer be a Raft peer.
    if (site.failed.empty() && 2 * site.responding.size() <= site.size()) {
        return site.lost;
    }
    return site.failed;
}

/// Returns true if the silent servers that may still be running are a majority, so that this host
/// may be on the minority side of a partition.
bool mayHaveQuorumElsewhere(const ClusterSnapshot& snapshot, const Site& site,
                            const std::vector<std::string>& silent) {
    const auto mayBeRunning = [&snapshot](const std::string& name) {
        const diagnosis::Reachability* reach = snapshot.reachability().find(name);
        return !reach || !reach->isConnectionRefused();
    };
    return 2 * static_cast<std::size_t>(std::ranges::count_if(silent, mayBeRunning)) > site.size();
}

Phrase describeQuorumLoss(const ClusterSnapshot& snapshot, const Site& site) {
    const std::string_view product = site.traits().name;
    if (site.hasNeverElected) {
        return phrase("No quorum in {0}: {1} has never elected a leader", site.name, product);
    }
    const bool doesMajorityRespond = 2 * site.responding.size() > site.size();
    if (!doesMajorityRespond && mayHaveQuorumElsewhere(snapshot, site, listSilentServers(site))) {
        return phrase("No reachable quorum in {0}: too few {1} servers respond", site.name,
                      product);
    }
    if (site.api) {
        return phrase("No quorum in {0}: {1} reports no leader", site.name, product);
    }
    if (doesMajorityRespond) {
        return phrase("No quorum in {0}: no group has a majority of the servers", site.name);
    }
    return phrase("No quorum in {0}: too few {1} servers respond", site.name, product);
}

/// Returns true if a server has just returned during the outage, so that an election is expected.
bool isRecoveringSite(const RuleContext& context, const Site& site) {
    constexpr std::chrono::seconds kRecoveryTime{30};
    const base::Instant cutoff = std::max(site.outageSince, context.snapshot.now() - kRecoveryTime);
    return std::ranges::any_of(site.responding, [&](const std::string& name) {
        const MemberStatus* server = findStatus(context.snapshot, name);
        return server && !server->isStartTimeEstimated() && server->verdictSince() > cutoff;
    });
}

Phrase adviseOnSilentServers(const ClusterSnapshot& snapshot, const Site& site,
                             const std::vector<std::string>& silent) {
    Phrase renamed;
    std::vector<std::string> stopped;
    for (const std::string& name : silent) {
        const MemberStatus* node = findRenamedServer(snapshot, name);
        if (!node) {
            stopped.push_back(name);
        } else if (renamed.empty()) {
            renamed = adviseOnRenamedServer(site, *node, name);
        }
    }
    if (stopped.empty()) {
        return renamed;
    }
    Phrase restart = phrase(
        "Check {0}, and restart a stopped server with its address and data directory. Only if "
        "servers are lost permanently, follow {1}'s outage recovery with peers.json.",
        formatList(stopped, kMaxRaftPeers), site.traits().name);
    if (!renamed.empty()) {
        return phrase("{0} {1}", renamed, restart);
    }
    if (mayHaveQuorumElsewhere(snapshot, site, stopped)) {
        return phrase(
            "{0} {1}", restart,
            phrase("First rule out a partition, because those servers may still have a leader."));
    }
    return restart;
}

Phrase adviseOnQuorumLoss(const RuleContext& context, const Site& site) {
    // A server that has moved keeps its Raft peers, which are not missing from its new site.
    for (const Site& former : SiteTracker::listSites(context)) {
        for (const std::string& name : former.lost) {
            const MemberStatus* moved = findRenamedServer(context.snapshot, name);
            if (moved && &former != &site && site.isResponding(moved->name())) {
                return adviseOnRenamedServer(site, *moved, name);
            }
        }
    }
    if (const std::vector<std::string> silent = listSilentServers(site); !silent.empty()) {
        return adviseOnSilentServers(context.snapshot, site, silent);
    }
    const Phrase servers = formatList(site.responding);
    if (site.hasMajority() && isRecoveringSite(context, site)) {
        return phrase("Check whether {0} have a leader. On each, run: {1}", servers,
                      site.traits().servers->raftPeersCommand);
    }
    if (site.largestGroup != site.responding) {
        return phrase("Check the network between {0}.", servers);
    }
    if (site.pool->summary.hasRegions && isIncompleteSite(site) &&
        std::ranges::count_if(SiteTracker::listSites(context), isIncompleteSite) > 1) {
        return phrase(
            "Check the region setting of {0}. Each of the regions {1} needs {2} servers of its "
            "own.",
            servers, formatList(site.pool->summary.datacenters), site.expect);
    }
    if (site.hasMajority() && site.api && !site.api->peers.empty()) {
        return phrase(
            "Check that {0} can reach each other's RPC port, and check their logs for Raft, TLS "
            "and disk errors.",
            servers);
    }
    return phrase(
        "Check that all expected servers have joined, have the same bootstrap_expect "
        "and can reach each other's RPC port.");
}

void addRaftEvidence(const RaftReport& api, FindingBuilder& finding) {
    if (!api.silentPeers.empty()) {
        finding.evidence(
            formatLabeledNames(phrase("Raft peers that do not respond"), api.silentPeers));
    }
    finding.evidence(api.leaderlessServers.empty() ? phrase("The HTTP API reports no leader")
                                                   : phrase("The HTTP API reports no leader on {0}",
                                                            formatList(api.leaderlessServers)));
    finding.evidence(api.peers.empty()
                         ? phrase("Raft has no peers, so it has not been bootstrapped")
                         : formatLabeledNames(
                               phrase("Listed as a Raft peer by at least one server"), api.peers));
}

void reportUnconfirmedOutage(const Site& site, FindingBuilder& finding) {
    finding.severity(Severity::Warning)
        .markReportedByApi()
        .affected(site.responding)
        .since(site.outageSince)
        .text(phrase("Quorum not confirmed in {0}: the HTTP API reports no leader", site.name))
        .evidence(phrase("Too few servers have answered to confirm an outage"))
        .advice(phrase("Check whether {0} have a leader. On each, run: {1}",
                       formatList(site.responding), site.traits().servers->raftPeersCommand));
    addRaftEvidence(*site.api, finding);
    finding.evidence(site.describeServers());
}

void reportQuorumLoss(const RuleContext& context, Reporter& out) {
    for (const Site& site : SiteTracker::listSites(context)) {
        const bool isBootstrapMismatch = site.hasNeverElected && site.hasBootstrapConflict;
        if (site.outage == Site::Outage::None || isBootstrapMismatch) {
            continue;
        }
        if (site.outage == Site::Outage::Unconfirmed && !isRecoveringSite(context, site)) {
            reportUnconfirmedOutage(site, out.add(site.key));
            continue;
        }
        std::vector<std::string> culprits = listSilentServers(site);
        std::erase_if(culprits,
                      [&](const auto& name) { return !findStatus(context.snapshot, name); });
        if (culprits.empty() && site.largestGroup != site.responding) {
            culprits = site.responding;
        }
        FindingBuilder& finding = out.add(site.key);
        finding.culprits(culprits)
            .culprits(site.unjoined)
            .affected(site.responding)
            .since(site.outageSince)
            .text(describeQuorumLoss(context.snapshot, site))
            .advice(adviseOnQuorumLoss(context, site));
        if (site.api) {
            addRaftEvidence(*site.api, finding);
        }
        if (site.api && !site.hasNeverElected) {
            finding.markReportedByApi();
        }
        finding.evidence(site.describeServers());
        if (site.hasNeverElected) {
            finding.markStartUnobserved();
            if (site.expect == 0) {
                finding.evidence(phrase("No server has bootstrap_expect set"));
            }
        }
        if (site.outage == Site::Outage::Undecided) {
            finding.markTentative();
        }
    }
}

/// Gossip cannot show the end of an outage that the HTTP API has reported.
Retest checkQuorumRetest(const RuleContext& context, const Finding& finding) {
    for (const Site& site : SiteTracker::listSites(context)) {
        if (site.key == finding.subject && finding.isReportedByApi && !site.api) {
            return context.store.raft.querying.isEnabled ? Retest::Pending : Retest::Off;
        }
    }
    return Retest::Done;
}

}  // namespace

Rule makeNoQuorumRule() {
    return {
        .code = "no-quorum",
        .severity = Severity::Critical,
        .kind = RuleKind::Outage,
        .precedes = CauseCode::TooFewNodes,
        .cluster = {.report = reportQuorumLoss},
        .retest = checkQuorumRetest,
        .detection = Detection::Prompt,
        // Servers that return respond to gossip before their API responds.
        .clearTime = kSettleTime,
    };
}

}  // namespace swimscope::products
