#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

void reportStoppedHeartbeat(const std::string& key, const RingTracker::Instance& instance,
                            FindingBuilder& finding) {
    const apps::RingInstance& entry = instance.entry;
    finding.text(phrase("Unhealthy ring instance: {0} (heartbeat stopped)", entry.id))
        .evidence(plural(entry.tokenCount, "The instance is {0} in {1} and owns {2} token",
                         "The instance is {0} in {1} and owns {2} tokens", entry.state, key,
                         entry.tokenCount))
        .evidence(phrase("Last heartbeat: {0}",
                         formatUtcTime(apps::WallTime(std::chrono::seconds(entry.heartbeat)))));
    if (instance.liveAddress) {
        finding.evidence(phrase("The node is alive in gossip, and other heartbeats advance"))
            .advice(phrase("Check the log and the clock of {0}. Requests for its tokens can fail.",
                           entry.id));
    } else {
        finding.evidence(phrase("Gossip does not list the node as alive"))
            .advice(phrase("Check whether {0} is still running. If it is permanently gone, select "
                           "Forget on the ring page. Until then, requests for its tokens can fail.",
                           entry.id));
    }
}

/// Writes need a majority of the replicas, so they fail if at most half the ingesters are healthy.
Severity rateRing(const std::string& key, const RingTracker::Ring& ring) {
    std::size_t total = 0;
    std::size_t healthy = 0;
    for (const auto& [id, instance] : ring.instances) {
        const bool isStopped = instance.heartbeat == RingTracker::Heartbeat::Stopped;
        total += instance.entry.state == "LEFT" ? 0 : 1;
        healthy += instance.entry.state == "ACTIVE" && !isStopped ? 1 : 0;
    }
    // Loki, Mimir and Tempo store the ingester ring under the key "ring", after a prefix.
    const bool isIngesterRing = key == "ring" || key.ends_with("/ring");
    return isIngesterRing && 2 * healthy <= total ? Severity::Critical : Severity::Warning;
}

void reportUnhealthyInstances(const RuleContext& context, Reporter& out) {
    const RingTracker& tracker = context.store.appStates.ringHealth();
    for (const auto& [key, ring] : tracker.rings()) {
        const Severity severity = rateRing(key, ring);
        for (const auto& [id, instance] : ring.instances) {
            const std::string& state = instance.entry.state;
            // The latest response may be from a node that is cut off from a running instance.
            const bool isCutOff =
                !instance.liveAddress && isRunningPeer(context.snapshot, instance.node);
            if (instance.heartbeat == RingTracker::Heartbeat::Stopped && !isCutOff) {
                reportStoppedHeartbeat(
                    key, instance,
                    out.add(key + "|" + id).culprit(instance.node).severity(severity));
            } else if (state == "LEAVING" || state == "JOINING" || state == "PENDING") {
                const bool isStuck =
                    tracker.updatedAt() >= instance.stateSince + kRingTransitionTimeout;
                out.add(key + "|" + id)
                    .culprit(instance.node)
                    .severity(isStuck ? severity : Severity::Info)
                    .text(isStuck ? phrase("Unhealthy ring instance: {0} (stuck in {1})", id, state)
                                  : phrase("Ring instance not active: {0} ({1})", id, state))
                    .evidence(
                        phrase("The instance is {0} in {1} and receives no writes", state, key))
                    .advice(phrase(
                        "Check the log of {0} for a startup or shutdown that does not finish.",
                        id));
            }
            if (instance.heartbeat == RingTracker::Heartbeat::Undecided) {
                context.snapshot.requestRecheck(tracker.updatedAt() + kHeartbeatSlack);
                out.request(Probe::Poll, instance.node);
            }
        }
    }
}

}  // namespace

Rule makeRingUnhealthyRule() {
    using enum Fact;
    return {
        .code = "ring-unhealthy",
        .severity = Severity::Warning,
        .kind = RuleKind::Impact,
        .explains = {Reaped},
        .cluster = {.report = reportUnhealthyInstances},
    };
}

}  // namespace swimscope::diagnosis
