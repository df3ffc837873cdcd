#include "engine/monitor/diagnosis/rules/application/graceful_restart.h"
#include "engine/monitor/diagnosis/rules/application/outage.h"
#include "engine/monitor/diagnosis/rules/registry.h"
#include "engine/monitor/diagnosis/status/unreachable_node.h"
#include "engine/products/raft/raft_product.h"
#include "engine/products/raft/site_tracker.h"

namespace swimscope::products {

namespace {

bool isDeadOrHung(const Facts& facts) {
    return findRule(CauseCode::Dead).node.matches(facts) ||
           findRule(CauseCode::Hung).node.matches(facts);
}

/// Returns true while further polls may show that the server is dead or hung, or has returned.
bool isServerBeingExamined(const RuleContext& context, const MemberStatus& server) {
    const ClusterSnapshot& snapshot = context.snapshot;
    if (snapshot.isOneShot()) {
        return false;
    }
    if (server.lastResponseTime() > snapshot.now() - kSilenceTestTime) {
        return true;
    }
    const Reachability* reach = snapshot.reachability().find(server.name());
    if (!reach || !reach->isFetchFailing()) {
        const bool canPoll = context.store.probingSince || !server.address().ip.empty();
        return canPoll && context.store.firstResponseAt > snapshot.now() - kFirstResultsTime;
    }
    const Facts facts = context.factsOf(server.name());
    if (facts.hasAny({Fact::RemovedServer, Fact::FailedTogether})) {
        return false;
    }
    // A symptom reports the server in the meantime.
    return std::ranges::any_of(listCandidates(facts), [](const Candidate& candidate) {
        return candidate.cause == CauseCode::Dead || candidate.cause == CauseCode::Hung;
    });
}

void describeMissingServer(const RuleContext& context, const Site& site, const MemberStatus& server,
                           FindingBuilder& finding) {
    const std::string_view name = server.name();
    if (isOnlyUnreachable(server) && context.factsOf(name).has(Fact::FetchFailed)) {
        finding
            .text(phrase("{0} server in {1} unreachable from here: {2}", site.traits().name,
                         site.name, name))
            .advice(phrase("Check from another host whether {0} is running, because a partition "
                           "looks the same from here. If it has stopped, restore it.",
                           name));
        return;
    }
    finding.text(phrase("{0} server lost in {1}: {2}", site.traits().name, site.name, name))
        .advice(phrase(
            "Check why {0} is missing, and restore it unless another server replaces it.", name));
}

void reportLostServer(const RuleContext& context, const Site& site, const std::string& name,
                      FindingBuilder& finding) {
    const ClusterSnapshot& snapshot = context.snapshot;
    const MemberStatus& server = *findStatus(snapshot, name);
    finding.culprit(name).evidence(site.describeLoss(name));
    dateOutage(snapshot, {name}, finding);
    if (server.verdict() != Verdict::Alive && server.isStartTimeEstimated()) {
        finding.markStartUnobserved();
    }
    // A server that had left before monitoring began may have failed and been forced to leave.
    const bool wasLeaveObserved = server.verdict() == Verdict::Left && server.wasEverListed() &&
                                  !server.isStartTimeEstimated();
    if (const MemberStatus* renamed = findRenamedServer(snapshot, name)) {
        finding.text(phrase("{0} server lost in {1}: {2}", site.traits().name, site.name, name))
            .advice(adviseOnRenamedServer(site, *renamed, name));
        return;
    }
    if (!wasLeaveObserved || server.history()->failedAt) {
        describeMissingServer(context, site, server, finding);
        if (isServerBeingExamined(context, server)) {
            finding.markTentative();
        }
        return;
    }
    finding
        .text(phrase("{0} server left gracefully in {1}: {2}", site.traits().name, site.name, name))
        .advice(phrase("Check whether {0} was meant to leave. If so, add another server or lower "
                       "bootstrap_expect.",
                       name));
    if (site.lost.size() == 1 && isRestartExpected(server, snapshot.now())) {
        finding.markTentative();
    }
}

void reportClientsWithoutServer(const ClusterSnapshot& snapshot, const Site& site,
                                FindingBuilder& finding) {
    std::vector<std::string> clients = snapshot.responderNames(site.pool->responders);
    std::erase_if(clients, [&](const auto& name) { return isVisitor(snapshot, name); });
    finding.culprits(site.lost.empty() ? clients : site.lost)
        .affected(clients)
        .text(plural(clients.size(), "{0} client lists no live server: {1}",
                     "{0} clients list no live server: {1}", site.traits().name,
                     formatList(clients, 3)))
        .evidence(phrase("No server has been polled, so the servers may be running"))
        .advice(phrase("Check the join addresses (retry_join) of {0} and the network path to the "
                       "servers. To check the servers, connect to one of them.",
                       formatList(clients, 3)));
}

/// Reports the servers that may be running, but are not part of the Raft cluster.
void reportUnusedServers(const RuleContext& context, const Site& site, Reporter& out) {
    for (const std::string& name : site.outsideRaft) {
        if (std::ranges::count(site.detached, name, &DetachedServer::name) > 0) {
            continue;
        }
        out.add(name)
            .culprit(name)
            .severity(Severity::Info)
            .text(phrase("Alive, but not in the Raft peer set of {0}: {1}", site.name, name))
            .evidence(
                formatLabeledNames(phrase("Raft peers, including any non-voters"), site.api->peers))
            .advice(phrase("Check the log of the leader {0} for errors about adding {1}.",
                           site.api->leader, name));
    }
    if (site.responding.size() + site.lost.size() < site.expect) {
        FindingBuilder& finding = out.add(site.key);
        finding.culprits(site.unjoined)
            .affected(site.responding)
            .text(phrase("Fewer {0} servers than expected in {1}", site.traits().name, site.name))
            .evidence(site.describeServers())
            .advice(phrase("Check that all {0} servers are running and have joined {1}.",
                           site.expect, formatList(site.responding)));
        // A lookup may still identify the missing servers.
        if (!site.untagged.empty() &&
            context.store.isAwaitingFirstContacts(context.snapshot.now())) {
            finding.markTentative();
        }
    }
}

void reportLostServers(const RuleContext& context, Reporter& out) {
    for (const Site& site : SiteTracker::listSites(context)) {
        if (site.isUnobserved) {
            reportClientsWithoutServer(context.snapshot, site, out.add(site.key));
            continue;
        }
        for (const std::string& name : site.lost) {
            if (!isDeadOrHung(context.factsOf(name))) {
                reportLostServer(context, site, name, out.add(name));
            }
        }
        if (site.outage != Site::Outage::Confirmed && !site.hasBootstrapConflict) {
            reportUnusedServers(context, site, out);
        }
    }
}

/// Only the info about a server outside the peer set needs the HTTP API.
Retest checkPeerSetRetest(const RuleContext& context, const Finding& finding) {
    for (const Site& site : SiteTracker::listSites(context)) {
        const bool isPeer = site.api && std::ranges::count(site.api->peers, finding.subject) > 0;
        if (finding.severity == Severity::Info && site.isResponding(finding.subject) && !isPeer) {
            return context.store.raft.querying.isEnabled ? Retest::Pending : Retest::Off;
        }
    }
    return Retest::Done;
}

}  // namespace

Rule makeServerLostRule() {
    return {
        .code = "server-lost",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .precedes = CauseCode::TooFewNodes,
        .cluster = {.report = reportLostServers},
        .groupTitle = base::Template<2>("{0} servers lost or unreachable: {1}"),
        .groupAdvice = base::Template<1>(
            "Check from another host whether {0} are running. Restore those that have stopped, "
            "unless another server replaces them."),
        .retest = checkPeerSetRetest,
        .detection = Detection::Prompt,
    };
}

}  // namespace swimscope::products
