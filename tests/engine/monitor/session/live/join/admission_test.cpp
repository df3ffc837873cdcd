// A join gives no host more access to a program's cluster than that host has without Swimscope.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "engine/monitor/diagnosis/status/health.h"
#include "engine/node/app_protocols/serf/serf_codec.h"
#include "tests/engine/monitor/session/live/laptop.h"

namespace swimscope::session {
namespace {

/// A laptop that can join a Serf cluster, and two programs on other hosts.
class JoinAdmission : public testing::Test {
protected:
    JoinAdmission() {
        stranger.start(laptop.cluster, "stranger");
        observer.setAddress(base::IpAddress::v4(10, 8, 0, 2));
    }

    void observe(const base::Endpoint& seed) {
        LiveSettings settings = observer.makeSettings(AccessMode::Observe);
        settings.seeds = {seed.toString()};
        ASSERT_TRUE(observer.start(settings));
        laptop.cluster.runFor(2min);
    }
    void joinThroughLaptop() {
        stranger.submit(laptop.cluster, swim::Join{{laptopAddress.toString()}});
        laptop.cluster.runFor(30s);
    }
    std::string listenAddress() const { return laptop.host.requestedBinds.back().toString(); }

    const base::Endpoint laptopAddress{laptopIp(0), kDefaultPort};
    Program stranger{"", ""};
    Laptop laptop{serfCluster()};
    SimulatedHost observer{laptop.cluster, 2};
};

TEST_F(JoinAdmission, ListensOnlyOnTheAddressThatReachesTheCluster) {
    laptop.join();
    EXPECT_EQ(listenAddress(), "10.9.0.1:7946");
    laptop.host.setAddress(laptopIp(1));
    laptop.cluster.runFor(3min);
    EXPECT_TRUE(laptop.isJoined()) << laptop.transcript();
    EXPECT_EQ(listenAddress(), "10.9.1.1:7946");
}

TEST_F(JoinAdmission, ConfiguredPortDoesNotOpenOtherAddresses) {
    laptop.settings.bind = ":7950";
    laptop.join();
    EXPECT_EQ(listenAddress(), "10.9.0.1:7950");
}

TEST_F(JoinAdmission, ListensOnAConfiguredWildcard) {
    laptop.settings.bind = "0.0.0.0";
    laptop.join();
    EXPECT_EQ(listenAddress(), "0.0.0.0:7946");
}

TEST_F(JoinAdmission, ListensOnItsOwnAddressBehindNat) {
    laptop.settings.advertise = "10.7.0.1:17946";
    laptop.settings.acceptedRisks.insert(Risk::InboundUdp);
    laptop.start();
    ASSERT_TRUE(laptop.await([this] { return laptop.host.hasLocalNode(); }));
    EXPECT_EQ(listenAddress(), "10.9.0.1:7946");
    EXPECT_EQ(laptop.all<events::SessionStarted>().back().address.toString(), "10.7.0.1:17946");
}

TEST_F(JoinAdmission, AdmitsNoNewNode) {
    laptop.join();
    joinThroughLaptop();
    EXPECT_EQ(stranger.peerNames, Texts());
    EXPECT_FALSE(laptop.cluster.node(1)->find("stranger"));
    EXPECT_TRUE(laptop.all<events::SessionStarted>().back().isMembersOnly);
}

TEST_F(JoinAdmission, AnswersNoPollOfAnotherHost) {
    laptop.join();
    observe(laptopAddress);
    EXPECT_TRUE(observer.status().members.empty());
    EXPECT_TRUE(laptop.host.status().findings.empty());
}

TEST_F(JoinAdmission, AnswersThePollsOfAMember) {
    laptop.join();
    LiveSettings settings = laptop.settings;
    settings.name = "colleague";
    ASSERT_TRUE(observer.start(settings));
    laptop.cluster.runFor(1min);
    EXPECT_EQ(observer.status().matrix.responderCount(), 6u);
}

TEST_F(JoinAdmission, RefusedPollIsNoFaultForAnObserverOfTheCluster) {
    laptop.join();
    observe(laptop.cluster.addressOf(1));
    const diagnosis::ClusterStatus& status = observer.status();
    EXPECT_EQ(status.counts.alive, 5u);
    EXPECT_TRUE(status.findings.empty()) << status.findings.front().text.english();
    EXPECT_EQ(status.headline.health, diagnosis::Health::Healthy) << status.headline.text.english();
}

TEST_F(JoinAdmission, RelaysNoEventOfAnotherHost) {
    Program member("", "");
    member.address.ip = base::IpAddress::v4(10, 8, 0, 3);
    member.versions.dMax = 5;
    member.versions.dCur = 4;
    member.start(laptop.cluster, "member");
    laptop.settings.seeds = {member.address.toString()};
    laptop.settings.app = "serf";
    laptop.start();
    ASSERT_TRUE(laptop.awaitState(StateKind::Joined)) << laptop.transcript();
    const auto sendEvent = [this](Program& sender, std::uint64_t time, const std::string& name) {
        const base::Bytes event =
            app_protocols::encode(app_protocols::SerfUserEvent{time, name, {}, false});
        sender.submit(laptop.cluster, swim::SendReliable{"laptop", event, laptopAddress});
        sender.submit(laptop.cluster, swim::SendToAddress{laptopAddress, event});
        laptop.cluster.runFor(10s);
    };
    sendEvent(stranger, 1, "from-outside");
    sendEvent(member, 2, "from-inside");
    EXPECT_THAT(member.messages, testing::Contains(testing::HasSubstr("from-inside")));
    EXPECT_THAT(member.messages,
                testing::Not(testing::Contains(testing::HasSubstr("from-outside"))));
}

TEST_F(JoinAdmission, FirstNodeOfAClusterIsOpen) {
    laptop.settings.seeds.clear();
    laptop.start();
    EXPECT_EQ(listenAddress(), "0.0.0.0:7946");
    joinThroughLaptop();
    observe(laptopAddress);
    EXPECT_EQ(stranger.peerNames, Texts{"laptop"});
    EXPECT_EQ(observer.status().counts.alive, 2u);
    EXPECT_FALSE(laptop.all<events::SessionStarted>().back().isMembersOnly);
}

TEST_F(JoinAdmission, FirstNodeClosesWhenItJoinsAProgram) {
    const auto seeds = std::exchange(laptop.settings.seeds, {});
    laptop.start();
    ASSERT_TRUE(laptop.execute(JoinCommand{seeds}).ok);
    joinThroughLaptop();
    EXPECT_TRUE(laptop.isJoined()) << laptop.transcript();
    EXPECT_EQ(listenAddress(), "10.9.0.1:7946");
    EXPECT_EQ(stranger.peerNames, Texts());
}

}  // namespace
}  // namespace swimscope::session
