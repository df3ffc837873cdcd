#include "engine/diagnosis/rules/checks/address_checker.h"

#include <gtest/gtest.h>

#include "tests/support/analyzer_fixture.h"

namespace swimscope::diagnosis {
namespace {

using namespace std::chrono_literals;
using test::AnalyzerFixture;
using test::memberNames;
using test::ViewBuilder;

poller::ReverseProbeReceived makeReverseProbe(const std::string& node, const std::string& claimed,
                                              const std::string& source) {
    poller::ReverseProbeReceived probe;
    probe.node = probe.advertisedName = node;
    probe.advertisedAddress = *base::Endpoint::parse(claimed);
    probe.source = *base::Endpoint::parse(source);
    return probe;
}

TEST(AddressChecker, ReportsLoopbackAmongRoutableAddresses) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 3),
                     [](ViewBuilder& view) { view.alive("a-02").address("127.0.0.1:7946"); });
    EXPECT_EQ(scenario.text(CauseCode::BadAdvertiseAddress),
              "Loopback advertise address: a-02 (127.0.0.1:7946)");
}

TEST(AddressChecker, ReportsUnpolledNodeMovingToLoopback) {
    AnalyzerFixture scenario;
    std::string address = "10.0.1.1:7946";
    const auto round = [&] {
        scenario.wait(5s).pollRound({"a"}, [&](ViewBuilder& view) {
            view.row("b", wire::NodeState::Alive, address.starts_with("10.") ? 1 : 2)
                .address(address);
        });
    };
    for (int i = 0; i < 3; ++i) {
        round();
    }
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
    address = "127.0.0.1:7946";
    for (int i = 0; i < 3; ++i) {
        round();
        EXPECT_TRUE(scenario.text(CauseCode::BadAdvertiseAddress)
                        .starts_with("Loopback advertise address: b ("));
    }
}

TEST(AddressChecker, IgnoresClusterEntirelyOnLoopback) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 3), [](ViewBuilder& view) {
        view.alive("a-01").address("127.0.0.1:7001");
        view.alive("a-02").address("127.0.0.1:7002");
        view.alive("a-03").address("127.0.0.1:7003");
        view.polledAddress("127.0.0.1:7001");
    });
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

TEST(AddressChecker, LocalNodeDoesNotAffectLoopbackCluster) {
    AnalyzerFixture scenario;
    scenario.feed(LocalNodeStarted{"us"});
    scenario.pollAll(memberNames("a", 2), [](ViewBuilder& view) {
        view.alive("a-01").address("127.0.0.1:7001");
        view.alive("a-02").address("127.0.0.1:7002");
        view.alive("us").address("192.0.2.2:7946");
        view.polledAddress("127.0.0.1:7001");
    });
    EXPECT_EQ(scenario.count(CauseCode::BadAdvertiseAddress), 0u) << scenario.dump();
}

TEST(AddressChecker, ReportsUnspecifiedAddress) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 3),
                     [](ViewBuilder& view) { view.alive("a-02").address("0.0.0.0:7946"); });
    EXPECT_EQ(scenario.text(CauseCode::BadAdvertiseAddress),
              "Invalid advertise address: a-02 (0.0.0.0:7946)");
}

TEST(AddressChecker, ReportsNameAtTwoAddresses) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 3), [](ViewBuilder& view) {
        const bool isOutlier = view.build()->observer == "a-02";
        view.alive("db").address(isOutlier ? "10.9.9.2:7946" : "10.9.9.1:7946");
    });
    EXPECT_EQ(scenario.text(CauseCode::DuplicateName),
              "Address conflict: db is listed at 10.9.9.1:7946 and 10.9.9.2:7946");
    EXPECT_TRUE(
        test::hasEvidence(scenario.find(CauseCode::DuplicateName), "10.9.9.1:7946: a-01 and a-03"));
    EXPECT_TRUE(test::hasEvidence(scenario.find(CauseCode::DuplicateName), "10.9.9.2:7946: a-02"));
}

