#include "engine/monitor/diagnosis/input/raft_timing.h"
#include "engine/products/raft/raft_product.h"
#include "engine/products/raft/site_tracker.h"

namespace swimscope::products {

namespace {

Phrase adviseOnSilentApi(const Site& site, const Phrase& api) {
    const std::string_view command = site.traits().servers->raftPeersCommand;
    // A client forwards the query to a server, and waits if it reaches none.
    if (site.failedQuery->isStalled) {
        return phrase(
            "Check that the servers have a leader and that their RPC port is reachable. On a "
            "server, run: {0}",
            command);
    }
    return phrase(
        "Check the HTTP API at {0}, and that the servers have a leader and can reach each other. "
        "On a server, run: {1}",
        api, command);
}

void reportUnknownLeaders(const RuleContext& context, Reporter& out) {
    for (const Site& site : SiteTracker::listSites(context)) {
        if (!site.silentSince || site.lastLeader.empty() || site.outage != Site::Outage::None) {
            continue;
        }
        if (context.snapshot.now() < *site.silentSince + kRaftSilenceTime) {
            continue;
        }
        const RaftQueried& query = *site.failedQuery;
        const Phrase api = query.isFromUrl() ? phrase("the configured URL")
                                             : base::verbatim(query.agent.toString());
        out.add(site.key)
            .since(*site.silentSince)
            .text(phrase("Leader unknown in {0}: the HTTP API no longer answers", site.name))
            .evidence(phrase("Last reported leader: {0}", site.lastLeader))
            .evidence(phrase("The query of the HTTP API at {0} failed: {1}", api, *query.error))
            .evidence(formatServerCount(site.responding.size(), site.size(), site.expect))
            .advice(adviseOnSilentApi(site, api));
    }
}

/// Only an answer or a confirmed outage shows the leader again.
Retest checkLeaderRetest(const RuleContext& context, const Finding& finding) {
    for (const Site& site : SiteTracker::listSites(context)) {
        if (site.key == finding.subject && !site.api && !site.raft.isLeaderless) {
            return context.store.raft.querying.isEnabled ? Retest::Pending : Retest::Off;
        }
    }
    return Retest::Done;
}

}  // namespace

Rule makeLeaderUnknownRule() {
    return {
        .code = "leader-unknown",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .precedes = CauseCode::TooFewNodes,
        .cluster = {.report = reportUnknownLeaders},
        .retest = checkLeaderRetest,
        .detection = Detection::Prompt,
    };
}

}  // namespace swimscope::products
