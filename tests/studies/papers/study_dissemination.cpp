#include <algorithm>
#include <cmath>
#include <limits>
#include <string>

#include "engine/simulator/sim/cluster/cluster.h"
#include "tests/studies/papers/dissemination_model.h"
#include "tests/studies/papers/study.h"

namespace swimscope::sim {

namespace {

using namespace std::chrono_literals;

/// Records when each host receives a metadata update.
class UpdateRecorder final : public RunListener {
public:
    void onEvent(const HostEvent& record) override {
        if (std::holds_alternative<swim::NodeUpdated>(record.event)) {
            times.push_back(record.instant);
        }
    }
    std::vector<base::Instant> times;
};

/// Measurements of how one update spread.
struct DisseminationTrial {
    /// Seconds until each host received the update, in ascending order. The first entry is the
    /// origin.
    std::vector<double> seconds;
    std::size_t members = 0;
    double messages = 0;

    double coverage(double after) const {
        const auto informedEnd = std::upper_bound(seconds.begin(), seconds.end(), after);
        return static_cast<double>(informedEnd - seconds.begin()) / static_cast<double>(members);
    }
    /// Returns the seconds until the given fraction of members had the update, or infinity if it
    /// was never reached.
    double timeToCoverage(double target) const {
        const auto count =
            static_cast<std::size_t>(std::ceil(target * static_cast<double>(members)));
        return count <= seconds.size() && count > 0 ? seconds[count - 1]
                                                    : std::numeric_limits<double>::infinity();
    }
};

/// Results of several consecutive trials. A single trial varies too much: an update can appear to
/// spread faster among 4,096 members than among 1,024.
struct DisseminationTrials {
    std::vector<DisseminationTrial> all;

    template <typename Metric>
    std::vector<double> metricValues(Metric metric) const {
        std::vector<double> values;
        for (const DisseminationTrial& item : all) {
            values.push_back(metric(item));
        }
        return values;
    }
    std::vector<double> timesToCoverage(double target) const {
        return metricValues(
            [target](const DisseminationTrial& item) { return item.timeToCoverage(target); });
    }
    double coverage(double after) const {
        return computeMean(
            metricValues([after](const DisseminationTrial& item) { return item.coverage(after); }));
    }
    double meanMessageCount() const {
        return computeMean(
            metricValues([](const DisseminationTrial& item) { return item.messages; }));
    }
};

/// Updates the metadata of one host per trial, waiting for each update to finish spreading.
DisseminationTrials runTrials(std::size_t nodes, double loss, std::uint32_t retransmitMult,
                              std::uint64_t seed, std::size_t times) {
    ClusterOptions options;
    options.nodes = nodes;
    options.seed = seed;
    options.converged = true;
    options.node.retransmitMult = retransmitMult;
    // Measure gossip alone. Disable push/pull and probes, which would also carry updates or raise
    // suspicions.
    options.node.pushPullInterval = {};
    options.node.probeInterval = {};
    Cluster cluster(options);
    cluster.runFor(10s);
    DisseminationTrials spreads;
    if (!cluster.apply(SetLoss{{}, loss})) {
        return spreads;
    }
    for (std::size_t i = 0; i < times; ++i) {
        UpdateRecorder recorder;
        cluster.addListener(&recorder);
        const Traffic before = cluster.traffic();
        const base::Instant start = cluster.now();
        const auto origin = static_cast<HostId>(1 + i % nodes);
        static_cast<void>(cluster.apply(SetMeta{origin, base::toBytes(std::to_string(i))}));
        cluster.runFor(20s);
        cluster.removeListener(&recorder);
        DisseminationTrial item;
        item.members = nodes;
        for (const base::Instant when : recorder.times) {
            item.seconds.push_back(base::toSeconds(when - start));
        }
        item.messages = static_cast<double>((cluster.traffic() - before).datagrams) /
                        static_cast<double>(nodes);
        spreads.all.push_back(std::move(item));
    }
    return spreads;
}

}  // namespace

StudyResult runDisseminationStudy(const StudyOptions& options, const StudyProgress& progress) {
    const std::vector<std::size_t> sizes = options.quick
                                               ? std::vector<std::size_t>{32, 64}
                                               : std::vector<std::size_t>{32, 128, 512, 1024, 4096};
    const std::vector<double> losses =
        options.quick ? std::vector<double>{0, 0.3} : std::vector<double>{0, 0.1, 0.2, 0.3};
    const std::vector<std::uint32_t> multipliers = {1, 2, 4, 8};
    const std::size_t middle = options.quick ? 64 : 1024;
    const swim::Options node = ClusterOptions::defaultNodeOptions(swim::Timing::Lan);
    const double interval = base::toSeconds(node.gossipInterval);
    const double fanOut = node.gossipNodes;
    const auto steps = static_cast<double>(sizes.size() * losses.size() + multipliers.size());
    const std::size_t times = options.quick ? 10 : 20;
    double done = 0;

    StudyResult result;
    result.settings = {{"timing", "lan, 3 peers every 200 ms, no push/pull, no probes"},
                       {"model", "1 / (1 + (n - 1) exp(-3 (1 - loss) t / 0.2 s))"},
                       {"updates per row", std::to_string(times) + " (times are medians)"},
                       {"seed", std::to_string(options.seed)}};
    StudyTable table{"Time to reach a given coverage (seconds)",
                     {"nodes", "loss %", "50 %", "50 % (model)", "99 %", "99 % (model)",
                      "final coverage %", "messages per node", "99 % (fastest)", "99 % (slowest)"},
                     {}};
    const auto formulaTime = [&](std::size_t n, double loss, double share) {
        return DisseminationModel{n, fanOut, interval, loss}.secondsToCoverage(share);
    };
    for (const std::size_t nodes : sizes) {
        for (const double loss : losses) {
            progress(done++ / steps, std::to_string(nodes) + " nodes");
            const DisseminationTrials trials =
                runTrials(nodes, loss, node.retransmitMult, options.seed, times);
            const std::vector<double> most = trials.timesToCoverage(0.99);
            table.rows.push_back({static_cast<double>(nodes), 100 * loss,
                                  computeQuantile(trials.timesToCoverage(0.5), 0.5),
                                  formulaTime(nodes, loss, 0.5), computeQuantile(most, 0.5),
                                  formulaTime(nodes, loss, 0.99), 100 * trials.coverage(1e9),
                                  trials.meanMessageCount(), std::ranges::min(most),
                                  std::ranges::max(most)});
        }
    }
    StudyTable limits{"Effect of the retransmit limit with " + std::to_string(middle) + " nodes",
                      {"multiplier", "limit", "final coverage % (no loss)",
                       "final coverage % (30 % loss)", "messages per node (no loss)"},
                      {}};
    for (const std::uint32_t multiplier : multipliers) {
        progress(done++ / steps, "retransmit multiplier " + std::to_string(multiplier));
        const DisseminationTrials clean = runTrials(middle, 0, multiplier, options.seed, times);
        const DisseminationTrials lossy = runTrials(middle, 0.3, multiplier, options.seed, times);
        limits.rows.push_back({static_cast<double>(multiplier),
                               static_cast<double>(swim::retransmitLimit(multiplier, middle)),
                               100 * clean.coverage(1e9), 100 * lossy.coverage(1e9),
                               clean.meanMessageCount()});
    }
    const auto& last = table.rows[table.rows.size() - losses.size()];
    result.metrics = {{"secondsTo99OfLargest", last[4]}, {"formulaSecondsTo99OfLargest", last[5]}};
    result.tables = {std::move(table), std::move(limits)};
    return result;
}

}  // namespace swimscope::sim
