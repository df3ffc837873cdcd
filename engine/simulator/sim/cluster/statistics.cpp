#include "engine/simulator/sim/cluster/statistics.h"

#include <algorithm>
#include <variant>

namespace swimscope::sim {

void Statistics::handleEvent(const GroundTruth& truth, base::Instant now,
                             const swim::Event& event) {
    if (std::holds_alternative<swim::NodeSuspected>(event)) {
        ++m_suspicions;
        return;
    }
    if (std::holds_alternative<swim::SelfRefuted>(event)) {
        ++m_refutations;
        return;
    }
    const auto* died = std::get_if<swim::NodeDied>(&event);
    if (died == nullptr) {
        return;
    }
    const HostId dead = truth.find(died->member.name());
    if (dead == kNoHost) {
        return;
    }
    const ActualHostState& host = truth.host(dead);
    if (host.leaving) {
        return;
    }
    if (!host.running) {
        m_detections.push_back(now - host.diedAt);
        return;
    }
    ++m_falseDeaths;
    if (!host.affected) {
        ++m_healthyNodeFalseDeaths;
    }
}

std::optional<base::Duration> Statistics::detectionQuantile(double quantile) const {
    if (m_detections.empty()) {
        return std::nullopt;
    }
    std::vector<base::Duration> times = m_detections;
    std::sort(times.begin(), times.end());
    const auto rank = static_cast<std::size_t>(quantile * static_cast<double>(times.size()));
    return times[std::min(rank, times.size() - 1)];
}

Traffic Traffic::operator-(const Traffic& other) const {
    return {datagrams - other.datagrams,
            datagramBytes - other.datagramBytes,
            datagramsLost - other.datagramsLost,
            datagramsDuplicated - other.datagramsDuplicated,
            streams - other.streams,
            streamMessages - other.streamMessages,
            streamBytes - other.streamBytes};
}

}  // namespace swimscope::sim
