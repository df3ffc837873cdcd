#include "engine/monitor/diagnosis/ping/ping_statistics.h"

#include <algorithm>

namespace swimscope::diagnosis {

void PingStatistics::add(std::optional<base::Duration> rtt) {
    if (rtt) {
        m_rtts.push_back(*rtt);
    } else {
        ++m_lostCount;
    }
}

void PingStatistics::add(const PingStatistics& other) {
    m_rtts.insert(m_rtts.end(), other.m_rtts.begin(), other.m_rtts.end());
    m_lostCount += other.m_lostCount;
}

std::optional<double> PingStatistics::lossRate() const {
    const std::size_t total = ackCount() + lostCount();
    if (total == 0) {
        return std::nullopt;
    }
    return static_cast<double>(lostCount()) / static_cast<double>(total);
}

std::optional<base::Duration> PingStatistics::rttPercentile(std::size_t percent) const {
    if (m_rtts.empty()) {
        return std::nullopt;
    }
    const std::size_t rank = std::max<std::size_t>((m_rtts.size() * percent + 99) / 100, 1);
    std::vector<base::Duration> rtts = m_rtts;
    const auto selected = rtts.begin() + static_cast<std::ptrdiff_t>(rank - 1);
    std::ranges::nth_element(rtts, selected);
    return *selected;
}

}  // namespace swimscope::diagnosis
