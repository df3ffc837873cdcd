// Injects faults of the paths between the observer and the nodes into simulated clusters.
#include <algorithm>
#include <functional>
#include <set>
#include <string>

#include <gtest/gtest.h>

#include "tests/support/analyzed_cluster.h"
#include "tests/support/path_probes.h"

namespace swimscope::diagnosis {
namespace {

using namespace std::chrono_literals;
using test::AnalyzedCluster;

struct PathFault {
    const char* name;
    CauseCode cause;
    /// The faulty node, or empty if the fault affects all nodes.
    std::string subject;
    std::function<void(AnalyzedCluster&)> inject;
};

template <typename Fault>
auto injectInCluster(Fault fault) {
    return
        [fault](AnalyzedCluster& analysis) { ASSERT_TRUE(analysis.polled.cluster.apply(fault)); };
}

template <typename Fault>
auto injectAtObserver(Fault fault) {
    return [fault](AnalyzedCluster& analysis) { analysis.polled.host.addLinkFault(fault); };
}

const std::string kFaultyNode = "n-0004";
/// Smaller than a member list of the simulated cluster.
constexpr std::uint64_t kTinyMtu = 240;

const PathFault kPathFaults[] = {
    {"NodeMtu", CauseCode::Mtu, kFaultyNode, injectInCluster(sim::SetMtu{{4}, kTinyMtu})},
    {"ObserverMtu", CauseCode::Mtu, "", injectAtObserver(sim::SetMtu{{}, kTinyMtu})},
    {"SlowNode", CauseCode::SlowNode, kFaultyNode,
     injectInCluster(sim::SetLatency{{4}, sim::Latency::constant(700ms)})},
    {"Stalls", CauseCode::Stalls, kFaultyNode, injectInCluster(sim::Stall{4, 2s, 3s})},
    {"NodeLoss", CauseCode::PacketLoss, kFaultyNode, injectInCluster(sim::SetLoss{{4}, 0.2})},
    {"ObserverLoss", CauseCode::LocalPacketLoss, "", injectAtObserver(sim::SetLoss{{}, 0.2})},
    {"NetworkLoss", CauseCode::NetworkPacketLoss, "", injectInCluster(sim::SetLoss{{}, 0.12})},
    {"NodeUdp", CauseCode::UdpBlocked, kFaultyNode,
     injectInCluster(sim::Block{{4}, sim::Transport::Datagram})},
    {"ClusterUdp", CauseCode::UdpBlocked, "",
     injectInCluster(sim::Block{{}, sim::Transport::Datagram})},
    {"NodeTcp", CauseCode::TcpBlocked, kFaultyNode,
     injectInCluster(sim::Block{{4}, sim::Transport::Stream})},
    {"Hang", CauseCode::Hung, kFaultyNode, injectInCluster(sim::Pause{4})},
    {"FdExhaustion", CauseCode::FdExhaustion, kFaultyNode,
     injectInCluster(sim::Disable{4, sim::Disable::Subsystem::Tcp})},
    {"BlockedHandler", CauseCode::GossipStalled, kFaultyNode,
     injectInCluster(sim::Disable{4, sim::Disable::Subsystem::Gossip})},
};

/// Fails if a cause other than `fault` was ever stated with at least warning severity.
void expectNoOtherCause(const AnalyzedCluster& analysis, const PathFault& fault) {
    for (const auto& [when, finding] : analysis.history) {
        EXPECT_TRUE(isSymptom(finding.cause) || finding.severity == Severity::Info ||
                    (finding.cause == fault.cause && finding.subject == fault.subject))
            << causeName(finding.cause) << " in\n"
            << analysis.dump();
    }
}

class PathRules : public ::testing::TestWithParam<PathFault> {
protected:
    void runFault() {
        analysis.run(15s);
        GetParam().inject(analysis);
        analysis.run(90s);
        expectNoOtherCause(analysis, GetParam());
    }

