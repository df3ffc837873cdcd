#include <algorithm>
#include <cmath>

#include "engine/diagnosis/rules/configuration/node_groups.h"
#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

/// Returns the name of the memberlist default configuration with the closest probe timeout.
std::string_view classifyTiming(base::Duration probeTimeout) {
    if (probeTimeout < kMaxLocalProbeTimeout) {
        return "local";
    }
    return probeTimeout < kMaxLanProbeTimeout ? "LAN" : "WAN";
}

/// Returns true if the node is overloaded or stalls, which also delays its nacks.
bool hasRecentDelays(const PathRecord& path, base::Instant now) {
    const base::Instant recently = now - kStallWindow;
    return path.lateAt > recently ||
           (!path.stalls.empty() && path.stalls.back().endedAt > recently);
}

/// Returns true if the node belongs to `pool` and its measurements reflect its settings.
bool hasComparableTiming(const RuleContext& context, const Pool& pool, const std::string& name) {
    const auto member = context.snapshot.matrix().findMember(name);
    const auto listsNode = [&](std::size_t peer) { return context.snapshot.row(*member, peer); };
    if (!member || std::ranges::none_of(pool.responders, listsNode)) {
        return false;
    }
    const PathRecord* path = context.store.paths.find(name);
    if (path && hasRecentDelays(*path, context.snapshot.now())) {
        return false;
    }
    const MemberStatus& status = context.snapshot.status(*member);
    return status.verdict() == Verdict::Alive && !status.isSwimscopeNode() &&
           !context.factsOf(name).hasAny({Fact::PathSlow, Fact::AcksInBursts, Fact::Unresponsive});
}

void reportProbeTimeouts(const RuleContext& context, const Pool& pool, Reporter& out) {
    const auto& timings = context.store.timings.all();
    std::map<std::string_view, std::vector<std::string>> groups;
    for (const auto& [name, timing] : timings) {
        if (timing.probeTimeout() && hasComparableTiming(context, pool, name)) {
            groups[classifyTiming(*timing.probeTimeout())].push_back(name);
        }
    }
    const auto* majority = findMajorityGroup(groups);
    for (const auto& [profile, names] : groups) {
        if (!majority || profile == majority->first) {
            continue;
        }
        for (const std::string& name : names) {
            // On a loaded host, some nacks are late. With another preset, none has the usual delay.
            const auto isUsual = [majority](base::Duration delay) {
                return classifyTiming(delay) == majority->first;
            };
            const auto& delays = timings.at(name).nackDelays;
            if (delays.size() < kMinTimeoutSamples || std::ranges::any_of(delays, isUsual)) {
                continue;
            }
            out.add(name)
                .text(phrase("Timing mismatch: {0} uses {1} timing, most nodes use {2}", name,
                             profile, majority->first))
                .evidence(phrase("Probe timeout of {0}: {1}", name,
                                 formatDuration(*timings.at(name).probeTimeout())))
                .advice(phrase(
                    "Set the same timing preset on all nodes. Mixed timing causes flapping."))
                .culprit(name)
                .markStartUnobserved();
        }
    }
}

void reportProbeRates(const RuleContext& context, const Pool& pool, Reporter& out) {
    std::vector<std::pair<poller::ProbeCount, std::string_view>> counts;
    for (const auto& [name, timing] : context.store.timings.all()) {
        if (const auto total = timing.total(); total && hasComparableTiming(context, pool, name)) {
            counts.emplace_back(*total, name);
        }
    }
    if (counts.size() < kMinSettingGroup) {
        return;
    }
    std::ranges::sort(counts, {}, [](const auto& entry) { return entry.first.perSecond(); });
    const double median = counts[counts.size() / 2].first.perSecond();
    for (const auto& [count, name] : counts) {
        const double expected = median * base::toSeconds(count.period);
        // A node without peers sends no probes, regardless of its settings.
        const bool isProbing = count.probes >= 1;
        const bool isMedianUsable = median <= kMaxProbeRate && expected >= kMinExpectedProbes;
        const double minRatio =
            expected < kPreciseProbeCount ? kLowProbeRateRatio : kPreciseLowProbeRateRatio;
        if (isProbing && isMedianUsable && count.probes < minRatio * expected) {
            out.add(name)
                .text(phrase("Low probe rate: {0}", name))
                .evidence(phrase("Probes in {0}: {1} (cluster median: {2})",
                                 formatDuration(count.period), std::lround(count.probes),
                                 std::lround(expected)))
                .advice(phrase("Check the node's load and timing settings. Either its probe "
                               "interval differs, or a poor health score is slowing its probes."))
                .culprit(name)
                .markStartUnobserved();
        }
    }
}

void reportTimingSettings(const RuleContext& context, Reporter& out) {
    // If many nodes are delayed, the others probably have delays that no ping has shown yet.
    const auto delayed = std::ranges::count_if(context.store.paths.all(), [&](const auto& entry) {
        return hasRecentDelays(entry.second, context.snapshot.now());
    });
    if (static_cast<std::size_t>(delayed) > kMaxSeparateSymptoms) {
        return;
    }
    // Pools have their own timing, as Consul's LAN and WAN pools do.
    for (const Pool& pool : context.evidence.pools) {
        const std::size_t earlier = out.findings().size();
        reportProbeTimeouts(context, pool, out);
        // A different preset changes the probe rate too, and so does a partition, because failed
        // probes raise the health score.
        if (out.findings().size() == earlier &&
            !context.evidence.cluster.hasAny({Fact::GroupsCutOff, Fact::GroupsDisjoint})) {
            reportProbeRates(context, pool, out);
        }
    }
}

}  // namespace

Rule makeSettingDiffersRule() {
    return {
        .code = "setting-differs",
        .severity = Severity::Warning,
        .cluster = {.report = reportTimingSettings},
        // Any fault or restart suspends the counting of probes for kLifeguardRecoveryTime.
        .recoveryTime = kMaxConvergenceTime,
    };
}

}  // namespace swimscope::diagnosis
