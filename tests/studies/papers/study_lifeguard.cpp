#include <algorithm>
#include <map>
#include <string>

#include "engine/simulator/sim/cluster/cluster.h"
#include "tests/studies/papers/study.h"

namespace swimscope::sim {

namespace {

using namespace std::chrono_literals;

/// Selects which Lifeguard components are enabled.
struct LifeguardVariant {
    const char* name;
    bool probe;
    bool suspicion;
    bool buddy;
};
constexpr LifeguardVariant kVariants[] = {
    {"SWIM", false, false, false},         {"LHA-Probe", true, false, false},
    {"LHA-Suspicion", false, true, false}, {"Buddy", false, false, true},
    {"Lifeguard", true, true, true},
};

swim::Options makeOptions(const LifeguardVariant& variant) {
    swim::Options options = ClusterOptions::defaultNodeOptions(swim::Timing::Lan);
    options.suspicionMult = 5;
    options.suspicionMaxTimeoutMult = variant.suspicion ? 6 : 1;
    options.awarenessMaxMultiplier = variant.probe ? 8 : 1;
    options.buddySystem = variant.buddy;
    return options;
}

/// Counts reported deaths, classified by whether the subject and the observer are slow members.
class DeathCounter final : public RunListener {
public:
    explicit DeathCounter(const Cluster& cluster, std::size_t slowed)
        : m_cluster(cluster), m_slowed(slowed) {}

    void onEvent(const HostEvent& record) override {
        const auto* died = std::get_if<swim::NodeDied>(&record.event);
        if (died == nullptr) {
            return;
        }
        const HostId subject = m_cluster.find(died->member.name());
        if (!isSlow(subject)) {
            ++falsePositives;
            falsePositivesAtHealthy += isSlow(record.observer) ? 0 : 1;
        } else if (!isSlow(record.observer)) {
            detectionTimes[subject].push_back(record.instant);
        }
    }

    std::uint64_t falsePositives = 0;
    std::uint64_t falsePositivesAtHealthy = 0;
    /// For each slow member, the times at which healthy members marked it dead.
    std::map<HostId, std::vector<base::Instant>> detectionTimes;

private:
    bool isSlow(HostId host) const { return host != kNoHost && host <= m_slowed; }

