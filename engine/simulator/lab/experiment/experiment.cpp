#include "engine/simulator/lab/experiment/experiment.h"

#include <algorithm>
#include <set>
#include <utility>

#include "engine/common/base/check.h"
#include "engine/common/base/format.h"
#include "engine/simulator/lab/play/action_text.h"
#include "engine/simulator/sim/cluster/cluster.h"

namespace swimscope::lab {

namespace {

/// In protocol periods. The warm-up covers the random delay before a node's first probe.
constexpr int kTrialWarmUp = 3;
constexpr int kTrialLength = 100;

sim::ClusterOptions varyCluster(sim::ClusterOptions cluster, ExperimentKind kind,
                                std::uint32_t value) {
    switch (kind) {
        case ExperimentKind::SpreadTime:
            cluster.nodes = value;
            break;
        case ExperimentKind::FalsePositives:
            cluster.link.loss = value / 100.0;
            break;
        case ExperimentKind::DetectionTime:
            cluster.node.suspicionMult = value;
            break;
    }
    return cluster;
}

}  // namespace

ExperimentInfo describeExperiment(ExperimentKind kind) {
    using base::phrase;
    switch (kind) {
        case ExperimentKind::SpreadTime:
            return {
                phrase("Spread time by cluster size"),
                phrase(
                    "The time until 90% of the other nodes have a change of one node's metadata."),
                phrase("Predict the factor by which an update slows down from 8 to 128 nodes, and "
                       "then measure it."),
                phrase("Nodes"),
                phrase("Spread time (s)"),
                "nodes,seed,spread_time_s",
                {4, 8, 16, 32, 64, 128}};
        case ExperimentKind::FalsePositives:
            return {phrase("False positives by packet loss"),
                    phrase("How often a running node is declared dead in {0} protocol periods.",
                           kTrialLength),
                    phrase("Measure the false positives at 20% loss. Repeat with IndirectChecks 0, "
                           "and explain the difference. To change the value, use File > New free "
                           "lab and then Experiments (in a browser: Set parameters)."),
                    phrase("Packet loss (%)"),
                    phrase("False positives"),
                    "loss_percent,seed,false_positives",
                    // Above 30%, a small cluster falls apart, and dead nodes are no longer probed.
                    {0, 5, 10, 15, 20, 25, 30}};
        case ExperimentKind::DetectionTime:
            break;
    }
    return {phrase("Detection time by SuspicionMult"),
            phrase("The time from a crash until the first node declares the crashed node dead."),
            phrase("Measure how much each step of SuspicionMult adds. Repeat with a ProbeInterval "
                   "of 2 s. To change the value, use File > New free lab and then Experiments (in "
                   "a browser: Set parameters)."),
            base::verbatim("SuspicionMult"),
            phrase("Detection time (s)"),
            "suspicion_mult,seed,detection_time_s",
            {1, 2, 3, 4, 6, 8}};
}

std::vector<FreeLabParameter> listExperimentParameters(ExperimentKind kind,
                                                       const FreeLabSettings& settings) {
    // By ExperimentKind. The free lab has no parameter for the packet loss.
    constexpr std::string_view kVariedKeys[] = {"nodes", "", "suspicionMult"};
    std::vector<FreeLabParameter> parameters = listFreeLabParameters(settings);
    std::ranges::find(parameters, "nodes", &FreeLabParameter::key)->maximum =
        static_cast<int>(Experiment::kMaxFixedNodes);
    std::erase_if(parameters, [&](const FreeLabParameter& parameter) {
        return parameter.key == kVariedKeys[std::to_underlying(kind)];
    });
    return parameters;
}

std::optional<ExperimentPoint::Summary> ExperimentPoint::summarize() const {
    if (results.size() < Experiment::kSeeds ||
        std::ranges::count(results, std::optional<double>()) > 0) {
        return std::nullopt;
    }
    double sum = 0;
    for (const std::optional<double>& result : results) {
        sum += *result;
    }
    return Summary{*std::ranges::min(results), sum / Experiment::kSeeds,
                   *std::ranges::max(results)};
}

/// One run with one value and one seed. Host 1 changes its metadata or crashes.
class Experiment::Trial final : private sim::RunListener {
public:
    Trial(ExperimentKind kind, const sim::ClusterOptions& options)
        : m_kind(kind),
          m_start(options.node.probeInterval * kTrialWarmUp),
          m_end(m_start + options.node.probeInterval * kTrialLength),
          m_simulation(options) {
        m_simulation.runUntil(m_start);
        m_simulation.addListener(this);
        if (kind == ExperimentKind::SpreadTime) {
            base::check(bool(m_simulation.apply(sim::SetMeta{kSubject, base::toBytes("new")})));
        } else if (kind == ExperimentKind::DetectionTime) {
            base::check(bool(m_simulation.apply(sim::Kill{kSubject})));
        }
    }

    /// Returns true once result() is final.
    bool advance(std::uint64_t budget) {
        for (; budget > 0; --budget) {
            if (hasAwaitedEvent() || m_simulation.nextEventTime().value_or(m_end) >= m_end) {
                return true;
            }
            m_simulation.step();
        }
        return false;
    }

    std::optional<double> result() const {
        if (m_kind == ExperimentKind::FalsePositives) {
            return static_cast<double>(m_deaths.size());
        }
        if (!hasAwaitedEvent()) {
            return std::nullopt;
        }
        return base::toSeconds(m_simulation.now() - m_start);
    }