TEST(AddressChecker, ReportsNameAtTwoPortsOfOneHost) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 3), [](ViewBuilder& view) {
        const std::string self = view.build()->observer;
        const std::string third = self == "a-03" ? "127.0.0.1:7004" : "127.0.0.1:7003";
        view.alive("a-01").address("127.0.0.1:7001");
        view.alive("a-02").address("127.0.0.1:7002");
        view.alive("a-03").address(third);
        view.polledAddress(self == "a-03" ? third : "127.0.0.1:700" + self.substr(3));
    });
    EXPECT_EQ(scenario.text(CauseCode::DuplicateName),
              "Address conflict: a-03 is listed at 127.0.0.1:7003 and 127.0.0.1:7004")
        << scenario.dump();
    EXPECT_TRUE(test::hasEvidence(scenario.find(CauseCode::DuplicateName),
                                  "127.0.0.1:7003: a-01 and a-02"));
    EXPECT_TRUE(test::hasEvidence(scenario.find(CauseCode::DuplicateName), "127.0.0.1:7004: a-03"));
    EXPECT_EQ(scenario.text(CauseCode::BadAdvertiseAddress), "");
}

TEST(AddressChecker, TreatsIpv4MappedAddressAsEqual) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 3), [](ViewBuilder& view) {
        const bool isOutlier = view.build()->observer == "a-02";
        view.alive("db").address(isOutlier ? "[::ffff:10.9.9.1]:7946" : "10.9.9.1:7946");
    });
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

TEST(AddressChecker, ReportsTwoNamesAtOneAddress) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 3), [](ViewBuilder& view) {
        view.alive("new").address("10.9.9.1:7946");
        view.alive("old").address("10.9.9.1:7946");
    });
    EXPECT_EQ(scenario.text(CauseCode::Restarting),
              "Shared address: new and old are listed at 10.9.9.1:7946");
    scenario.wait(5s).pollAll(memberNames("a", 3), [](ViewBuilder& view) {
        view.alive("new").address("10.9.9.1:7946");
        view.left("old").address("10.9.9.1:7946");
    });
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

TEST(AddressChecker, ReportsConflictingGossipedAddress) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 3);
    scenario.pollAll(all);
    poller::GossipReceived alive = test::aliveGossip("a-02", "a-03", 5);
    alive.address = *base::Endpoint::parse("10.9.9.9:7946");
    scenario.feed(alive);
    EXPECT_TRUE(scenario.findings().empty()) << "the member lists may not be updated yet";
    scenario.wait(10s).pollAll(all);
    EXPECT_NE(scenario.text(CauseCode::DuplicateName).find("and 10.9.9.9:7946"), std::string::npos)
        << scenario.dump();
    EXPECT_TRUE(test::hasEvidence(scenario.find(CauseCode::DuplicateName),
                                  "10.9.9.9:7946: gossip from a-03"));
}

TEST(AddressChecker, ReportsSourceAddressMismatch) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 3));
    scenario.feed(makeReverseProbe("a-02", "172.17.0.2:7946", "10.1.1.1:7946"));
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
    scenario.feed(makeReverseProbe("a-02", "172.17.0.2:7946", "10.1.1.1:7946"));
    EXPECT_EQ(scenario.text(CauseCode::BehindNat), "NAT or wrong advertise address: a-02");
    EXPECT_TRUE(test::evidenceContains(
        scenario.find(CauseCode::BehindNat),
        "pings came from 10.1.1.1:7946, but the node advertises 172.17.0.2:7946"));
    scenario.feed(makeReverseProbe("a-02", "10.1.1.1:7946", "[::ffff:10.1.1.1]:7946"));
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

TEST(AddressChecker, ReportsUnexpectedNameAtAddress) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 3));
    poller::ReverseProbeReceived probe = makeReverseProbe("a-02", "10.1.1.1:7946", "10.1.1.1:7946");
    probe.advertisedName = "thief";
    scenario.feed(probe).feed(probe);
    EXPECT_EQ(scenario.text(CauseCode::AnotherName),
              "Unexpected node: thief responds at the address of a-02");
}

}  // namespace
}  // namespace swimscope::diagnosis
