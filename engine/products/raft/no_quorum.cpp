#include "engine/monitor/diagnosis/limits.h"
#include "engine/products/raft/raft_product.h"
#include "engine/products/raft/site_tracker.h"

namespace swimscope::products {

namespace {

/// Returns true if the site lacks servers although none is known to have failed.
bool isIncompleteSite(const Site& site) {
    return site.lost.empty() && site.untagged.empty() && site.responding.size() < site.expect;
}

Phrase describeQuorumLoss(const Site& site) {
    const std::string_view product = site.traits().name;
    if (site.hasNeverElected) {
        return phrase("No quorum in {0}: {1} has never elected a leader", site.name, product);
    }
    if (site.mayHaveLeaderElsewhere) {
        return phrase("No reachable quorum in {0}: too few {1} servers respond", site.name,
                      product);
    }
    if (site.api) {
        return phrase("No quorum in {0}: {1} reports no leader", site.name, product);
    }
    if (2 * site.responding.size() > site.size()) {
        return phrase("No quorum in {0}: no group has a majority of the servers", site.name);
    }
    return phrase("No quorum in {0}: too few {1} servers respond", site.name, product);
}

/// Puts a partition first unless the host of each server has refused or accepted a connection.
Phrase adviseOnRestart(const ClusterSnapshot& snapshot, const Site& site,
                       const std::vector<std::string>& silent) {
    const Phrase servers = formatList(silent, kMaxRaftPeers);
    const auto isHostReachable = [&snapshot](const std::string& name) {
        const Reachability* reach = snapshot.reachability().find(name);
        return reach && reach->isHostReachable();
    };
    if (!site.mayHaveLeaderElsewhere && std::ranges::all_of(silent, isHostReachable)) {
        return phrase(
            "Check {0}, and restart a stopped server with its address and data directory. Only if "
            "servers are lost permanently, follow {1}'s outage recovery with peers.json.",
            servers, site.traits().name);
    }
    const Phrase check =
        site.mayHaveLeaderElsewhere
            ? phrase("Check from another host whether {0} have a leader, to rule out a partition.",
                     servers)
            : phrase("Check {0} from another host, to rule out a partition.", servers);
    return phrase("{0} {1}", check,
                  phrase("Restart only a stopped server, with its address and data directory, and "
                         "follow {0}'s outage recovery with peers.json only if servers are lost "
                         "permanently.",
                         site.traits().name));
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
    const Phrase restart = adviseOnRestart(snapshot, site, stopped);
    return renamed.empty() ? restart : phrase("{0} {1}", renamed, restart);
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
    if (const std::vector<std::string> silent = site.listSilentServers(); !silent.empty()) {
        return adviseOnSilentServers(context.snapshot, site, silent);
    }
    const Phrase servers = formatList(site.responding);
    if (site.hasMajority() && site.isRecovering) {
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
    const std::vector<std::string> leaderless = api.listLeaderlessServers();
    finding.evidence(leaderless.empty()
                         ? phrase("The HTTP API reports no leader")
                         : phrase("The HTTP API reports no leader on {0}", formatList(leaderless)));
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
        if (site.outage == Site::Outage::Unconfirmed && !site.isRecovering) {
            reportUnconfirmedOutage(site, out.add(site.key));
            continue;
        }
        std::vector<std::string> culprits = site.listSilentServers();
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
            .text(describeQuorumLoss(site))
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
