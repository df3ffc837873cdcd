#include "engine/programs/cli/simulation/simulate_report.h"

#include <cstdio>

#include "engine/common/base/format.h"
#include "engine/programs/cli/output/json_line.h"

namespace swimscope::cli {

namespace {

std::string formatRow(const std::string& label, const std::string& value) {
    return label + std::string(label.size() < 17 ? 17 - label.size() : 1, ' ') + value + "\n";
}

std::string formatSeconds(base::Duration duration) {
    return base::formatDuration(duration, base::DurationStyle::Seconds, 3).english();
}

}  // namespace

std::string hashText(std::uint64_t hash) {
    char text[20];
    std::snprintf(text, sizeof text, "%016llx", static_cast<unsigned long long>(hash));
    return text;
}

SimulationResult collectResult(const sim::Cluster& cluster) {
    SimulationResult result;
    const sim::Statistics& statistics = cluster.statistics();
    const sim::Traffic metrics = cluster.traffic();
    const auto nodes = static_cast<double>(cluster.size());
    result.seed = cluster.options().seed;
    result.hash = cluster.traceHash();
    result.nodes = cluster.size();
    result.virtualSeconds = base::toSeconds(cluster.now().time_since_epoch());
    result.convergedAt = cluster.convergence().convergedSince();
    result.falseDeaths = statistics.falseDeaths();
    result.falseDeathsOfHealthy = statistics.healthyNodeFalseDeaths();
    result.detectionMedian = statistics.detectionQuantile(0.5);
    result.detection99 = statistics.detectionQuantile(0.99);
    result.messagesPerNode = static_cast<double>(metrics.messages()) / nodes;
    result.bytesPerNode = static_cast<double>(metrics.bytes()) / nodes;
    result.events = cluster.reportedEventCount();
    result.steps = cluster.stepCount();
    return result;
}

std::string resultText(const SimulationResult& result) {
    std::string text = formatRow("nodes", std::to_string(result.nodes));
    text += formatRow("seed", std::to_string(result.seed));
    text += formatRow("virtual time", base::formatFixed(result.virtualSeconds, 3) + " s");
    text += formatRow("CPU time", base::formatFixed(result.cpuSeconds, 2) + " s for " +
                                      std::to_string(result.steps) + " steps");
    text += formatRow("peak memory", base::formatSize(result.peakBytes).english());
    text += formatRow("converged",
                      result.convergedAt
                          ? "since " + formatSeconds(result.convergedAt->time_since_epoch())
                          : "no");
    if (result.detectionMedian && result.detection99) {
        text += formatRow("detection time", formatSeconds(*result.detectionMedian) + " median, " +
                                                formatSeconds(*result.detection99) + " p99");
    }
    text += formatRow("false positives",
                      std::to_string(result.falseDeaths) +
                          ", on unaffected nodes: " + std::to_string(result.falseDeathsOfHealthy));
    text += formatRow("messages", base::formatFixed(result.messagesPerNode, 1) + " per node");
    text += formatRow("bytes", base::formatFixed(result.bytesPerNode, 0) + " per node");
    for (const std::string& problem : result.problems) {
        text += formatRow("FAILED", problem);
    }
    text += formatRow("hash", hashText(result.hash));
    return text;
}

std::string resultJson(const SimulationResult& result) {
    const auto convergedAfter =
        result.convergedAt ? std::optional(result.convergedAt->time_since_epoch()) : std::nullopt;
    JsonLine detection;
    detection.addMilliseconds("median", result.detectionMedian)
        .addMilliseconds("p99", result.detection99);
    return JsonLine::record()
        .add("hash", hashText(result.hash))
        .add("seed", result.seed)
        .add("nodes", std::uint64_t{result.nodes})
        .add("virtualSeconds", result.virtualSeconds)
        .add("cpuSeconds", result.cpuSeconds)
        .add("peakBytes", result.peakBytes)
        .add("converged", result.convergedAt.has_value())
        .addMilliseconds("convergedMs", convergedAfter)
        .add("falsePositives", result.falseDeaths)
        .addObject("detectionMs", detection)
        .add("messagesPerNode", result.messagesPerNode)
        .add("bytesPerNode", result.bytesPerNode)
        .add("events", result.events)
        .add("steps", result.steps)
        .add("problems", result.problems)
        .finish();
}

}  // namespace swimscope::cli
