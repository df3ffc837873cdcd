#include <algorithm>
#include <cmath>
#include <optional>

#include "engine/simulator/sim/cluster/cluster.h"
#include "tests/studies/papers/study.h"

namespace swimscope::sim {

namespace {

using namespace std::chrono_literals;

/// Records the time of the first suspicion of one host.
class SuspicionListener final : public RunListener {
public:
    void setTarget(std::string name) {
        m_name = std::move(name);
        m_suspectedAt.reset();
    }
    std::optional<base::Instant> suspectedAt() const { return m_suspectedAt; }

    void onEvent(const HostEvent& record) override {
        const auto* suspected = std::get_if<swim::NodeSuspected>(&record.event);
        if (suspected != nullptr && !m_suspectedAt && suspected->member.name() == m_name) {
            m_suspectedAt = record.instant;
        }
    }

private:
    std::string m_name;
    std::optional<base::Instant> m_suspectedAt;
};

ClusterOptions idleClusterOptions(std::size_t nodes, std::uint64_t seed) {
    ClusterOptions options;
    options.nodes = nodes;
    options.seed = seed;
    options.converged = true;
    options.node.pushPullInterval = {};
    return options;
}

/// Returns the number of protocol periods from a host's termination to the probe that detected it.
/// A probe takes one period to fail.
double periodsToDetection(base::Duration suspectedAfter, base::Duration period) {
    const double waited = base::toSeconds(suspectedAfter - period) / base::toSeconds(period);
    return std::max(1.0, std::floor(waited) + 1.0);
}

/// Kills `kills` hosts one at a time and appends each detection time to `periods`.
void measureDetectionTimes(std::size_t nodes, std::size_t kills, std::uint64_t seed,
                           std::vector<double>& periods) {
    const ClusterOptions options = idleClusterOptions(nodes, seed);
    Cluster cluster(options);
    SuspicionListener listener;
    cluster.addListener(&listener);
    base::Random random(seed);
    const base::Duration period = options.node.probeInterval;
    for (std::size_t i = 0; i < kills; ++i) {
        const auto target = static_cast<HostId>(nodes - i);
        cluster.runFor(base::Duration(static_cast<std::int64_t>(
            random.nextBelow(static_cast<std::uint64_t>(period.count())))));
        const base::Instant killedAt = cluster.now();
        listener.setTarget(cluster.host(target).name());
        if (!cluster.apply(Kill{target}) ||
            !cluster.runUntil([&] { return listener.suspectedAt().has_value(); },
                              period * static_cast<std::int64_t>(4 * nodes))) {
            break;
        }
        periods.push_back(periodsToDetection(*listener.suspectedAt() - killedAt, period));
    }
    cluster.removeListener(&listener);
}

/// Returns the number of UDP packets that a member sends per period in an idle cluster.
double measureIdleLoad(std::size_t nodes, std::uint64_t seed) {
    const ClusterOptions options = idleClusterOptions(nodes, seed);
    Cluster cluster(options);
    constexpr int kPeriods = 60;
    // Let the startup gossip finish first.
    cluster.runFor(60s);
    const Traffic before = cluster.traffic();
    cluster.runFor(options.node.probeInterval * kPeriods);
    const Traffic during = cluster.traffic() - before;
    return static_cast<double>(during.datagrams) / (static_cast<double>(nodes) * kPeriods);
}

}  // namespace

StudyResult runSwimStudy(const StudyOptions& options, const StudyProgress& progress) {
    const std::vector<std::size_t> sizes =
        options.quick ? std::vector<std::size_t>{8, 32}
                      : std::vector<std::size_t>{8, 16, 32, 64, 128, 256, 512, 1024};
    const std::size_t target = options.quick ? 20 : 200;
    const double expected = std::exp(1.0) / (std::exp(1.0) - 1.0);
    StudyResult result;
    result.settings = {{"timing", "lan, period 1 s"},
                       {"trials per size", std::to_string(target)},
                       {"seed", std::to_string(options.seed)}};
    StudyTable table{"Time to first detection (protocol periods) and message load",
                     {"nodes", "mean", "e/(e-1)", "p99", "maximum", "bound 2n-1",
                      "messages per node per period"},
                     {}};
    double done = 0;
    for (const std::size_t nodes : sizes) {
        // Kill only a few hosts per cluster, so that its size stays nearly constant.
        const std::size_t kills = std::max<std::size_t>(1, nodes / 16);
        std::vector<double> periods;
        for (std::uint64_t run = 0; periods.size() < target && run < target; ++run) {
            measureDetectionTimes(nodes, std::min(kills, target - periods.size()),
                                  options.seed + 7919 * run, periods);
            progress((done + static_cast<double>(periods.size()) / static_cast<double>(target)) /
                         static_cast<double>(sizes.size()),
                     std::to_string(nodes) + " nodes");
        }
        ++done;
        const double mean = computeMean(periods);
        const double messages = measureIdleLoad(nodes, options.seed);
        const auto members = static_cast<double>(nodes);
        table.rows.push_back({members, mean, expected, computeQuantile(periods, 0.99),
                              computeQuantile(periods, 1), 2 * members - 1, messages});
    }
    result.metrics = {{"meanPeriodsOfLargest", table.rows.back()[1]},
                      {"expectedPeriods", expected},
                      {"messagesOfSmallest", table.rows.front()[6]},
                      {"messagesOfLargest", table.rows.back()[6]}};
    result.tables.push_back(std::move(table));
    return result;
}

}  // namespace swimscope::sim
