#include <set>

#include "engine/products/dskit/ring_rules.h"

namespace swimscope::products {

namespace {

void reportSkewedClocks(const RuleContext& context, Reporter& out) {
    std::set<std::string_view> reported;
    for (const auto& [key, ring] : findDskit(context).tracker().rings()) {
        for (const auto& [id, instance] : ring.instances) {
            if (instance.heartbeat != RingTracker::Heartbeat::Skewed ||
                !reported.insert(instance.node).second) {
                continue;
            }
            // Rounding keeps the text stable, because each estimate differs by a few seconds.
            const Phrase offset = formatDuration(
                std::chrono::round<std::chrono::duration<std::int64_t, std::ratio<30>>>(
                    std::chrono::abs(instance.skew)));
            const bool isAhead = instance.skew > base::Duration{};
            FindingBuilder& finding = out.add(instance.node);
            finding.culprit(instance.node)
                .text(isAhead ? phrase("Clock skew: {0} is ahead of its peers", instance.node)
                              : phrase("Clock skew: {0} is behind its peers", instance.node))
                .evidence(
                    phrase("The heartbeats in {0} advance, but differ by about {1} from those "
                           "of the other instances",
                           key, offset))
                .advice(
                    phrase("Check time synchronization (NTP) on the host of {0}. An offset beyond "
                           "the heartbeat timeout makes running instances appear unhealthy.",
                           instance.node));
            if (instance.skew <= -kRingHeartbeatTimeout) {
                finding.evidence(
                    phrase("With the default heartbeat timeout, peers treat {0} as unhealthy "
                           "although it is running",
                           instance.node));
            }
        }
    }
}

}  // namespace

Rule makeClockSkewRule() {
    return {
        .code = "clock-skew",
        .severity = Severity::Warning,
        .cluster = {.report = reportSkewedClocks},
        .recoveryTime = kSporadicSampleTime,
    };
}

}  // namespace swimscope::products
