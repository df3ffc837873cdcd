#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <utility>
#include <vector>

namespace swimscope::sim {

/// A table of numbers with named columns. An infinite time means that the condition was never
/// reached.
struct StudyTable {
    std::string title;
    std::vector<std::string> columns;
    std::vector<std::vector<double>> rows;
    /// Optional row labels. If present, they are displayed instead of the first column, which then
    /// holds only row numbers.
    std::vector<std::string> labels = {};
};

/// The result of reproducing an experiment from a paper, with the settings needed to repeat it.
struct StudyResult {
    std::vector<std::pair<std::string, std::string>> settings;
    std::vector<StudyTable> tables;
    /// Named summary metrics.
    std::vector<std::pair<std::string, double>> metrics;
};

/// Progress callback. Receives the completed fraction (0 to 1) and a description of the current
/// step.
using StudyProgress = std::function<void(double fraction, const std::string& step)>;

struct StudyOptions {
    std::uint64_t seed = 1;
    /// Runs a reduced version that takes seconds and shows only the trend.
    bool quick = false;
};

/// Reproduces the experiments of the SWIM paper (DSN 2002) for 8 to 1,024 members. Measures the
/// time to first detection and compares it with e/(e-1) protocol periods and with the round-robin
/// bound. Also measures the number of messages per member and period.
StudyResult runSwimStudy(const StudyOptions& options, const StudyProgress& progress);

/// Compares gossip dissemination with the theoretical formula for 32 to 4,096 members and 0 to 30%
/// packet loss, and measures the effect of the retransmit limit.
StudyResult runDisseminationStudy(const StudyOptions& options, const StudyProgress& progress);

/// Reproduces the experiments of the Lifeguard paper (arXiv 1707.00788). Measures false positives
/// and detection latency in a cluster with slow members. Compares plain SWIM, each Lifeguard
/// component alone, and all components together.
StudyResult runLifeguardStudy(const StudyOptions& options, const StudyProgress& progress);

/// Returns the given quantile (0 to 1) of `values`, or 0 if there are none.
double computeQuantile(std::vector<double> values, double quantile);
double computeMean(const std::vector<double>& values);

}  // namespace swimscope::sim
