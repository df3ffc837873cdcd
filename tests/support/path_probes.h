#pragma once

#include <optional>
#include <string>

#include "tests/support/analyzer_fixture.h"

namespace swimscope::test {

/// Returns a series of 32 pings that ends at `now`. `rttOf` returns the RTT for a ping's index, or
/// nullopt if the ping is lost.
template <typename RttOf>
poller::PingSeriesCompleted makeSeries(base::Instant now, const std::string& node, RttOf rttOf) {
    poller::PingSeriesCompleted series{node, addressForName(node)};
    for (int i = 0; i < 32; ++i) {
        series.pings.push_back({now - (32 - i) * std::chrono::milliseconds(250), rttOf(i)});
    }
    return series;
}

/// Returns a series in which every `period`-th ping is lost, or none if `period` is 0.
inline poller::PingSeriesCompleted makeAckedSeries(base::Instant now, const std::string& node,
                                                   int period = 0) {
    return makeSeries(now, node, [period](int i) {
        const bool isLost = period > 0 && i % period == 0;
        return isLost ? std::nullopt : std::optional<base::Duration>(std::chrono::milliseconds(1));
    });
}

inline poller::PingSeriesCompleted makeSilentSeries(base::Instant now, const std::string& node) {
    return makeSeries(now, node, [](int) { return std::optional<base::Duration>(); });
}

}  // namespace swimscope::test
