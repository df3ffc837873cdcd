#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "engine/common/base/time.h"

namespace swimscope::diagnosis {

/// The RTT and the loss of a set of results of a PingClassifier.
class PingStatistics {
public:
    /// Adds PingResult::rtt, which is empty for a lost ping.
    void add(std::optional<base::Duration> rtt);
    void add(const PingStatistics& other);

    std::size_t ackCount() const { return m_rtts.size(); }
    std::size_t lostCount() const { return m_lostCount; }
    /// Returns the fraction of lost pings, from 0 to 1, or nullopt without any ping.
    std::optional<double> lossRate() const;
    /// Returns the nearest-rank percentile of the RTTs, or nullopt without any ack. `percent`
    /// ranges from 0 (the minimum) to 100 (the maximum). Takes linear time.
    std::optional<base::Duration> rttPercentile(std::size_t percent) const;

private:
    std::vector<base::Duration> m_rtts;
    std::size_t m_lostCount = 0;
};

}  // namespace swimscope::diagnosis