    AnalyzedCluster analysis{test::convergedCluster(8)};
};

TEST_P(PathRules, StatesOnlyTheInjectedCause) {
    runFault();
    EXPECT_TRUE(analysis.find(GetParam().cause, GetParam().subject)) << analysis.dump();
}

TEST_P(PathRules, ReportsASymptomIfTheRuleIsDisabled) {
    analysis.disableRule(GetParam().cause);
    runFault();
    const std::string& node = GetParam().subject;
    EXPECT_TRUE(std::ranges::any_of(analysis.status().findings, [&](const Finding& finding) {
        return isSymptom(finding.cause) &&
               (node.empty() || std::ranges::count(finding.nodes, node) > 0);
    })) << analysis.dump();
}

INSTANTIATE_TEST_SUITE_P(Faults, PathRules, ::testing::ValuesIn(kPathFaults),
                         [](const auto& fault) { return fault.param.name; });

TEST(PathEvidence, TcpBlockedAtThisHostIsNotAFaultOfTheNodes) {
    AnalyzedCluster analysis(test::convergedCluster(6));
    analysis.run(15s);
    analysis.polled.host.addLinkFault(sim::Block{{}, sim::Transport::Stream});
    analysis.run(90s);
    EXPECT_FALSE(analysis.status().findings.empty());
    for (const auto& [when, finding] : analysis.history) {
        EXPECT_TRUE(isSymptom(finding.cause)) << analysis.dump();
    }
}

TEST(PathEvidence, DistantClusterIsHealthy) {
    AnalyzedCluster analysis(test::convergedCluster(6));
    analysis.run(15s);
    analysis.polled.host.addLinkFault(sim::SetLatency{{}, sim::Latency::constant(400ms)});
    analysis.run(90s);
    EXPECT_TRUE(analysis.history.empty()) << analysis.dump();
}

TEST(PathEvidence, RateLimitIsNotAFaultOfTheProcess) {
    AnalyzedCluster analysis(test::convergedCluster(8));
    analysis.run(15s);
    ASSERT_TRUE(analysis.polled.cluster.apply(sim::SetRateLimit{{4}, 150}));
    analysis.run(90s);
    const std::set<CauseCode> wrong{CauseCode::Hung, CauseCode::GossipStalled,
                                    CauseCode::FdExhaustion, CauseCode::Mtu, CauseCode::SlowNode};
    for (const auto& [when, finding] : analysis.history) {
        EXPECT_FALSE(wrong.contains(finding.cause)) << analysis.dump();
    }
}

TEST(PathEvidence, LossIsResolvedAfterItEnds) {
    AnalyzedCluster analysis(test::convergedCluster(6));
    analysis.polled.host.addLinkFault(sim::SetLoss{{}, 0.2});
    ASSERT_TRUE(analysis.waitForFinding(CauseCode::LocalPacketLoss, "", 90s)) << analysis.dump();
    analysis.polled.host.addLinkFault(sim::SetLoss{{}, 0});
    analysis.run(120s);
    EXPECT_TRUE(analysis.status().findings.empty()) << analysis.dump();
    expectNoOtherCause(analysis, {"", CauseCode::LocalPacketLoss, "", {}});
}

TEST(PathEvidence, UnlocatedLossIsReportedOnlyIfItContinues) {
    // The loss starts at one ping in 3. It then continues, or drops to a normal one in 31.
    for (const int laterInterval : {3, 31}) {
        test::AnalyzerFixture scenario;
        for (int round = 0; round < 12; ++round) {
            ASSERT_TRUE(scenario.wait(5s).pollRound({"a", "b", "c"}).findings().empty());
        }
        bool isReported = false;
        for (int round = 0; round < 12; ++round) {
            scenario.wait(5s).pollRound({"a", "b", "c"});
            const int interval = round < 3 ? 3 : laterInterval;
            scenario.feed(test::makeAckedSeries(scenario.now(), "c", interval));
            isReported = isReported || scenario.count(CauseCode::Unresponsive) > 0;
        }
        EXPECT_EQ(isReported, laterInterval == 3) << "one loss in " << laterInterval;
    }
}

TEST(PathEvidence, NodeIsNotComparedWithSeriesFromBeforeTheLoss) {
    test::AnalyzerFixture scenario;
    scenario.pollRound({"a", "b", "c"});
    scenario.feed(test::makeAckedSeries(scenario.now(), "a"));
    scenario.feed(test::makeAckedSeries(scenario.now(), "b"));
    scenario.wait(10s).pollRound({"a", "b", "c"});
    scenario.feed(test::makeAckedSeries(scenario.now(), "c", 3));
    EXPECT_EQ(scenario.count(CauseCode::PacketLoss), 0u) << scenario.dump();
    EXPECT_EQ(scenario.status().headline.text.english(), "Converging: checking c");
    scenario.feed(test::makeAckedSeries(scenario.now(), "a"));
    scenario.feed(test::makeAckedSeries(scenario.now(), "b"));
    EXPECT_EQ(scenario.text(CauseCode::PacketLoss), "High UDP packet loss: c");
}

TEST(PathEvidence, EarlierLostPingDoesNotMakeOldSeriesComparable) {
    for (const CauseCode cause : {CauseCode::PacketLoss, CauseCode::SlowNode}) {
        SCOPED_TRACE(causeName(cause));
        test::AnalyzerFixture scenario;
        const auto feedFaultySeries = [&] {
            const bool isSlow = cause == CauseCode::SlowNode;
            auto series = test::makeAckedSeries(scenario.now(), "c", isSlow ? 0 : 2);
            if (isSlow) {
                for (poller::PingSample& ping : series.pings) {
                    ping.rtt = 870ms;
                }
            }
            scenario.feed(series);
        };
        const auto feedReferenceSeries = [&] {
            scenario.feed(test::makeAckedSeries(scenario.now(), "a"));
            scenario.feed(test::makeAckedSeries(scenario.now(), "b"));
        };
        scenario.pollRound({"a", "b", "c"}).feed(test::makeAckedSeries(scenario.now(), "c", 31));
        feedReferenceSeries();

        // The fault may affect every path, because only one has been measured since it began.
        scenario.wait(17s).pollRound({"a", "b", "c"});
        feedFaultySeries();
        EXPECT_EQ(scenario.count(cause), 0u) << scenario.dump();

        // The series need not be simultaneous if they alternate.
        scenario.wait(9s).pollRound({"a", "b", "c"});
        feedReferenceSeries();
        scenario.wait(11s).pollRound({"a", "b", "c"});
        feedFaultySeries();
        EXPECT_EQ(scenario.count(cause), 1u) << scenario.dump();
    }
}

TEST(PathEvidence, LateAckIsNotLoss) {
    test::AnalyzerFixture scenario;
    for (int i = 0; i < 40; ++i) {
        poller::PingCompleted ping{"c", test::addressForName("c"), {}, {}};
        scenario.wait(1s).pollRound({"a", "b", "c"}).feed(ping);
        ping.rtt = 1500ms;
        ping.isLate = true;
        scenario.feed(ping);
    }
    EXPECT_EQ(scenario.status().find("c")->lossRate(), 0.0);
}

TEST(PathEvidence, ClusterWideUdpBlockSinglesOutNeitherNodeNorThisHost) {
    AnalyzedCluster analysis(test::convergedCluster(4), [](sim::Cluster& cluster, auto&) {
        ASSERT_TRUE(cluster.apply(sim::Block{{}, sim::Transport::Datagram}));
    });
    analysis.run(30s);
    ASSERT_EQ(analysis.history.size(), 1u) << analysis.dump();
    EXPECT_EQ(analysis.history[0].finding.text.english(),
              "UDP blocked: on the path to this host or in the whole cluster");
}

TEST(PathEvidence, BlockedPortOfLocalNodeDoesNotBlameNodeOnThisHost) {
    test::AnalyzerFixture scenario;
    scenario.feed(LocalAddressesFound{{test::addressForName("a").ip}}).feed(LocalNodeStarted{"us"});
    scenario.pollRound({"a", "b", "c", "us"}).feed(InboundUdpChecked{false});
    ASSERT_EQ(scenario.text(CauseCode::UdpBlocked),
              "UDP blocked between Swimscope and the cluster");
    const std::string port = "port " + std::to_string(test::addressForName("us").port);
    const auto advises = [&scenario](const std::string& text) {
        return scenario.find(CauseCode::UdpBlocked)->advice.english().find(text) !=
               std::string::npos;
    };
    EXPECT_TRUE(advises(port));
    EXPECT_TRUE(advises("gossip port of the nodes"));
    scenario.wait(1s).feed(test::makeLinkResult("a", "b", /*reaches=*/true));
    EXPECT_TRUE(advises(port));
    EXPECT_FALSE(advises("gossip port of the nodes"));
}

TEST(PathEvidence, OnlyIndirectProbeDuringBlockClearsNodeOnThisHost) {
    test::AnalyzerFixture scenario;
    scenario.feed(LocalAddressesFound{{test::addressForName("a").ip}});
    scenario.pollRound({"a", "b", "c"}).feed(test::makeLinkResult("a", "b", /*reaches=*/true));
    for (int i = 0; i < 12; ++i) {
        scenario.wait(3s).feed(poller::PingCompleted{"a", test::addressForName("a"), 1ms, {}});
        for (const std::string node : {"b", "c"}) {
            scenario.feed(poller::PingCompleted{node, test::addressForName(node), {}, {}});
        }
        scenario.pollRound({"a", "b", "c"});
    }
    EXPECT_EQ(scenario.text(CauseCode::UdpBlocked), "UDP blocked: at a or in the whole cluster");
    ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    EXPECT_TRUE(scenario.findings()[0].nodes.empty());
    scenario.wait(1s).feed(test::makeLinkResult("a", "b", /*reaches=*/true));
    EXPECT_EQ(scenario.text(CauseCode::UdpBlocked),
              "UDP blocked between Swimscope and the cluster");
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
}

TEST(PathEvidence, LossyNodeExplainsMissedRefutation) {
    test::AnalyzerFixture scenario;
    const std::vector<std::string> nodes{"a", "b", "c", "d", "e"};
    for (int round = 0; round < 4; ++round) {
        scenario.wait(5s).pollRound(nodes, [](test::ViewBuilder& view) {
            const bool isStale = view.build()->observer == "a";
            view.row("b", isStale ? wire::NodeState::Suspect : wire::NodeState::Alive,
                     isStale ? 1 : 2);
        });
        scenario.status();
    }
    EXPECT_EQ(scenario.status().headline.health, Health::Converging) << scenario.dump();
    for (const std::string& node : nodes) {
        scenario.feed(test::makeAckedSeries(scenario.now(), node, node == "e" ? 3 : 0));
    }
    EXPECT_EQ(scenario.text(CauseCode::PacketLoss), "High UDP packet loss: e");
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
}

TEST(PathEvidence, DeadEntryAfterMissedRefutationIsReportedOnlyIfItOutlastsPushPull) {
    test::AnalyzerFixture scenario;
    const std::vector<std::string> nodes{"a", "b", "c", "d", "e"};
    const auto poll = [&](int rounds) {
        for (int round = 0; round < rounds; ++round) {
            scenario.wait(5s).pollRound(nodes, [](test::ViewBuilder& view) {
                const bool isStale = view.build()->observer == "a";
                view.row("b", isStale ? wire::NodeState::Dead : wire::NodeState::Alive,
                         isStale ? 1 : 2);
            });
            scenario.status();
        }
    };
    scenario.pollRound(nodes).status();
    poll(12);
    EXPECT_EQ(scenario.status().headline.health, Health::Converging) << scenario.dump();
    poll(16);
    EXPECT_EQ(scenario.text(CauseCode::Suspected), "Node marked down by peers: b");
}

TEST(PathEvidence, RefusedTcpIsBlockedOnlyIfOtherNodesCanBePolled) {
    const std::vector<std::string> all{"a", "b", "c", "d"};
    const auto countBlocked = [&all](const std::vector<std::string>& refusing) {
        test::AnalyzerFixture scenario;
        scenario.pollRound(all).status();
        std::vector<std::string> polled = all;
        for (int round = 0; round < 6; ++round) {
            scenario.wait(5s);
            for (const std::string& name : refusing) {
                std::erase(polled, name);
                scenario.feedNoResponse(name, poller::FetchError::Refused);
            }
            scenario.pollRound(
                polled, [&refusing](test::ViewBuilder& view) { view.alive(refusing.front()); });
            for (const std::string& name : all) {
                scenario.feed(poller::PingCompleted{name, test::addressForName(name), 1ms, {}});
                scenario.feed(test::makeAckedSeries(scenario.now(), name));
            }
            scenario.status();
        }
        EXPECT_FALSE(scenario.findings().empty());
        return scenario.count(CauseCode::TcpBlocked);
    };
    EXPECT_EQ(countBlocked({"d"}), 1u);
    EXPECT_EQ(countBlocked(all), 0u);
}

TEST(PathEvidence, PollOfNodeOnThisHostDoesNotClearThisHostsFirewall) {
    for (const bool isLocal : {false, true}) {
        test::AnalyzerFixture scenario;
        if (isLocal) {
            scenario.feed(LocalAddressesFound{{test::addressForName("a").ip}});
        }
        for (int round = 0; round < 6; ++round) {
            scenario.wait(5s).feedNoResponse("b", poller::FetchError::TimedOut);
            scenario.pollRound({"a"}, [](test::ViewBuilder& view) { view.alive("b"); });
            for (const std::string name : {"a", "b"}) {
                scenario.feed(poller::PingCompleted{name, test::addressForName(name), 1ms, {}});
                scenario.feed(test::makeAckedSeries(scenario.now(), name));
            }
            scenario.status();
        }
        const Finding* finding = scenario.find(CauseCode::TcpBlocked);
        ASSERT_TRUE(finding) << scenario.dump();
        EXPECT_EQ(finding->advice.english().find("this host") != std::string::npos, isLocal);
    }
}

}  // namespace
}  // namespace swimscope::diagnosis
