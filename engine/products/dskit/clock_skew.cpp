#include <set>

#include "engine/common/base/format.h"
#include "engine/products/dskit/ring_rules.h"
#include "engine/products/future_timestamp.h"

namespace swimscope::products {

namespace {

void reportSkewedClock(const std::string& key, const RingTracker::Instance& instance,
                       Reporter& out) {
    // Rounding keeps the text stable, because each estimate differs by a few seconds.
    const Phrase offset =
        formatDuration(std::chrono::round<std::chrono::duration<std::int64_t, std::ratio<30>>>(
            std::chrono::abs(instance.skew)));
    const bool isAhead = instance.skew > base::Duration{};
    FindingBuilder& finding = out.add(instance.node);
    finding.culprit(instance.node)
        .text(isAhead ? phrase("Clock skew: {0} is ahead of its peers", instance.node)
                      : phrase("Clock skew: {0} is behind its peers", instance.node))
        .evidence(phrase("The heartbeats in {0} advance, but differ by about {1} from those "
                         "of the other instances",
                         key, offset))
        .advice(phrase("Check time synchronization (NTP) on the host of {0}. An offset beyond "
                       "the heartbeat timeout makes running instances appear unhealthy.",
                       instance.node));
    if (instance.skew <= -kRingHeartbeatTimeout) {
        finding.evidence(
            phrase("With the default heartbeat timeout, peers treat {0} as unhealthy "
                   "although it is running",
                   instance.node));
    }
}

/// See dskit, ring/model.go, maxFutureTimestampSkew.
Phrase describeFutureEntryEffect() {
    return phrase(
        "Since October 2026, dskit replaces an entry that is over 10 minutes ahead with "
        "the next valid update. Older versions keep the entry until its date, even after a "
        "restart or Forget.");
}

void reportFutureHeartbeat(const std::string& key, const RingTracker::Instance& instance,
                           Reporter& out) {
    const std::string& id = instance.entry.id;
    const base::WallTime date{std::chrono::seconds(instance.entry.heartbeat)};
    out.add(instance.node)
        .culprit(instance.node)
        .text(phrase("Heartbeat in the future: {0}", id))
        .evidence(phrase("The entry in {0} is dated {1}", key,
                         base::formatTime(date, base::TimeStyle::Utc)))
        .evidence(describeFutureEntryEffect())
        .advice(phrase("Check the clocks of {0} and of this host. If they are right and the entry "
                       "stays, upgrade the product, move the ring to a new key prefix, or wait "
                       "until that date.",
                       id));
}

void reportSkewedClocks(const RuleContext& context, const RingTracker& tracker, Reporter& out) {
    using enum RingTracker::Heartbeat;
    std::set<std::string_view> reported;
    for (const auto& [key, ring] : tracker.rings()) {
        for (const auto& [id, instance] : ring.instances) {
            const bool isMisdated = instance.heartbeat == Skewed || instance.heartbeat == Future;
            if (!isMisdated || reported.contains(instance.node)) {
                continue;
            }
            reported.insert(instance.node);
            if (instance.heartbeat == Skewed) {
                reportSkewedClock(key, instance, out);
                continue;
            }
            reportFutureHeartbeat(key, instance, out);
            // The next heartbeat would show that the clock is still wrong.
            const base::Instant due = instance.heartbeatSince + kHeartbeatWatchTime;
            if (instance.liveAddress && context.snapshot.now() < due) {
                out.rechecks().add(due);
            }
        }
    }
}

}  // namespace

void reportRingClocks(const RuleContext& context, const DskitTracker& dskit, Reporter& out) {
    const RingTracker& tracker = dskit.tracker();
    reportSkewedClocks(context, tracker, out);
    const std::vector<FutureEntry> entries = tracker.listFutureEntries();
    if (entries.empty()) {
        return;
    }
    describeFutureEntries(phrase("ring entries"), entries, tracker.clocks(),
                          out.add("ring-entries"))
        .evidence(describeFutureEntryEffect())
        .advice(phrase("Check the clocks of this host and of the nodes. If they are right and the "
                       "entries stay, upgrade the product, move the ring to a new key prefix, or "
                       "wait until that date."));
}

}  // namespace swimscope::products
