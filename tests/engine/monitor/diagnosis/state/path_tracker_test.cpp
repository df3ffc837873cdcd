#include "engine/monitor/diagnosis/state/path_tracker.h"

#include <gtest/gtest.h>

namespace swimscope::diagnosis {
namespace {

using namespace std::chrono_literals;

TEST(PathTracker, SeriesThatEndsDuringAStallHasNoLoss) {
    const base::Instant start{};
    for (const bool isStalling : {false, true}) {
        poller::PingSeriesCompleted series{.node = "n5", .address = {}};
        for (int i = 0; i < 28; ++i) {
            poller::PingSample& ping = series.pings.emplace_back();
            ping.sentAt = start + i * 250ms;
            if (i < 15) {
                // A full queue delays every ack equally.
                ping.rtt = isStalling ? start + 3710ms - ping.sentAt : 1130ms;
            }
        }
        PathTracker tracker;
        tracker.handleSeries({.node = "n1", .address = {}, .pings = {{start, 1ms}}});
        tracker.handleSeries(series);
        const PathRecord& path = *tracker.find("n5");
        EXPECT_EQ(path.stalls.size(), isStalling ? 1u : 0u);
        EXPECT_EQ(path.series.back().loss.lost, isStalling ? 0u : 8u);
    }
}

}  // namespace
}  // namespace swimscope::diagnosis
