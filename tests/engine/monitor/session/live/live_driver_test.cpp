#include "engine/monitor/session/live/live_driver.h"

#include <gtest/gtest.h>

#include "tests/engine/monitor/session/live/session_harness.h"

namespace swimscope::session {
namespace {

struct LiveDriverTest : testing::Test {
    LiveDriverTest()
        : engine(loop, *checkSettings(memberSettings("solo")),
                 [this](events::EventRecord report) { reports.push_back(std::move(report)); }) {}

    template <typename Event>
    std::size_t count() const {
        std::size_t found = 0;
        for (const events::EventRecord& report : reports) {
            found += findEvent<Event>(report) ? 1 : 0;
        }
        return found;
    }

    net::Loop loop;
    std::vector<events::EventRecord> reports;
    LiveDriver engine;
};

TEST_F(LiveDriverTest, ReportsStartedFirstAndOwnJoinOnce) {
    ASSERT_TRUE(engine.bind());
    engine.start();
    ASSERT_FALSE(reports.empty());
    EXPECT_TRUE(findEvent<events::SessionStarted>(reports[0]));
    EXPECT_EQ(count<swim::NodeJoined>(), 1u);
}

TEST_F(LiveDriverTest, FinishLeavesOnceAndHidesInternalResult) {
    ASSERT_TRUE(engine.bind());
    engine.start();
    int done = 0;
    loop.post([&] {
        engine.finish([&] {
            ++done;
            loop.stop();
        });
    });
    loop.run();
    EXPECT_EQ(done, 1);
    EXPECT_EQ(count<events::SessionEnded>(), 1u);
    EXPECT_EQ(count<swim::CommandResult>(), 0u);
}

TEST_F(LiveDriverTest, FallbackAnswersPingsWhenEngineStalls) {
    ASSERT_TRUE(engine.bind());
    engine.start();
    const auto* started = findEvent<events::SessionStarted>(reports.at(0));
    SessionHarness peer(memberSettings("peer"));
    // The event loop never runs, so any ack must come from the fallback responder. The responder
    // sleeps until the next tick is overdue, so the first pings may time out.
    int answered = 0;
    for (int i = 0; i < 30 && answered < 3; ++i) {
        answered += peer.execute(PingCommand{"solo", started->address.toString()}).ok ? 1 : 0;
    }
    EXPECT_EQ(answered, 3);
}

TEST(ObservingEngine, ReportsTrafficAndMemberViews) {
    SessionHarness stopped(memberSettings("gone"));
    SessionHarness survivor(memberSettings("stays"));
    const auto* up = survivor.awaitEvent<events::SessionStarted>();
    const auto* other = stopped.awaitEvent<events::SessionStarted>();
    ASSERT_TRUE(up && other);
    EXPECT_TRUE(survivor.execute(JoinCommand{{other->address.toString()}}).ok);
    ASSERT_TRUE(stopped.awaitNode<swim::NodeJoined>("stays"));
    SessionHarness observer(observerSettings(up->address.toString()));
    EXPECT_TRUE(observer.awaitEvent<events::PollerMetrics>([](const events::PollerMetrics& cost) {
        return cost.fetches > 0 && cost.bytesReceived > 0;
    }));
    EXPECT_TRUE(
        observer.awaitEvent<poller::FetchSucceeded>([](const poller::FetchSucceeded& answer) {
            return answer.view->observer == "gone" && answer.view->rows.size() == 2;
        }));
}

TEST(ObservingEngine, FailsWhenBindAddressIsInUse) {
    SessionHarness holder(memberSettings("holder"));
    const auto* up = holder.awaitEvent<events::SessionStarted>();
    ASSERT_TRUE(up);
    LiveSettings settings = observerSettings(up->address.toString());
    settings.bind = up->address.toString();
    settings.mode = events::AccessMode::Observe;
    SessionHarness refused(settings);
    EXPECT_NE(refused.error.find("in use"), std::string::npos);
}

}  // namespace
}  // namespace swimscope::session
