#include "engine/session/lab/live_lab_host.h"

#include <asio/io_context.hpp>
#include <gtest/gtest.h>

#include "engine/swim/membership/member_table.h"

namespace swimscope::session {
namespace {

/// Fixture with two hosts on a single loop that the test drives.
class LiveHostTest : public testing::Test {
protected:
    LiveHostTest() {
        for (LiveHost* host : {&a, &b}) {
            EXPECT_TRUE(host->bind({base::IpAddress::v4(127, 0, 0, 1), 0}));
            network.attach(host->id(), host->address(), /*external=*/false);
            host->start();
        }
        a.submitCommand(1, swim::Join{{b.address().toString()}});
        EXPECT_TRUE(runUntil([this] { return memberCount(a) == 2 && memberCount(b) == 2; }));
    }
    LiveHostConfig makeConfig(const std::string& name) {
        LiveHostConfig config;
        config.name = name;
        config.options = swim::Options::preset(swim::Timing::Local);
        config.options.pushPullInterval = {};
        return config;
    }
    LiveHost::EventHandler countEvents(std::size_t& events) {
        return [&events](base::Instant, apps::AppNode::AnyEvent) { ++events; };
    }
    template <typename Done>
    bool runUntil(Done done) {
        const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(60);
        while (!done()) {
            if (std::chrono::steady_clock::now() > end) {
                return false;
            }
            loop.context().run_one_for(std::chrono::milliseconds(200));
        }
        return true;
    }
    static std::size_t memberCount(const LiveHost& host) { return host.node().table().size(); }
    static swim::State reportedState(const LiveHost& observer, const std::string& name) {
        return observer.node().find(name)->state;
    }

    net::Loop loop;
    LiveNetwork network{[] {
                            sim::Link link;
                            link.latency = {};
                            return link;
                        }(),
                        1,

                        [this](const base::Endpoint& from) {
                            return a.hasOutboundConnection(from) || b.hasOutboundConnection(from);
                        }};
    std::size_t eventsOfA = 0;
    std::size_t eventsOfB = 0;
    LiveHost a{loop, network, 1, makeConfig("a"), countEvents(eventsOfA)};
    LiveHost b{loop, network, 2, makeConfig("b"), countEvents(eventsOfB)};
};

TEST_F(LiveHostTest, ForwardsNodeEvents) {
    EXPECT_GE(eventsOfA, 2u);
    EXPECT_GE(eventsOfB, 2u);
}

TEST_F(LiveHostTest, KilledHostRestartsAtSameAddress) {
    const base::Endpoint address = b.address();
    b.kill();
    EXPECT_FALSE(b.isRunning());
    EXPECT_FALSE(net::Sockets::bind(loop, address)) << "the port must stay reserved";
    EXPECT_TRUE(runUntil([this] { return reportedState(a, "b") == swim::State::Dead; }));
    ASSERT_TRUE(b.bind(address));
    b.start();
    EXPECT_EQ(b.generation(), 2u);
    b.submitCommand(2, swim::Join{{a.address().toString()}});
    EXPECT_TRUE(runUntil([this] { return reportedState(a, "b") == swim::State::Alive; }));
}

TEST_F(LiveHostTest, PausedHostProcessesNothingUntilResumed) {
    b.setPaused(true);
    const std::size_t before = eventsOfB;
    EXPECT_TRUE(runUntil([this] { return reportedState(a, "b") != swim::State::Alive; }));
    EXPECT_EQ(eventsOfB, before);
    b.setPaused(false);
    EXPECT_TRUE(runUntil([this] { return reportedState(a, "b") == swim::State::Alive; }));
}

TEST_F(LiveHostTest, BlockedHostIsSuspected) {
    b.setBlocked(true);
    EXPECT_TRUE(b.isBlocked());
    EXPECT_TRUE(runUntil([this] { return reportedState(a, "b") != swim::State::Alive; }));
    b.setBlocked(false);
    EXPECT_TRUE(runUntil([this] { return reportedState(a, "b") == swim::State::Alive; }));
}

TEST_F(LiveHostTest, BindErrorIncludesAddress) {
    LiveHost c(loop, network, 3, makeConfig("c"), countEvents(eventsOfA));
    const base::Status status = c.bind(a.address());
    ASSERT_FALSE(status);
    EXPECT_NE(status.error().find(a.address().toString()), std::string::npos);
}

}  // namespace
}  // namespace swimscope::session
