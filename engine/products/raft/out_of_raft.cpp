#include "engine/products/raft/raft_product.h"
#include "engine/products/raft/site_tracker.h"

namespace swimscope::products {

namespace {

struct PeerCount {
    /// The leader's peers that may vote.
    std::size_t total = 0;
    /// Those of them that respond and have a leader, as far as known.
    std::size_t remaining = 0;

    /// False does not show that a further failure is safe, because a remaining peer may lag.
    bool needsEveryRemainingPeer() const { return total > 0 && 2 * remaining <= total + 2; }
};

PeerCount countRaftPeers(const ClusterSnapshot& snapshot, const RaftReport& api) {
    PeerCount count;
    for (const std::string& peer : api.peers) {
        const MemberStatus* member = findStatus(snapshot, peer);
        const OwnAnswer* own = api.findOwnAnswer(peer);
        // Autopilot promotes a new server only after it has replicated the log.
        const bool isUnpromoted = own && !own->hasPeers;
        if (isUnpromoted || (member && member->role()->isNonVoter)) {
            continue;
        }
        ++count.total;
        const bool isLeaderless = own && own->leader.empty();
        if (!isLeaderless && std::ranges::count(api.silentPeers, peer) == 0) {
            ++count.remaining;
        }
    }
    return count;
}

void reportDetachedServer(const ClusterSnapshot& snapshot, const Site& site,
                          const DetachedServer& server, FindingBuilder& finding) {
    Phrase advice = phrase(
        "Check that {0} and the leader {1} can reach each other's RPC port, and check the log of "
        "{0} for Raft, TLS and disk errors.",
        server.name, site.raft.leader);
    const PeerCount peers = countRaftPeers(snapshot, *site.api);
    if (peers.needsEveryRemainingPeer()) {
        finding.evidence(phrase("{0} cannot lose another server: {1} of {2} Raft peers remain",
                                site.name, peers.remaining, peers.total));
        advice = phrase(
            "{0} {1}", advice,
            phrase("Do not stop another server, because {0} would lose its quorum.", site.name));
    }
    finding.culprit(server.name)
        .since(server.since)
        .markReportedByApi()
        .text(phrase("{0} server out of Raft in {1}: {2}", site.traits().name, site.name,
                     server.name))
        .evidence(phrase("The HTTP API reports no leader on {0}", server.name))
        .evidence(site.describeServers())
        .evidence(
            formatLabeledNames(phrase("Raft peers, including any non-voters"), site.api->peers))
        .advice(advice);
    if (!server.isConfirmed) {
        finding.markTentative();
    }
}

void reportDetachedServers(const RuleContext& context, Reporter& out) {
    for (const Site& site : SiteTracker::listSites(context)) {
        for (const DetachedServer& server : site.detached) {
            reportDetachedServer(context.snapshot, site, server, out.add(server.name));
        }
    }
}

/// Only the server's own answer shows that it has a leader again.
Retest checkOwnAnswerRetest(const RuleContext& context, const Finding& finding) {
    for (const Site& site : SiteTracker::listSites(context)) {
        const OwnAnswer* own = site.api ? site.api->findOwnAnswer(finding.subject) : nullptr;
        if (site.isResponding(finding.subject) && (!own || own->leader.empty())) {
            return context.store.raft.querying.isEnabled ? Retest::Pending : Retest::Off;
        }
    }
    return Retest::Done;
}

}  // namespace

Rule makeOutOfRaftRule() {
    return {
        .code = "out-of-raft",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .precedes = CauseCode::TooFewNodes,
        .cluster = {.report = reportDetachedServers},
        .retest = checkOwnAnswerRetest,
        .detection = Detection::Prompt,
    };
}

}  // namespace swimscope::products