    const Cluster& m_cluster;
    std::size_t m_slowed;
};

struct SlowNodeConfig {
    std::size_t members = 128;
    std::size_t slow = 0;
    base::Duration blocked{};
    base::Duration open{};
    base::Duration length{};
};

struct SlowNodeResult {
    double falsePositives = 0;
    double falsePositivesAtHealthy = 0;
    double messages = 0;
    double bytes = 0;
    std::vector<double> firstSeconds;
    std::vector<double> lastSeconds;
};

SlowNodeResult runExperiment(const LifeguardVariant& variant, const SlowNodeConfig& setting,
                             std::uint64_t seed) {
    ClusterOptions options;
    options.nodes = setting.members;
    options.seed = seed;
    options.converged = true;
    options.node = makeOptions(variant);
    Cluster cluster(options);
    cluster.runFor(15s);
    DeathCounter deaths(cluster, setting.slow);
    cluster.addListener(&deaths);
    const Traffic before = cluster.traffic();
    const base::Instant start = cluster.now();
    for (std::size_t i = 1; i <= setting.slow; ++i) {
        static_cast<void>(
            cluster.apply(Stutter{static_cast<HostId>(i), setting.blocked, setting.open}));
    }
    cluster.runFor(setting.length);
    cluster.removeListener(&deaths);
    const Traffic during = cluster.traffic() - before;
    SlowNodeResult result;
    result.falsePositives = static_cast<double>(deaths.falsePositives);
    result.falsePositivesAtHealthy = static_cast<double>(deaths.falsePositivesAtHealthy);
    result.messages = static_cast<double>(during.datagrams) / static_cast<double>(setting.members);
    result.bytes = static_cast<double>(during.bytes()) / static_cast<double>(setting.members);
    for (const auto& [host, times] : deaths.detectionTimes) {
        result.firstSeconds.push_back(base::toSeconds(times.front() - start));
        if (times.size() >= setting.members - setting.slow) {
            result.lastSeconds.push_back(base::toSeconds(times.back() - start));
        }
    }
    return result;
}

void accumulate(SlowNodeResult& sum, const SlowNodeResult& item) {
    sum.falsePositives += item.falsePositives;
    sum.falsePositivesAtHealthy += item.falsePositivesAtHealthy;
    sum.messages += item.messages;
    sum.bytes += item.bytes;
    sum.firstSeconds.insert(sum.firstSeconds.end(), item.firstSeconds.begin(),
                            item.firstSeconds.end());
    sum.lastSeconds.insert(sum.lastSeconds.end(), item.lastSeconds.begin(), item.lastSeconds.end());
}

/// Returns the experiment settings in which members block and resume repeatedly, like an overloaded
/// host.
std::vector<SlowNodeConfig> repeatedStallConfigs(bool quick) {
    if (quick) {
        return {{32, 2, 16s, 1ms, 60s}, {32, 4, 16s, 1ms, 60s}, {32, 8, 16s, 1ms, 60s}};
    }
    std::vector<SlowNodeConfig> settings;
    for (const std::size_t slow : {4, 8, 16, 32}) {
        for (const base::Duration blocked : {2s, 8s, 16s, 32s}) {
            for (const base::Duration open :
                 {base::Duration(1ms), base::Duration(64ms), base::Duration(1s)}) {
                settings.push_back({128, slow, blocked, open, 120s});
            }
        }
    }
    return settings;
}

/// Returns the experiment settings in which members block once, for longer than the maximum
/// suspicion timeout.
std::vector<SlowNodeConfig> singleStallConfigs(bool quick) {
    if (quick) {
        return {{32, 4, 60s, 1h, 60s}};
    }
    return {{128, 1, 90s, 1h, 90s}, {128, 4, 90s, 1h, 90s}, {128, 8, 90s, 1h, 90s}};
}

double percentage(double part, double whole) {
    return whole > 0 ? 100 * part / whole : 0;
}

}  // namespace

StudyResult runLifeguardStudy(const StudyOptions& options, const StudyProgress& progress) {
    const auto intervals = repeatedStallConfigs(options.quick);
    const auto thresholds = singleStallConfigs(options.quick);
    const std::uint64_t repeats = options.quick ? 1 : 2;
    const double steps = static_cast<double>(std::size(kVariants) * repeats *
                                             (intervals.size() + thresholds.size()));
    double done = 0;
    std::vector<SlowNodeResult> totals;
    std::vector<SlowNodeResult> latencies;
    for (const LifeguardVariant& variant : kVariants) {
        SlowNodeResult total;
        SlowNodeResult latency;
        for (std::uint64_t repeat = 0; repeat < repeats; ++repeat) {
            for (const SlowNodeConfig& setting : intervals) {
                progress(done++ / steps, variant.name);
                accumulate(total, runExperiment(variant, setting, options.seed + repeat));
            }
            for (const SlowNodeConfig& setting : thresholds) {
                progress(done++ / steps, variant.name);
                accumulate(latency, runExperiment(variant, setting, options.seed + repeat));
            }
        }
        totals.push_back(std::move(total));
        latencies.push_back(std::move(latency));
    }

    StudyResult result;
    result.settings = {
        {"nodes", std::to_string(intervals.front().members)},
        {"timing",
         "lan, suspicion multiplier (alpha) 5, maximum multiplier (beta) 6, or 1 without "
         "LHA-Suspicion"},
        {"slow nodes",
         "all incoming and outgoing messages are blocked periodically; timers keep running"},
        {"false positive", "any node marks a node dead that was not slowed"},
        {"runs per component", std::to_string(repeats * intervals.size())},
        {"note",
         "The paper reports a ratio of 50 to 100. The ratio here is higher because the simulated "
         "network causes no false positives, long blocks with short gaps are the worst case for "
         "plain SWIM, and a false positive is counted at every node that receives it."},
        {"seed", std::to_string(options.seed)}};
    StudyTable positives{"False positives",
                         {"component", "total", "% of SWIM", "at healthy nodes", "% of SWIM",
                          "messages per node", "% of SWIM", "bytes per node"},
                         {}};
    StudyTable latency{"Time until a stopped node is declared dead (seconds)",
                       {"component", "first node (median)", "first node (p99)",
                        "all nodes (median)", "all nodes (p99)"},
                       {}};
    for (std::size_t i = 0; i < std::size(kVariants); ++i) {
        const SlowNodeResult& item = totals[i];
        const SlowNodeResult& swim = totals.front();
        positives.rows.push_back(
            {static_cast<double>(i), item.falsePositives,
             percentage(item.falsePositives, swim.falsePositives), item.falsePositivesAtHealthy,
             percentage(item.falsePositivesAtHealthy, swim.falsePositivesAtHealthy), item.messages,
             percentage(item.messages, swim.messages), item.bytes});
        latency.rows.push_back({static_cast<double>(i),
                                computeQuantile(latencies[i].firstSeconds, 0.5),
                                computeQuantile(latencies[i].firstSeconds, 0.99),
                                computeQuantile(latencies[i].lastSeconds, 0.5),
                                computeQuantile(latencies[i].lastSeconds, 0.99)});
        positives.labels.emplace_back(kVariants[i].name);
        latency.labels.emplace_back(kVariants[i].name);
    }
    const double rest = std::max(1.0, totals.back().falsePositives);
    const double restHealthy = std::max(1.0, totals.back().falsePositivesAtHealthy);
    result.metrics = {
        {"falsePositiveRatio", totals.front().falsePositives / rest},
        {"falsePositiveRatioAtHealthy", totals.front().falsePositivesAtHealthy / restHealthy},
        {"medianFirstDetectionSwim", computeQuantile(latencies.front().firstSeconds, 0.5)},
        {"medianFirstDetectionLifeguard", computeQuantile(latencies.back().firstSeconds, 0.5)}};
    result.tables = {std::move(positives), std::move(latency)};
    return result;
}

}  // namespace swimscope::sim
