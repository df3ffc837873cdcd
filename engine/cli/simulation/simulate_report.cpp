#include "engine/cli/simulation/simulate_report.h"

#include <cstdio>

#include "engine/cli/output/json_line.h"

namespace swimscope::cli {

namespace {

std::string formatNumber(double value, const char* format) {
    char text[64];
    std::snprintf(text, sizeof text, format, value);
    return text;
}

std::string formatRow(const std::string& label, const std::string& value) {
    return label + std::string(label.size() < 17 ? 17 - label.size() : 1, ' ') + value + "\n";
}

std::string jsonMs(const std::optional<base::Duration>& duration) {
    return duration ? formatNumber(base::toMilliseconds(*duration), "%.3f") : "null";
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
    text += formatRow("virtual time", formatNumber(result.virtualSeconds, "%.3f s"));
    text += formatRow("CPU time", formatNumber(result.cpuSeconds, "%.2f s") + " for " +
                                      std::to_string(result.steps) + " steps");
    text += formatRow("peak memory",
                      formatNumber(static_cast<double>(result.peakBytes) / 1e6, "%.1f MB"));
    text += formatRow(
        "converged",
        result.convergedAt
            ? "since " +
                  formatNumber(base::toSeconds(result.convergedAt->time_since_epoch()), "%.3f s")
            : "no");
    if (result.detectionMedian && result.detection99) {
        text +=
            formatRow("detection time",
                      formatNumber(base::toSeconds(*result.detectionMedian), "%.3f s median, ") +
                          formatNumber(base::toSeconds(*result.detection99), "%.3f s p99"));
    }
    text += formatRow("false positives",
                      std::to_string(result.falseDeaths) +
                          ", on unaffected nodes: " + std::to_string(result.falseDeathsOfHealthy));
    text += formatRow("messages", formatNumber(result.messagesPerNode, "%.1f per node"));
    text += formatRow("bytes", formatNumber(result.bytesPerNode, "%.0f per node"));
    for (const std::string& problem : result.problems) {
        text += formatRow("FAILED", problem);
    }
    text += formatRow("hash", hashText(result.hash));
    return text;
}

std::string resultJson(const SimulationResult& result) {
    std::string problems;
    for (const std::string& problem : result.problems) {
        problems += (problems.empty() ? "" : ",") + jsonString(problem);
    }
    std::string json =
        std::string(kJsonRecordPrefix) + ",\"hash\":\"" + hashText(result.hash) + "\"";
    const auto add = [&json](const char* key, const std::string& value) {
        json += std::string(",\"") + key + "\":" + value;
    };
    add("seed", std::to_string(result.seed));
    add("nodes", std::to_string(result.nodes));
    add("virtualSeconds", formatNumber(result.virtualSeconds, "%.3f"));
    add("cpuSeconds", formatNumber(result.cpuSeconds, "%.3f"));
    add("peakBytes", std::to_string(result.peakBytes));
    add("converged", result.convergedAt ? "true" : "false");
    add("convergedMs",
        jsonMs(result.convergedAt ? std::optional(result.convergedAt->time_since_epoch())
                                  : std::nullopt));
    add("falsePositives", std::to_string(result.falseDeaths));
    add("detectionMs", "{\"median\":" + jsonMs(result.detectionMedian) +
                           ",\"p99\":" + jsonMs(result.detection99) + "}");
    add("messagesPerNode", formatNumber(result.messagesPerNode, "%.3f"));
    add("bytesPerNode", formatNumber(result.bytesPerNode, "%.3f"));
    add("events", std::to_string(result.events));
    add("steps", std::to_string(result.steps));
    add("problems", "[" + problems + "]");
    return json + "}\n";
}

}  // namespace swimscope::cli
