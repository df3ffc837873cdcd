#include <algorithm>

#include "engine/monitor/diagnosis/rules/lifecycle/gone_nodes.h"
#include "engine/monitor/diagnosis/rules/lifecycle/removal.h"
#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

/// Returns the name of the node's pod if that pod is no longer running, or else an empty string.
std::string findEndedPod(const PodTracker& pods, std::string_view node) {
    const auto pod = pods.podNames.find(node);
    if (pod == pods.podNames.end() ||
        std::ranges::count(pods.list.pods, pod->second, &Pod::name) > 0) {
        return {};
    }
    return pod->second;
}

/// Returns true if the peers have recently listed a dead node again, although its port has never
/// answered. Either the node runs behind a firewall, or a peer has spread a stale member list.
bool wasListedAgain(base::Instant now, const NodeEvidence& node) {
    const MemberStatus& status = node.status;
    const std::optional<Absence>& absence = status.history()->currentAbsence;
    if (!absence || status.lastResponseTime() || status.isStartTimeEstimated()) {
        return false;
    }
    // The absence of such a node begins with its first verdict of dead, and only a response ends
    // it. Soon after that time, a lagging member list can also interrupt the verdict.
    const base::Instant diedAt = status.verdictSince();
    return diedAt > absence->from + kAfterEffectTime && now < diedAt + kMaxConvergenceTime;
}

Phrase formatDownTitle(const MemberStatus& node, const Phrase& reason) {
    if (node.role()->isServer()) {
        return phrase("{0} server down: {1} ({2})", node.role()->product, node.name(), reason);
    }
    return phrase("Node down: {0} ({1})", node.name(), reason);
}

/// The evidence has the number of nodes that mark the node dead, because that number changes.
Phrase formatUnreachableTitle(const MemberStatus& node) {
    if (node.role()->isServer()) {
        return phrase("{0} server unreachable from here: {1} (marked dead)", node.role()->product,
                      node.name());
    }
    return phrase("Node unreachable from here: {0} (marked dead)", node.name());
}

void reportDeadNode(const RuleContext& context, const NodeEvidence& node, FindingBuilder& finding) {
    const MemberStatus& status = node.status;
    const std::string_view name = node.name();
    const Product& product = findNodeProduct(context, status);
    const bool hasExited = node.facts.has(Fact::ProcessExited);
    const std::string endedPod = findEndedPod(context.store.pods, name);
    if (!endedPod.empty()) {
        finding.text(formatDownTitle(status, phrase("pod not running")));
    } else if (!hasExited) {
        finding.text(formatUnreachableTitle(status));
    } else if (node.facts.has(Fact::Refused)) {
        finding.text(formatDownTitle(status, phrase("connection refused")));
    } else {
        finding.text(formatDownTitle(status, phrase("address reused")));
    }
    finding.evidence(node.impact);
    if (node.facts.has(Fact::RemovedServer)) {
        describeRemovedServer(node, finding);
    } else if (node.facts.has(Fact::VerdictDead)) {
        finding.sinceVerdict(status);
    }
    // More suspicions would displace the direct evidence from the first lines.
    if (const auto suspicions = context.store.suspicions.openSuspicions(name);
        !suspicions.empty()) {
        finding.evidence(formatEvidence(suspicions.front(), context.store.self));
    }
    const Tally tally = context.snapshot.matrix().tally(node.member);
    const std::string command = product.formatForceLeave(name, *status.role());
    if (!endedPod.empty()) {
        finding.advice(
            phrase("Check why pod {0} ended without a graceful leave. In its namespace, run "
                   "\"kubectl events --for pod/{0}\".",
                   endedPod));
    } else if (!hasExited) {
        finding.advice(
            phrase("Check from another host whether {0} is running, because a partition looks the "
                   "same from here. If it is, check the routes to it, and that no firewall blocks "
                   "inbound TCP and UDP on its gossip port {1}.",
                   name, status.address().port));
    } else if (wasListedAgain(context.snapshot.now(), node)) {
        finding.advice(
            phrase("Restart {0} unless it is running. If it is, check that no firewall rejects "
                   "inbound TCP "
                   "and UDP on its gossip port {1}.",
                   name, status.address().port));
    } else if (node.facts.has(Fact::RemovedServer)) {
        finding.advice(
            phrase("Restart {0} with its data directory, and check its log and the system log for "
                   "why it exited.",
                   name));
    } else if (tally.liveCount() > 0 || !node.facts.has(Fact::VerdictDead)) {
        finding.advice(
            phrase("Restart {0} unless it is already starting, and check its log and the system "
                   "log for why it exited. Do not remove it yet, "
                   "because some nodes may still list it as alive or suspect.",
                   name));
    } else if (!canAdviseRemoval(context, name) && !status.role()->isServer()) {
        finding.advice(
            phrase("Restart {0}, and check its log and the system log for why it exited.", name));
    } else if (!canAdviseRemoval(context, name)) {
        finding.advice(
            phrase("Restart {0} with its data directory, and check its log and the system log for "
                   "why it exited. Do not remove it unless the servers "
                   "have a leader.",
                   name));
    } else if (&product == &context.products().plain()) {
        finding.advice(
            phrase("Restart {0}, and check its log and the system log for why it exited. If the "
                   "exit was planned, make the program call Leave "
                   "before Shutdown, because peers treat any other exit as a failure.",
                   name));
    } else if (command.empty()) {
        finding.advice(
            phrase("Restart {0}, and check its log and the system log for why it exited. If it is "
                   "permanently gone, no action is needed because "
                   "the cluster reaps it automatically.",
                   name));
    } else {
        finding
            .advice(phrase("Restart {0}, and check its log and the system log for why it exited. "
                           "If it is permanently gone, run: {1}",
                           name, command))
            .markRemovalAdvised();
    }
}

}  // namespace

Rule makeDeadRule() {
    using enum Fact;
    return {
        .code = "dead",
        .severity = Severity::Warning,
        .explains = kNoContactSymptoms,
        .node = {.requiresAll = {FailureConfirmed},
                 .requiresAny = {ProcessExited, HostSilent},
                 .excludedBy = {Answers, IsVisitor, HasSuccessor, Restarted, AddressContested,
                                AddressInvalid, AddressHostLocal, OtherFamily},
                 .report = reportDeadNode},
        // This clause runs first and explains the symptoms, so a gone node has no other finding.
        .cluster = {.report = reportGoneNodes},
        .groupTitle = base::Template<2>("{0} nodes down: {1}"),
        .groupAdvice = base::Template<1>(
            "Check {0} for a common cause, such as a partition, a host or a deployment, before you "
            "restart the nodes. If a process has exited, its log and the system log record why."),
        .candidate = {.name = phrase("process or host down"),
                      .requiresAny = {ReportedDead, ReportedSuspect, Reaped, PortClosed, Refused,
                                      NoRoute},
                      .excludedBy = {ReachedByPeers},
                      .check = phrase("A connection to the node, and the reports of its peers")},
        .probes = {Probe::Poll, Probe::AddressLookup},
        .detection = Detection::Prompt,
        .page = Headline::Page::Nodes,
    };
}

}  // namespace swimscope::diagnosis
