#include "engine/common/net/timer_set.h"

#include <algorithm>
#include <optional>
#include <vector>

#include <gtest/gtest.h>

namespace swimscope::net {
namespace {

TEST(TimerSet, RunsOnlyCallbacksAddedAfterCancel) {
    Loop loop;
    TimerSet timers(loop);
    std::vector<int> calls;
    timers.after({}, [&] { calls.push_back(1); });
    timers.after(base::Duration(1), [&] { calls.push_back(2); });
    timers.cancel();
    timers.after({}, [&] { calls.push_back(3); });
    timers.after(std::chrono::milliseconds(1), [&] {
        calls.push_back(4);
        loop.post([&] { loop.stop(); });
    });
    EXPECT_TRUE(calls.empty());
    loop.run();
    std::sort(calls.begin(), calls.end());
    EXPECT_EQ(calls, (std::vector<int>{3, 4}));
}

TEST(TimerSet, DestructionCancelsTimersThatHaveAlreadyExpired) {
    Loop loop;
    std::optional<TimerSet> timers(std::in_place, loop);
    int calls = 0;
    for (int i = 0; i < 2; ++i) {
        timers->after(base::Duration(1), [&] {
            ++calls;
            timers.reset();
            loop.post([&] { loop.stop(); });
        });
    }
    loop.run();
    EXPECT_EQ(calls, 1);
}

}  // namespace
}  // namespace swimscope::net
