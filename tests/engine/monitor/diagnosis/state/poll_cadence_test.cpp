#include "engine/monitor/diagnosis/state/poll_cadence.h"

#include <gtest/gtest.h>

namespace swimscope::diagnosis {
namespace {

using namespace std::chrono_literals;

/// Hundreds of unreachable nodes prolong a poll round. Responses received early in the round must
/// not become stale before the round ends.
TEST(PollCadence, SlowRoundExtendsStaleTimeout) {
    PollCadence cadence;
    poller::PollProgress progress;
    progress.interval = 5s;
    progress.elapsed = 100ms;
    progress.done = true;
    cadence.handleProgress(progress);
    EXPECT_LT(*cadence.staleTimeout(), 60s);
    progress.done = false;
    progress.elapsed = 60s;
    cadence.handleProgress(progress);
    EXPECT_GT(*cadence.staleTimeout(), 60s);
}

TEST(PollCadence, KeepsIdleTimeoutUntilNextRoundCompletes) {
    PollCadence cadence;
    poller::PollProgress progress;
    progress.interval = 30s;
    progress.done = true;
    cadence.handleProgress(progress);
    progress.interval = 5s;
    progress.done = false;
    cadence.handleProgress(progress);
    EXPECT_GT(*cadence.staleTimeout(), 36s);
    progress.done = true;
    cadence.handleProgress(progress);
    EXPECT_LT(*cadence.staleTimeout(), 30s);
}

}  // namespace
}  // namespace swimscope::diagnosis
