#include "engine/simulator/sim/cluster/scheduler.h"

#include <algorithm>
#include <tuple>
#include <vector>

#include <gtest/gtest.h>

#include "engine/common/base/random.h"

namespace swimscope::sim {
namespace {

using namespace std::chrono_literals;

TEST(Scheduler, OrdersEventsByTime) {
    Scheduler scheduler;
    scheduler.schedule(base::Instant(3s), ScheduledEventKind::Callback, 3);
    scheduler.schedule(base::Instant(1s), ScheduledEventKind::Callback, 1);
    scheduler.schedule(base::Instant(2s), ScheduledEventKind::Callback, 2);
    EXPECT_EQ(scheduler.takeFirst().index, 1u);
    EXPECT_EQ(scheduler.takeFirst().index, 2u);
    EXPECT_EQ(scheduler.takeFirst().index, 3u);
    EXPECT_TRUE(scheduler.empty());
}

TEST(Scheduler, SimultaneousEventsKeepInsertionOrder) {
    Scheduler scheduler;
    for (std::uint32_t i = 0; i < 100; ++i) {
        scheduler.schedule(base::Instant(1s), ScheduledEventKind::Deadline, i);
    }
    for (std::uint32_t i = 0; i < 100; ++i) {
        EXPECT_EQ(scheduler.takeFirst().index, i);
    }
}

TEST(Scheduler, StaysSortedUnderInterleavedUse) {
    Scheduler scheduler;
    base::Random random(5);
    std::vector<std::pair<base::Instant, std::uint64_t>> taken;
    base::Instant now{};
    for (int i = 0; i < 20'000; ++i) {
        scheduler.schedule(now + base::Duration(static_cast<std::int64_t>(random.nextBelow(1000))),
                           ScheduledEventKind::Datagram, 0);
        if (random.nextBelow(3) != 0) {
            const ScheduledEvent event = scheduler.takeFirst();
            now = event.at;
            taken.emplace_back(event.at, event.sequence);
        }
    }
    EXPECT_TRUE(std::is_sorted(taken.begin(), taken.end(),
                               [](const auto& a, const auto& b) { return a.first < b.first; }));
}

TEST(Scheduler, UpcomingMatchesTakeOrder) {
    Scheduler scheduler;
    base::Random random(6);
    base::Instant now{};
    EXPECT_TRUE(scheduler.upcoming().empty());
    for (int i = 0; i < 5'000; ++i) {
        const std::size_t planned = random.nextBelow(4);
        for (std::size_t k = 0; k < planned; ++k) {
            scheduler.schedule(
                now + base::Duration(static_cast<std::int64_t>(random.nextBelow(50))),
                ScheduledEventKind::Datagram, 0);
        }
        if (scheduler.empty() || random.nextBelow(2) == 0) {
            continue;
        }
        std::vector<std::uint64_t> expected;
        for (const ScheduledEvent& event : scheduler.upcoming()) {
            expected.push_back(event.sequence);
        }
        ASSERT_FALSE(expected.empty());
        EXPECT_EQ(expected.front(), scheduler.first().sequence);
        const std::size_t before = scheduler.size();
        const std::size_t taken = 1 + random.nextBelow(expected.size());
        for (std::size_t k = 0; k < taken; ++k) {
            const ScheduledEvent event = scheduler.takeFirst();
            ASSERT_EQ(event.sequence, expected[k]);
            ASSERT_GE(event.at, now);
            now = event.at;
        }
        EXPECT_EQ(scheduler.size(), before - taken);
    }
}

}  // namespace
}  // namespace swimscope::sim