    /// Returns true if no node received the update for more than a protocol period, and a push/pull
    /// then delivered it.
    bool hasStalled() const { return m_hasStalled; }

private:
    static constexpr sim::HostId kSubject = 1;

    bool hasAwaitedEvent() const {
        if (m_kind == ExperimentKind::SpreadTime) {
            return 10 * m_updated.size() >= 9 * (m_simulation.size() - 1);
        }
        return !m_simulation.statistics().detections().empty();
    }

    void onEvent(const sim::HostEvent& record) override {
        if (const auto* died = std::get_if<swim::NodeDied>(&record.event)) {
            m_deaths.emplace(died->member.name(), died->member.incarnation);
        } else if (std::get_if<swim::NodeUpdated>(&record.event) && record.observer != kSubject) {
            m_updated.insert(record.observer);
            m_latestGap = record.instant - std::exchange(m_latestUpdate, record.instant);
        } else if (std::get_if<swim::PushPullDone>(&record.event) &&
                   record.instant == m_latestUpdate) {
            m_hasStalled |= m_latestGap > m_simulation.options().node.probeInterval;
        }
    }

    const ExperimentKind m_kind;
    const base::Instant m_start;
    const base::Instant m_end;
    std::set<sim::HostId> m_updated;
    /// The latest time at which a node received the update, and the time since the one before.
    base::Instant m_latestUpdate = m_start;
    base::Duration m_latestGap{};
    bool m_hasStalled = false;
    /// By name and incarnation, so that a death counts once although every node reports it.
    std::set<std::pair<std::string, std::uint32_t>> m_deaths;
    sim::Cluster m_simulation;
};

Experiment::Experiment(ExperimentKind kind, const sim::ClusterOptions& cluster) : m_kind(kind) {
    m_cluster.nodes = std::clamp<std::size_t>(cluster.nodes, 2, kMaxFixedNodes);
    m_cluster.seed = cluster.seed;
    m_cluster.protocol = cluster.protocol;
    m_cluster.node = cluster.node;
    m_cluster.link = cluster.link;
    m_cluster.converged = true;
    for (const std::uint32_t value : describeExperiment(kind).values) {
        m_points.push_back({value});
    }
}

Experiment::~Experiment() = default;

bool Experiment::advance(std::uint64_t budget) {
    if (m_finishedCount == m_points.size() * kSeeds) {
        return true;
    }
    ExperimentPoint& point = m_points[m_finishedCount / kSeeds];
    if (!m_trial) {
        sim::ClusterOptions options = varyCluster(m_cluster, m_kind, point.value);
        options.seed += point.results.size();
        m_trial = std::make_unique<Trial>(m_kind, options);
    }
    if (m_trial->advance(budget)) {
        point.results.push_back(m_trial->result());
        m_stalledCount += m_trial->hasStalled() ? 1 : 0;
        m_trial.reset();
        ++m_finishedCount;
    }
    return false;
}

double Experiment::progress() const {
    return static_cast<double>(m_finishedCount) / static_cast<double>(m_points.size() * kSeeds);
}

std::string Experiment::formatCsv() const {
    const int decimals = m_kind == ExperimentKind::FalsePositives ? 0 : 3;
    std::string text = describeExperiment(m_kind).csvHeader + "\n";
    for (const ExperimentPoint& point : m_points) {
        std::uint64_t seed = m_cluster.seed;
        for (const std::optional<double>& result : point.results) {
            text += std::to_string(point.value) + "," + std::to_string(seed) + "," +
                    (result ? base::formatFixed(*result, decimals) : "") + "\n";
            ++seed;
        }
    }
    return text;
}

std::string Experiment::describeParameters(const TranslateFunction& translate) const {
    const swim::Options node = sim::restrictToProtocol(m_cluster.node, m_cluster.protocol);
    constexpr std::chrono::milliseconds kUnit(1);
    std::string text = translate(nameProtocol(m_cluster.protocol));
    if (m_kind != ExperimentKind::SpreadTime) {
        text += " · " +
                translate(base::phrase("Nodes: {0} (limit: {1})", m_cluster.nodes, kMaxFixedNodes));
    }
    text += " · ProbeInterval: " + std::to_string(node.probeInterval / kUnit) + " ms";
    text += " · IndirectChecks: " + std::to_string(node.indirectChecks);
    if (m_kind != ExperimentKind::DetectionTime) {
        text += " · SuspicionMult: " + std::to_string(node.suspicionMult);
    }
    if (node.gossipInterval > base::Duration()) {
        text += " · GossipNodes: " + std::to_string(node.gossipNodes);
        text += " · GossipInterval: " + std::to_string(node.gossipInterval / kUnit) + " ms";
    }
    return text + " · RetransmitMult: " + std::to_string(node.retransmitMult);
}

base::Phrase Experiment::describeStatus() const {
    if (progress() < 1) {
        return base::phrase("Running: {0}%", base::formatFixed(100 * progress(), 0));
    }
    for (const ExperimentPoint& point : m_points) {
        if (!point.summarize()) {
            return base::phrase(
                "Mean and range of {0} seeds. A point is missing if one of its runs did not get "
                "that far within {1} protocol periods.",
                kSeeds, kTrialLength);
        }
    }
    if (m_stalledCount > 0) {
        return base::phrase(
            "Mean and range of {0} seeds. In {1} of {2} runs, gossip missed a node, which then "
            "waited for a push/pull. A higher RetransmitMult prevents that.",
            kSeeds, m_stalledCount, m_finishedCount);
    }
    return base::phrase("Mean and range of {0} seeds.", kSeeds);
}

}  // namespace swimscope::lab
