#include <functional>

#include <gtest/gtest.h>

#include "tests/support/analyzer_fixture.h"
#include "tests/support/ring_state.h"

namespace swimscope::diagnosis {
namespace {

using namespace std::chrono_literals;

constexpr std::uint8_t kRingActive = 0;
constexpr std::uint8_t kRingLeaving = 1;
constexpr std::uint8_t kRingLeft = 4;
constexpr std::uint64_t kRingStart = 1'800'000'000;

/// Polls the nodes a, b and c every five seconds. The instances a and b are healthy, and `addMore`
/// adds further instances for the given Unix time. The clock of this host is an hour off.
void pollRing(test::AnalyzerFixture& scenario, int rounds,
              const std::function<void(test::RingBuilder&, std::uint64_t)>& addMore) {
    for (int round = 0; round < rounds; ++round) {
        const auto elapsed =
            std::chrono::floor<std::chrono::seconds>(scenario.wait(5s).now() - base::Instant{});
        const std::uint64_t now = kRingStart + static_cast<std::uint64_t>(elapsed.count());
        scenario.feed(
            WallClockSynced{std::chrono::system_clock::time_point(std::chrono::seconds(now) + 1h)});
        test::RingBuilder ring("collectors/ring");
        ring.instance("a", "10.0.0.1:9095", kRingActive, "", now)
            .instance("b", "10.0.0.2:9095", kRingActive, "", now);
        addMore(ring, now);
        const base::Bytes state = ring.build();
        scenario.pollRound({"a", "b", "c"}, [&](test::ViewBuilder& view) { view.state(state); })
            .status();
    }
}

TEST(RingRules, ReapedInstanceHasRowUntilItIsForgotten) {
    test::AnalyzerFixture scenario;
    pollRing(scenario, 1, [](auto& ring, auto) {
        ring.instance("gone", "10.0.0.2:9095", kRingActive, "", kRingStart);
    });
    EXPECT_EQ(scenario.text(CauseCode::RingUnhealthy),
              "Unhealthy ring instance: gone (heartbeat stopped)");
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    EXPECT_NE(scenario.status().find("gone"), nullptr);
    EXPECT_EQ(scenario.status().pools.at(0).application, "dskit");
    pollRing(scenario, 1, [](auto& ring, auto now) {
        ring.instance("gone", "10.0.0.2:9095", kRingLeft, "", now);
    });
    EXPECT_EQ(scenario.status().find("gone"), nullptr);
    pollRing(scenario, 10, [](auto& ring, auto) {
        ring.instance("gone", "10.0.0.2:9095", kRingLeft, "", kRingStart);
    });
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

TEST(RingRules, DistinguishesStoppedHeartbeatFromSlowClock) {
    test::AnalyzerFixture stopped;
    pollRing(stopped, 4, [](auto& ring, auto) {
        ring.instance("c", "10.0.0.3:9095", kRingActive, "", kRingStart);
    });
    EXPECT_EQ(stopped.text(CauseCode::RingUnhealthy),
              "Unhealthy ring instance: c (heartbeat stopped)");
    EXPECT_EQ(stopped.findings().size(), 1u) << stopped.dump();

    test::AnalyzerFixture slow;
    pollRing(slow, 4, [](auto& ring, auto now) {
        ring.instance("c", "10.0.0.3:9095", kRingActive, "", now - 300);
    });
    EXPECT_EQ(slow.text(CauseCode::ClockSkew), "Clock skew: c is behind its peers");
    EXPECT_EQ(slow.findings().size() + slow.resolvedFindings().size(), 1u) << slow.dump();
}

TEST(RingRules, IgnoresDisabledAndSlowHeartbeats) {
    for (const std::uint64_t period : {300u, 1'000'000u}) {
        test::AnalyzerFixture scenario;
        for (std::uint64_t now = kRingStart + 1000; now < kRingStart + 1700; now += 10) {
            const base::Bytes state =
                test::RingBuilder("collectors/ring")
                    .instance("a", "10.0.0.1:9095", kRingActive, "", now - now % period)
                    .instance("b", "10.0.0.2:9095", kRingActive, "", now - (now + 100) % period)
                    .instance("c", "10.0.0.3:9095", kRingActive, "", now - (now + 200) % period)
                    .build();
            scenario.wait(10s).pollRound({"a", "b", "c"}, [&](auto& view) { view.state(state); });
            ASSERT_TRUE(scenario.findings().empty()) << period << " " << now << scenario.dump();
        }
    }
}

TEST(RingRules, ReportsInstanceStuckInLeaving) {
    test::AnalyzerFixture scenario;
    const auto leaving = [](auto& ring, auto now) {
        ring.instance("c", "10.0.0.3:9095", kRingLeaving, "", now);
    };
    pollRing(scenario, 2, leaving);
    EXPECT_EQ(scenario.text(CauseCode::RingUnhealthy), "Ring instance not active: c (LEAVING)");
    pollRing(scenario, 25, leaving);
    EXPECT_EQ(scenario.text(CauseCode::RingUnhealthy),
              "Unhealthy ring instance: c (stuck in LEAVING)");
}

TEST(RingRules, ReportsSharedAndLoopbackAddresses) {
    test::AnalyzerFixture scenario;
    pollRing(scenario, 1, [](auto& ring, auto now) {
        ring.instance("c", "10.0.0.2:9095", kRingActive, "", now);
    });
    EXPECT_EQ(scenario.text(CauseCode::RingAddress),
              "Shared ring address: b and c (10.0.0.2:9095)");
    pollRing(scenario, 10, [](auto& ring, auto now) {
        ring.instance("c", "127.0.0.1:9095", kRingActive, "", now);
    });
    EXPECT_EQ(scenario.text(CauseCode::RingAddress), "Unroutable ring address: c (127.0.0.1:9095)");
}

TEST(RingRules, JointJoinIsMergeOnlyIfInstancesRegisteredInAnotherRing) {
    const auto countMerges = [](std::uint64_t age, base::Duration pollGap, bool wasInRing) {
        test::AnalyzerFixture scenario;
        const auto addInstances = [age](test::RingBuilder& ring, std::uint64_t now) {
            ring.instance("x", "10.0.0.8:9095", kRingActive, "", now, now - age)
                .instance("y", "10.0.0.9:9095", kRingActive, "", now, now - age);
        };
        pollRing(scenario, 2, [&](auto& ring, auto now) {
            if (wasInRing) {
                addInstances(ring, now);
            }
        });
        test::RingBuilder ring("collectors/ring");
        addInstances(ring, kRingStart + 115);
        const base::Bytes state = ring.build();
        scenario.wait(pollGap).pollRound({"a", "b", "c", "x", "y"},
                                         [&](auto& view) { view.state(state); });
        return scenario.count(CauseCode::Merged);
    };
    EXPECT_EQ(countMerges(60, 5s, false), 1u);
    EXPECT_EQ(countMerges(5, 5s, false), 0u) << "scale-up";
    EXPECT_EQ(countMerges(60, 90s, false), 0u) << "scale-up while polling was paused";
    EXPECT_EQ(countMerges(60, 5s, true), 0u) << "a restart keeps the registration";
}

}  // namespace
}  // namespace swimscope::diagnosis
