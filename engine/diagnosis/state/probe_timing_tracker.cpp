#include "engine/diagnosis/state/probe_timing_tracker.h"

#include <algorithm>
#include <vector>

#include "engine/diagnosis/limits.h"
#include "engine/diagnosis/thresholds.h"

namespace swimscope::diagnosis {

std::optional<base::Duration> ProbeTiming::probeTimeout() const {
    std::vector<base::Duration> sorted(nackDelays.begin(), nackDelays.end());
    std::ranges::sort(sorted);
    const auto confirmed = std::ranges::adjacent_find(
        sorted, [](auto shorter, auto longer) { return longer <= shorter * kMaxTimeoutSpread; });
    return confirmed == sorted.end() ? std::nullopt : std::optional(*confirmed);
}

std::optional<poller::ProbeCount> ProbeTiming::total() const {
    poller::ProbeCount sum;
    for (const poller::ProbeCount& count : probeCounts) {
        sum.probes += count.probes;
        sum.period += count.period;
    }
    return probeCounts.size() < kMinRateSamples ? std::nullopt : std::optional(sum);
}

/// Returns the node's entry, or null if the limit is reached.
ProbeTiming* ProbeTimingTracker::recordNack(const std::string& node,
                                            std::optional<base::Duration> delay) {
    if (!canTrack(m_timings, node)) {
        return nullptr;
    }
    ProbeTiming& timing = m_timings[node];
    if (delay) {
        timing.nackDelays.push_back(*delay);
        if (timing.nackDelays.size() > kMaxTimeoutSamples) {
            timing.nackDelays.pop_front();
        }
    }
    return &timing;
}

void ProbeTimingTracker::handleLinkProbe(const poller::LinkProbed& probe) {
    if (probe.probeTimeout) {
        recordNack(probe.from, probe.probeTimeout);
    }
}

void ProbeTimingTracker::handleReverseProbe(base::Instant now,
                                            const poller::ReverseProbeReceived& probe) {
    if (probe.restarted) {
        m_timings.erase(probe.node);
        handleFault(now);
    }
    ProbeTiming* timing = recordNack(probe.node, probe.probeTimeout);
    if (timing && probe.probeCount && now - probe.probeCount->period >= m_recoveredAt) {
        timing->probeCounts.push_back(*probe.probeCount);
        if (timing->probeCounts.size() > kMaxRateSamples) {
            timing->probeCounts.pop_front();
        }
    }
}

void ProbeTimingTracker::prune(const PruneCriteria& criteria) {
    std::erase_if(m_timings,
                  [&criteria](const auto& entry) { return criteria.isDeparted(entry.first); });
}

void ProbeTimingTracker::handleFault(base::Instant now) {
    // No count is stored before m_recoveredAt.
    if (now >= m_recoveredAt) {
        for (auto& [name, timing] : m_timings) {
            // The fault began before it was noticed, so the latest counts may already reflect it.
            for (base::Duration dropped{};
                 dropped < kLifeguardRecoveryTime && !timing.probeCounts.empty();
                 timing.probeCounts.pop_back()) {
                dropped += timing.probeCounts.back().period;
            }
        }
    }
    m_recoveredAt = now + kLifeguardRecoveryTime;
}

}  // namespace swimscope::diagnosis
