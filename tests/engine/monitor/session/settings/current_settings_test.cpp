// The poller and the local node share their settings. These tests cover the changes that must
// reach both, and those that must not.

#include <gmock/gmock.h>

#include "tests/engine/monitor/session/live/laptop.h"

namespace swimscope::session {
namespace {

TEST(CurrentSettings, TcpOnlyModeStopsThePingsOfObserveMode) {
    Laptop laptop;
    laptop.settings.mode = AccessMode::Observe;
    laptop.settings.alwaysPing = true;
    std::size_t packets = 0;
    laptop.host.onAction = [&packets](const io::Action& action) {
        packets += std::holds_alternative<io::SendDatagram>(action) ? 1 : 0;
    };
    laptop.start();
    laptop.cluster.runFor(20s);
    ASSERT_GT(packets, 0U);

    ASSERT_TRUE(laptop.execute(SetModeCommand{AccessMode::ObserveTcp}).ok);
    packets = 0;
    laptop.host.records.clear();
    laptop.cluster.runFor(1min);
    EXPECT_EQ(packets, 0U);
    EXPECT_FALSE(laptop.all<poller::FetchSucceeded>().empty());
}

TEST(CurrentSettings, JoinListensOnIpv6AfterThePollerHasFoundAnIpv6Cluster) {
    Laptop laptop;
    Program program("", "");
    program.address.ip = *base::IpAddress::parse("fd00::1");
    program.start(laptop.cluster);
    const std::string seed = program.address.toString();
    laptop.settings.mode = AccessMode::Observe;
    laptop.settings.seeds.clear();
    laptop.settings.autoStart = false;
    laptop.host.setAddress(base::IpAddress::parse("fd00::9"));
    laptop.start();
    ASSERT_TRUE(laptop.execute(poller::FetchMembers{seed}).ok);

    laptop.host.submit(JoinCommand{{seed}});
    laptop.cluster.runFor(5s);
    const base::Endpoint own{*laptop.host.address(), kDefaultPort};
    EXPECT_THAT(laptop.host.requestedBinds, testing::Contains(own)) << laptop.transcript();
}

TEST(CurrentSettings, SeedsOfAJoinAreKeptButNotPolled) {
    Laptop laptop;
    laptop.join();
    const base::Endpoint unused{base::IpAddress::v4(10, 7, 0, 1), kDefaultPort};
    const JoinCommand join{{laptop.cluster.addressOf(2).toString(), unused.toString()}};
    ASSERT_TRUE(laptop.execute(join).ok);
    EXPECT_THAT(laptop.host.sessionState().seeds, testing::Contains(unused.toString()));
    ASSERT_TRUE(laptop.execute(SetModeCommand{AccessMode::ObserveTcp}).ok);

    std::vector<base::Endpoint> polled;
    laptop.host.onAction = [&polled](const io::Action& action) {
        if (const auto* open = std::get_if<io::OpenStream>(&action)) {
            polled.push_back(open->to);
        }
    };
    laptop.cluster.runFor(1min);
    EXPECT_THAT(polled, testing::Contains(laptop.cluster.addressOf(1)));
    EXPECT_THAT(polled, testing::Not(testing::Contains(unused)));
}

}  // namespace
}  // namespace swimscope::session
