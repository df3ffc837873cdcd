#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "engine/common/base/phrase.h"
#include "engine/simulator/lab/experiment/experiment_kind.h"
#include "engine/simulator/lab/lesson/locale.h"
#include "engine/simulator/lab/play/free_lab.h"
#include "engine/simulator/sim/cluster/cluster_options.h"

namespace swimscope::lab {

struct ExperimentInfo {
    base::Phrase title;
    /// One sentence about what is measured.
    base::Phrase method;
    /// A task for a student, without its answer.
    base::Phrase assignment;
    /// The axes, with their units.
    base::Phrase parameterLabel;
    base::Phrase resultLabel;
    std::string csvHeader;
    /// The values of the parameter, ascending.
    std::vector<std::uint32_t> values;
};
ExperimentInfo describeExperiment(ExperimentKind kind);
/// Returns the parameters of a free lab that have an effect on the experiment, with their ranges
/// there.
std::vector<FreeLabParameter> listExperimentParameters(ExperimentKind kind,
                                                       const FreeLabSettings& settings);

/// The results for one value of the parameter.
struct ExperimentPoint {
    struct Summary {
        double minimum = 0;
        double mean = 0;
        double maximum = 0;
    };

    std::uint32_t value = 0;
    /// One per finished seed. Unset if the awaited event did not occur within the time limit.
    std::vector<std::optional<double>> results{};

    /// Returns nullopt unless every seed has a result, because the others would bias the mean.
    std::optional<Summary> summarize() const;
};

/// Varies one parameter of a simulated cluster, and measures one result with several seeds.
/// The results do not depend on how the experiment is advanced. Single-threaded; reads no clock.
class Experiment {
public:
    static constexpr std::size_t kSeeds = 10;
    /// Limits the duration of the experiments that do not vary the size.
    static constexpr std::size_t kMaxFixedNodes = 16;

    /// Takes the size, first seed, protocol, node options and link from `cluster`.
    Experiment(ExperimentKind kind, const sim::ClusterOptions& cluster);
    ~Experiment();

    /// Processes at most `budget` events of one run. Returns true once all runs have ended.
    bool advance(std::uint64_t budget);
    /// Returns the share of the finished runs, from 0 to 1.
    double progress() const;

    ExperimentKind kind() const { return m_kind; }
    const sim::ClusterOptions& cluster() const { return m_cluster; }
    const std::vector<ExperimentPoint>& points() const { return m_points; }
    /// Returns a header and one row per finished run. A missing result is an empty field.
    std::string formatCsv() const;
    /// Returns one line with the protocol and the parameters that are not varied.
    std::string describeParameters(const TranslateFunction& translate) const;
    /// Returns the progress, or the legend of the plot once all runs have ended.
    base::Phrase describeStatus() const;

private:
    class Trial;

    const ExperimentKind m_kind;
    sim::ClusterOptions m_cluster;
    std::vector<ExperimentPoint> m_points;
    std::size_t m_finishedCount = 0;
    /// The number of runs in which the spread stalled until a push/pull.
    std::size_t m_stalledCount = 0;
    std::unique_ptr<Trial> m_trial;
};

}  // namespace swimscope::lab
