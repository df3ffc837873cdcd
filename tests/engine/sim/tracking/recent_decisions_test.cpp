#include "engine/sim/tracking/recent_decisions.h"

#include <gtest/gtest.h>

#include "engine/sim/limits.h"
#include "engine/sim/timeline/execution.h"
#include "tests/support/lab_scripts.h"

namespace swimscope::sim {
namespace {

swim::Event makeProbeAnswered() {
    swim::ProbeAnswered event;
    event.node = "b";
    return event;
}

TEST(RecentDecisions, StoresPerObserver) {
    RecentDecisions decisions(3);
    decisions.addDecision({0, atSecond(1), 2, 3, swim::HealthChanged{1}});
    decisions.addDecision({0, atSecond(2), 1, 3, makeProbeAnswered()});
    decisions.addDecision({0, atSecond(3), 2, 3, swim::HealthChanged{0}});
    EXPECT_EQ(decisions.forObserver(1).size(), 1u);
    EXPECT_EQ(decisions.forObserver(2).size(), 2u);
    EXPECT_TRUE(decisions.forObserver(3).empty());
    EXPECT_TRUE(decisions.forObserver(99).empty());
    const auto all = decisions.forObserver(kNoHost);
    ASSERT_EQ(all.size(), 3u);
    EXPECT_EQ(all[0].at, atSecond(1));
    EXPECT_EQ(all[1].observer, 1u);
    EXPECT_EQ(all[2].at, atSecond(3));
}

TEST(RecentDecisions, DistinguishesHostsWithSameName) {
    Execution run(parseLabScript(), {});
    const auto lastSubjects = [&run]<typename Event>(Event) {
        std::array<HostId, 2> about{};
        for (const Decision& one : run.log().journal().decisions().forObserver(1)) {
            about = std::holds_alternative<Event>(one.event) ? one.subjects : about;
        }
        return about;
    };
    const auto both = [](HostId one, HostId other) { return std::array{one, other}; };
    constexpr HostId kTwin = 9;
    AddHost twin;
    twin.name = "twin";
    twin.duplicateNameOf = 3;
    ASSERT_TRUE(run.applyAction(Fault{twin}));
    run.advance({atSecond(12)}, kNoLimit);
    EXPECT_EQ(lastSubjects(swim::NodeNameConflict{}), both(3, kTwin));
    ASSERT_TRUE(run.applyAction(Fault{Kill{3}}));
    run.advance({atSecond(90)}, kNoLimit);
    EXPECT_EQ(lastSubjects(swim::NodeReaped{}), both(3, kNoHost));
    EXPECT_EQ(lastSubjects(swim::NodeJoined{}), both(kTwin, kNoHost));
}

TEST(RecentDecisions, IgnoresNonDecisionsAndNonHosts) {
    RecentDecisions decisions(3);
    decisions.addDecision({0, {}, 1, 3, swim::MessageReceived{}});
    decisions.addDecision({0, {}, 1, 3, swim::CommandResult{}});
    decisions.addDecision({0, {}, 1, 3, swim::PeerInputRejected{}});
    decisions.addDecision({0, {}, kNoHost, 3, makeProbeAnswered()});
    decisions.addDecision({0, {}, kFirstAttachedId, 3, makeProbeAnswered()});
    EXPECT_TRUE(decisions.forObserver(kNoHost).empty());
}

TEST(RecentDecisions, RoutineEventsDoNotEvictRareOnes) {
    RecentDecisions decisions(1);
    decisions.addDecision({0, atSecond(0), 1, 3, swim::HealthChanged{1}});
    for (std::uint32_t i = 1; i <= 500; ++i) {
        decisions.addDecision({0, atSecond(i), 1, 3, makeProbeAnswered()});
    }
    const auto stored = decisions.forObserver(1);
    EXPECT_EQ(stored.size(), 1 + kMaxDecisionsPerNode / 4);
    EXPECT_EQ(stored.front().at, atSecond(0));
    EXPECT_EQ(stored.back().at, atSecond(500));
}

TEST(RecentDecisions, StoresFewerPerNodeInLargeClusters) {
    RecentDecisions decisions(10'000);
    for (HostId host = 1; host <= 10'000; ++host) {
        for (std::uint32_t i = 0; i < 20; ++i) {
            decisions.addDecision({0, atSecond(i), host, 3, swim::HealthChanged{i}});
        }
    }
    EXPECT_EQ(decisions.forObserver(7).size(), 2u);
    EXPECT_LE(decisions.forObserver(kNoHost).size(), kMaxDecisions);
}

}  // namespace
}  // namespace swimscope::sim
