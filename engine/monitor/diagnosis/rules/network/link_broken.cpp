#include <algorithm>

#include "engine/monitor/diagnosis/rules/network/group_text.h"
#include "engine/monitor/diagnosis/state/flapping.h"

namespace swimscope::diagnosis {

namespace {

/// Reports repeated mutual suspicions, if no probe has tested the links and no node has a fault
/// that explains them. While a UDP test could decide, the rule `flapping` reports them and offers
/// it.
void reportUntestedLinks(const RuleContext& context, Reporter& out) {
    if (context.store.isUdpWithheld) {
        return;
    }
    const Facts& cluster = context.evidence.cluster;
    const auto hasOtherCause = [](const auto& entry) {
        return entry.second.facts.hasAny({Fact::PingLoss, Fact::NoAck, Fact::PathSlow,
                                          Fact::AcksInBursts, Fact::LargePingsLost});
    };
    if (!cluster.has(Fact::MutualSuspicions) || !context.store.links.all().empty() ||
        std::ranges::any_of(context.evidence.nodes, hasOtherCause)) {
        return;
    }
    const std::vector<std::string>& targets = context.store.suspicions.mutuallySuspectedNodes();
    FindingBuilder& finding = out.add("cluster").severity(Severity::Critical);
    finding.text(phrase("Connectivity failure: some nodes cannot reach each other"))
        .evidence(phrase(
            "These nodes respond to Swimscope but are repeatedly suspected by their peers: {0}",
            formatList(targets, 12)))
        .evidence(phrase("The links were not tested, because indirect probes need UDP"))
        .advice(
            phrase("Check routing, firewalls and packet loss between {0}. Do not remove any node.",
                   formatList(targets)));
    for (const std::string& target : targets) {
        finding.culprit(target).sampledAt(findLastRecovery(*findStatus(context.snapshot, target)));
    }
    addAffectedNodes(context, finding);
}

bool isDirectionUntested(const LinkResults& results) {
    return results.failures > 0 && results.isOneWayTestPending && !results.oneWayDelivered;
}

/// Links that fail at the same time usually have one cause, so they form one finding.
void reportSingleLinks(const std::vector<const LinkTracker::Links::value_type*>& broken,
                       FindingBuilder& finding) {
    if (broken.size() > 1) {
        std::vector<std::string> pairs;
        for (const auto* entry : broken) {
            const auto& [first, second] = entry->first;
            finding.culprit(first).culprit(second).link({first, second});
            pairs.push_back(first + " – " + second);
        }
        finding
            .text(phrase("Links down: {0} pairs of nodes cannot reach each other", broken.size()))
            .evidence(phrase("Affected pairs: {0}", formatList(pairs, 12)))
            .advice(phrase("Check the firewalls, routes and NAT on the links {0}. Other nodes "
                           "relay their gossip and probes.",
                           formatList(pairs, 3)));
        return;
    }
    const auto& [names, link] = *broken.front();
    const auto [from, to] =
        link.forward.failures > 0 ? names : std::pair(names.second, names.first);
    finding
        .text(link.forward.failures > 0 && link.back.failures > 0
                  ? phrase("Link down: {0} and {1} cannot reach each other", from, to)
                  : phrase("Link down: {0} cannot reach {1} (reverse not measured yet)", from, to))
        .advice(phrase("Check firewalls and routing between {0} and {1}, starting with UDP. "
                       "Other nodes relay their gossip and probes.",
                       from, to))
        .culprit(from)
        .culprit(to)
        .link({from, to});
}

void reportBrokenLinks(const RuleContext& context, Reporter& out) {
    reportUntestedLinks(context, out);
    const LinkPattern& links = context.evidence.connectivity.links;
    for (const auto& [name, peers] : links.peersOfFaultyNodes) {
        FindingBuilder& finding = out.add(name).sampledAt(links.lastFailureAt);
        for (const std::string& peer : peers) {
            finding.link({name, peer});
        }
        finding.text(phrase("Links down: {0} cannot reach some of its peers", name))
            .evidence(phrase("Unreachable peers: {0}", formatList(peers, 12)))
            .advice(phrase(
                "Check the inbound and outbound firewall rules and the routes of {0} for {1}.",
                name, formatList(peers)))
            .culprit(name)
            .affected(peers);
    }
    std::vector<const LinkTracker::Links::value_type*> broken;
    for (const auto* entry : links.failedLinks) {
        const PeerLink& link = entry->second;
        const bool isFullyTested =
            !isDirectionUntested(link.forward) && !isDirectionUntested(link.back);
        if (!links.touchesFaultyNode(*entry) && !link.findOnlyFailedDirection() && isFullyTested) {
            broken.push_back(entry);
        }
    }
    if (!broken.empty()) {
        reportSingleLinks(broken, out.add("links").sampledAt(links.lastFailureAt));
    }
}

}  // namespace

Rule makeLinkBrokenRule() {
    using enum Fact;
    return {
        .code = "link-broken",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = {ReportedDead, ReportedSuspect, Missing, LinkDown, RepeatedRefutes},
        .cluster = {.excludedBy = {AllPathsLossy, GroupsCutOff}, .report = reportBrokenLinks},
        .candidate = {.name = phrase("broken link"),
                      .requiresAny = {LinkDown, RepeatedRefutes},
                      .excludedBy = {PeerLinksWork, PeerLinksFail, GroupsDiverged, FetchFailed},
                      .check = phrase("Indirect probes to and from the node")},
        .probes = {Probe::IndirectProbes},
        .retest = checkLinkRetest,
        .clearTime = kPollRoundTime,
        .overloadSign = OverloadSign::WithOtherCauses,
        .page = Headline::Page::Connectivity,
    };
}

}  // namespace swimscope::diagnosis
