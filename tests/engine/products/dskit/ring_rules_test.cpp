#include <functional>

#include <gtest/gtest.h>

#include "tests/support/analyzer_fixture.h"
#include "tests/support/product_state.h"
#include "tests/support/ring_state.h"

namespace swimscope::products {
namespace {

using namespace std::chrono_literals;

constexpr std::uint8_t kRingActive = 0;
constexpr std::uint8_t kRingLeaving = 1;
constexpr std::uint8_t kRingPending = 2;
constexpr std::uint8_t kRingJoining = 3;
constexpr std::uint8_t kRingLeft = 4;
constexpr std::uint8_t kRingReadOnly = 5;
constexpr const char* kLokiKey = "collectors/scheduler";
constexpr std::uint64_t kRingStart = 1'800'000'000;

/// Polls the nodes a, b and c every five seconds. The instances a and b are healthy, and `addMore`
/// adds further instances for the given Unix time. The clock of this host is an hour off.
void pollRing(test::AnalyzerFixture& scenario, int rounds,
              const std::function<void(test::RingBuilder&, std::uint64_t)>& addMore) {
    for (int round = 0; round < rounds; ++round) {
        const auto elapsed =
            std::chrono::floor<std::chrono::seconds>(scenario.wait(5s).now() - base::Instant{});
        const std::uint64_t now = kRingStart + static_cast<std::uint64_t>(elapsed.count());
        scenario.feed(WallClockSynced{base::WallTime(std::chrono::seconds(now) + 1h)});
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
    EXPECT_EQ(scenario.status().find("gone"), nullptr) << "the process may be running";
    // The ring has no gossip port, so the poll uses that of the first responding node.
    const ProbeRequest poll{Probe::AddressPoll,
                            "gone",
                            {base::IpAddress::v4(10, 0, 0, 2), test::addressForName("a").port}};
    EXPECT_EQ(scenario.status().probeRequests, std::vector{poll});
    scenario.feedNoResponse("gone", poller::FetchError::Refused);
    EXPECT_EQ(scenario.text(test::findCause("ring-unhealthy")),
              "Instance down: gone (2 of 3 ingesters healthy)");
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
    EXPECT_EQ(stopped.text(test::findCause("ring-unhealthy")),
              "Heartbeat stopped: c (2 of 3 ingesters healthy)");
    EXPECT_EQ(stopped.findings().size(), 1u) << stopped.dump();

    test::AnalyzerFixture slow;
    pollRing(slow, 4, [](auto& ring, auto now) {
        ring.instance("c", "10.0.0.3:9095", kRingActive, "", now - 300);
    });
    EXPECT_EQ(slow.text(test::findCause("clock-skew")), "Clock skew: c is behind its peers");
    EXPECT_EQ(slow.findings().size() + slow.resolvedFindings().size(), 1u) << slow.dump();
}

TEST(RingRules, TheConfiguredReplicationFactorDecidesWhetherWritesFail) {
    const auto findOutage = [](std::uint16_t factor, bool isThirdStopped) {
        test::AnalyzerFixture scenario;
        scenario.allowFindings({"ring-unhealthy c"});
        scenario.feed(diagnosis::ConfiguredAgent{
            .replicationFactor = factor, .replicationSetting = "common.replication_factor"});
        pollRing(scenario, 4, [&](auto& ring, auto now) {
            ring.instance("c", "10.0.0.3:9095", kRingActive, "", isThirdStopped ? kRingStart : now);
        });
        const std::string outage = scenario.text(test::findCause("ring-unavailable"));
        EXPECT_TRUE(outage.empty() ||
                    scenario.dump().find("common.replication_factor") != std::string::npos);
        return outage;
    };
    const std::string oneFailed = "Writes fail: 1 of 3 ingesters is unavailable";
    EXPECT_EQ(findOutage(0, true), "");
    EXPECT_EQ(findOutage(3, true), "");
    EXPECT_EQ(findOutage(1, true), oneFailed);
    EXPECT_EQ(findOutage(2, true), oneFailed);
    EXPECT_EQ(findOutage(5, true), oneFailed);
    EXPECT_EQ(findOutage(5, false), "");
    EXPECT_EQ(findOutage(7, false), "Writes fail: the ring has 3 of the 4 required ingesters");
}

TEST(RingRules, PredictsAQuorumOnlyForLoki) {
    const auto findOutage = [](const std::vector<std::string>& keys, const std::string& setting) {
        test::AnalyzerFixture scenario;
        scenario.allowFindings({"ring-unhealthy c"});
        scenario.feed(
            diagnosis::ConfiguredAgent{.replicationFactor = 2, .replicationSetting = setting});
        pollRing(scenario, 4, [&](test::RingBuilder& ring, auto) {
            ring.instance("c", "10.0.0.3:9095", kRingActive, "", kRingStart);
            for (const std::string& key : keys) {
                ring.addEmptyRing(key);
            }
        });
        EXPECT_EQ(scenario.count(test::findCause("ring-unhealthy")), 1u);
        return scenario.text(test::findCause("ring-unavailable"));
    };
    const std::string sharedSetting = "ingester.lifecycler.ring.replication_factor";
    EXPECT_EQ(findOutage({kLokiKey}, sharedSetting),
              "Writes fail: 1 of 3 ingesters is unavailable");
    EXPECT_EQ(findOutage({}, sharedSetting), "");
    EXPECT_EQ(findOutage({"collectors/metrics-generator"}, sharedSetting), "");
    EXPECT_EQ(findOutage({"collectors/store-gateway"}, "common.replication_factor"), "");
    EXPECT_EQ(findOutage({kLokiKey, "collectors/store-gateway"}, sharedSetting), "");
}

TEST(RingRules, ShowsReadOnlyAndUnknownStatesWithoutAFinding) {
    for (const auto& [state, text] :
         {std::pair<std::uint8_t, std::string>{kRingReadOnly, "1 read-only"},
          {6, "1 in an unknown state"}}) {
        test::AnalyzerFixture scenario;
        pollRing(scenario, 40, [&](test::RingBuilder& ring, auto now) {
            ring.instance("c", "10.0.0.3:9095", state, "", now, 1);
        });
        EXPECT_EQ(scenario.status().headline.text.english(),
                  "Gossip healthy: all 3 nodes alive, 3 of 3 ingesters healthy, " + text);
        EXPECT_EQ(test::readRings(scenario.status()).at(0).rows.at(2).state,
                  state == kRingReadOnly ? "READONLY" : "UNKNOWN(6)");
    }
}

TEST(RingRules, RingWithoutALiveWritableIngesterIsCriticalForEveryProduct) {
    // The instance a has Mimir's flag, and b has Cortex's state.
    const auto findOutage = [](std::uint8_t thirdState, bool isThirdStopped) {
        test::AnalyzerFixture scenario;
        scenario.allowFindings({"ring-unhealthy c"});
        for (std::uint64_t now = kRingStart; now < kRingStart + 30; now += 5) {
            const base::Bytes state =
                test::RingBuilder("collectors/ring")
                    .instance("a", "10.0.0.1:9095", kRingActive, "", now, 1, /*isReadOnly=*/true)
                    .instance("b", "10.0.0.2:9095", kRingReadOnly, "", now)
                    .instance("c", "10.0.0.3:9095", thirdState, "",
                              isThirdStopped ? kRingStart - 300 : now)
                    .build();
            scenario.wait(5s)
                .pollRound({"a", "b", "c"}, [&](auto& view) { view.state(state); })
                .status();
        }
        const std::string outage = scenario.text(test::findCause("ring-unavailable"));
        EXPECT_EQ(scenario.status().headline.health,
                  outage.empty() ? Health::Healthy : Health::Critical);
        return outage;
    };
    EXPECT_EQ(findOutage(kRingReadOnly, false), "No live, writable ingester in the ring");
    EXPECT_EQ(findOutage(kRingActive, true), "No live, writable ingester in the ring");
    EXPECT_EQ(findOutage(kRingActive, false), "");
    EXPECT_EQ(findOutage(6, false), "");
}

TEST(RingRules, RegistrationDatesOnlyTheFirstJoinOfAnIngester) {
    const auto countPollsUntilStuck = [](const std::string& key, std::uint8_t state) {
        test::AnalyzerFixture scenario;
        std::uint64_t polls = 0;
        while (polls < 40 && scenario.findings().empty()) {
            const std::uint64_t now = kRingStart + 5 * ++polls;
            const base::Bytes ring =
                test::RingBuilder(key)
                    .instance("a", "10.0.0.1:9095", kRingActive, "", now)
                    .instance("b", "10.0.0.2:9095", state, "", now, kRingStart - 86'400)
                    .build();
            scenario.wait(5s).pollRound({"a", "b"}, [&](auto& view) { view.state(ring); });
        }
        return polls;
    };
    EXPECT_EQ(countPollsUntilStuck("collectors/ring", kRingJoining), 1u);
    EXPECT_EQ(countPollsUntilStuck("collectors/ring", kRingPending), 25u);
    EXPECT_EQ(countPollsUntilStuck("collectors/store-gateway", kRingJoining), 25u);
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
    EXPECT_EQ(scenario.status().headline.text.english(),
              "Converging: c is LEAVING (2 of 3 ingesters healthy)");
    pollRing(scenario, 25, leaving);
    EXPECT_EQ(scenario.text(test::findCause("ring-unhealthy")),
              "Instance stuck in LEAVING: c (2 of 3 ingesters healthy)");
}

TEST(RingRules, ReportsSharedAndLoopbackAddresses) {
    test::AnalyzerFixture scenario;
    pollRing(scenario, 1, [](auto& ring, auto now) {
        ring.instance("c", "10.0.0.2:9095", kRingActive, "", now);
    });
    EXPECT_EQ(scenario.text(test::findCause("ring-address")),
              "Shared ring address: b and c (10.0.0.2:9095)");
    pollRing(scenario, 10, [](auto& ring, auto now) {
        ring.instance("c", "127.0.0.1:9095", kRingActive, "", now);
    });
    EXPECT_EQ(scenario.text(test::findCause("ring-address")),
              "Unroutable ring address: c (127.0.0.1:9095)");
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

/// Returns a ring with one ACTIVE instance for each of `nodes`.
base::Bytes makeRing(const std::string& key, const std::vector<std::string>& nodes,
                     base::Instant heartbeat) {
    test::RingBuilder ring(key);
    for (const std::string& node : nodes) {
        ring.instance(node.substr(0, node.find('-')),
                      test::addressForName(node).ip.toString() + ":9095", kRingActive, "",
                      kRingStart + static_cast<std::uint64_t>(heartbeat.time_since_epoch() / 1s));
    }
    return ring.build();
}

TEST(RingRules, RescheduledPodKeepsOneRowAndRepeatedCrashesAreALoop) {
    test::AnalyzerFixture scenario;
    std::vector<std::string> nodes{"a", "b", "c-00000000"};
    const auto poll = [&] {
        for (int round = 0; round < 4; ++round) {
            const base::Bytes state = makeRing("ring", nodes, scenario.wait(5s).now());
            scenario.pollRound(nodes, [&](auto& view) { view.state(state); }).status();
        }
    };
    const auto restart = [&] {
        scenario.feedNoResponse(nodes[2], poller::FetchError::Refused);
        ++nodes[2].back();
        poll();
    };
    poll();
    restart();
    EXPECT_EQ(scenario.status().members.size(), 3u);
    EXPECT_EQ(scenario.status().headline.text.english(),
              "Gossip healthy: all 3 nodes alive, 3 of 3 ingesters healthy");
    restart();
    restart();
    restart();
    EXPECT_EQ(scenario.status().headline.text.english(), "Crash loop: c") << scenario.dump();
}

TEST(RingRules, NodeWithAnOldCopyIsTheFinding) {
    test::AnalyzerFixture scenario;
    const std::vector<std::string> nodes{"a", "b", "querier"};
    const base::Bytes old = makeRing("ring", {"a", "b"}, scenario.now());
    for (int round = 0; round < 20; ++round) {
        const base::Bytes state = makeRing("ring", {"a", "b"}, scenario.wait(5s).now());
        scenario
            .pollRound(
                nodes,
                [&](auto& view) { view.state(view.build()->observer == "querier" ? old : state); })
            .status();
    }
    EXPECT_EQ(scenario.status().headline.text.english(), "Outdated copy of the ring: querier");
}

TEST(RingRules, OldCopyOfANodeThatPeersMarkDeadShowsIsolation) {
    test::AnalyzerFixture scenario;
    const std::vector<std::string> nodes{"a", "b", "c", "d", "e"};
    const base::Bytes old = makeRing("ring", nodes, scenario.now());
    for (int round = 0; round < 12; ++round) {
        const base::Bytes state = makeRing("ring", nodes, scenario.wait(5s).now());
        scenario
            .pollRound(nodes,
                       [&](test::ViewBuilder& view) {
                           if (view.build()->observer == "e") {
                               view.state(old);
                           } else {
                               view.dead("e").state(state);
                           }
                       })
            .status();
    }
    EXPECT_EQ(scenario.status().headline.text.english(),
              "Node isolated: e (running, but cut off from its peers)")
        << scenario.dump();
}

TEST(RingRules, TwoIngestersAreDownOnlyAfterAPollAndThenStopWrites) {
    test::AnalyzerFixture scenario;
    scenario.allowFindings({"suspected"});
    base::Bytes state = makeRing("ring", {"a", "b", "c", "d", "e"}, scenario.now());
    state.append_range(makeRing(kLokiKey, {"a"}, scenario.now()));
    scenario.pollRound({"a", "b", "c"}, [&](auto& view) { view.dead("d").dead("e").state(state); });
    EXPECT_EQ(scenario.count(test::findCause("ring-unhealthy")), 0u);
    EXPECT_TRUE(scenario.status().undecidedUntil) << "a single run must wait for the polls";
    scenario.feedNoResponse("d", poller::FetchError::Refused)
        .feedNoResponse("e", poller::FetchError::Refused);
    EXPECT_EQ(listIncidents(scenario.status()).at(1).heading.english(),
              "2 unhealthy ring instances: d and e");
    EXPECT_EQ(scenario.findings().at(0).text.english(),
              "Writes fail: 2 of 5 ingesters are unavailable");
    EXPECT_EQ(scenario.findings().at(0).nodes, (std::vector<std::string>{"d", "e"}));
    EXPECT_EQ(scenario.status().headline.health, Health::Critical);
}

TEST(RingRules, InstanceThatKeepsSendingHeartbeatsIsNotDown) {
    test::AnalyzerFixture scenario;
    scenario.feed(diagnosis::WallClockSynced{base::WallTime(std::chrono::seconds(kRingStart)) +
                                             scenario.now().time_since_epoch()});
    for (int round = 0; round < 4; ++round) {
        const base::Bytes state = makeRing("ring", {"a", "b", "c", "d"}, scenario.wait(5s).now());
        scenario.pollRound({"a", "b", "c"}, [&](auto& view) { view.suspect("d").state(state); });
        scenario.feedNoResponse("d", poller::FetchError::Refused).status();
    }
    EXPECT_EQ(scenario.status().headline.text.english(),
              "Gossip port blocked: d (running, but unreachable)")
        << scenario.dump();
}

TEST(RingRules, LossOfOneZoneIsAWarningEvenBeforeItsNodesAreDead) {
    test::AnalyzerFixture scenario;
    test::RingBuilder ring("ring");
    ring.addEmptyRing(kLokiKey);
    for (const std::string node : {"a", "b", "c1", "c2"}) {
        ring.instance(node, test::addressForName(node).toString(), kRingActive, node.substr(0, 1),
                      kRingStart - (node[0] == 'c' ? 100 : 0));
    }
    const base::Bytes state = ring.build();
    scenario.pollRound({"a", "b"},
                       [&](auto& view) { view.suspect("c1").suspect("c2").state(state); });
    scenario.feedNoResponse("c1", poller::FetchError::Refused)
        .feedNoResponse("c2", poller::FetchError::Refused);
    EXPECT_EQ(test::readRings(scenario.status()).at(0).summary().english(),
              "2 of 4 ingesters healthy, in 2 zones");
    EXPECT_EQ(listIncidents(scenario.status()).size(), 1u);
    EXPECT_EQ(scenario.status().headline.health, Health::Warning);
}

TEST(RingRules, RestartAtTheSameAddressRaisesNoFinding) {
    test::AnalyzerFixture scenario;
    const std::string address = test::addressForName("c-00000000").toString();
    for (int round = 0; round < 5; ++round) {
        const std::string name = round < 2 ? "c-00000000" : "c-00000001";
        const base::Bytes state =
            makeRing("ring", {"a", "b", "c-00000000"}, scenario.wait(5s).now());
        scenario.pollRound({"a", "b", name}, [&](test::ViewBuilder& view) {
            view.alive("c-00000000").alive(name).address(address).state(state);
            if (view.build()->observer == name) {
                view.polledAddress(address);
            }
        });
        EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
    }
    EXPECT_EQ(scenario.status().successors.at("c-00000000"), "c-00000001");
}

TEST(RingRules, IngestersOfDisjointGroupsAreNotSummed) {
    test::AnalyzerFixture scenario;
    for (std::uint64_t now = kRingStart; now < kRingStart + 60; now += 5) {
        scenario.wait(5s);
        for (const std::string name : {"a", "b", "c"}) {
            test::RingBuilder ring("collectors/ring");
            ring.instance(name, test::addressForName(name).toString(), kRingActive, "", now);
            scenario.pollRound({name}, [&](test::ViewBuilder& view) { view.state(ring.build()); });
        }
        scenario.status();
    }
    const auto text = [](const Check& check) { return check.text.english(); };
    EXPECT_EQ(std::ranges::count(scenario.status().checks,
                                 "Rings: each of the 3 groups has its own copy", text),
              1);
}

TEST(RingRules, LastIngesterOfLokiIsNeverHealthy) {
    for (const bool hasSeenTombstone : {true, false}) {
        test::AnalyzerFixture scenario;
        for (std::uint64_t round = 0; round < 12; ++round) {
            test::RingBuilder ring("ring");
            ring.addEmptyRing(kLokiKey).instance("a", "10.0.0.1:9095", kRingActive, "",
                                                 kRingStart + 5 * round);
            if (hasSeenTombstone && round == 0) {
                ring.instance("b", "10.0.0.2:9095", kRingLeft, "", kRingStart);
            }
            const base::Bytes state = ring.build();
            scenario.wait(5s).pollRound({"a", "querier"}, [&](auto& view) { view.state(state); });
            EXPECT_EQ(scenario.status().headline.health,
                      hasSeenTombstone ? Health::Warning : Health::Incomplete);
        }
    }
}

TEST(RingRules, ReportsMissingIngestersAndMixedProducts) {
    const auto diagnose = [](const std::vector<std::string>& keys) {
        test::AnalyzerFixture scenario;
        base::Bytes state;
        for (const std::string& key : keys) {
            std::ranges::copy(makeRing(key, {"a"}, scenario.now()), std::back_inserter(state));
        }
        scenario.pollRound({"a"}, [&](auto& view) { view.state(state); });
        return scenario.status().headline.text.english();
    };
    EXPECT_EQ(diagnose({"collectors/distributor", "rulers/ring"}), "No ingester in the ring");
    EXPECT_EQ(
        diagnose({"collectors/compactor", "collectors/index-gateway", "collectors/store-gateway"}),
        "Clusters merged: Loki and Mimir/Cortex share one gossip pool");
}

TEST(RingRules, PortForwardReportsTheOneResponse) {
    test::AnalyzerFixture scenario;
    for (int round = 0; round < 6; ++round) {
        const base::Bytes state = makeRing("ring", {"a", "b"}, scenario.wait(5s).now());
        scenario.pollRound({"a"}, [&](auto& view) {
            view.alive("b").polledAddress("127.0.0.1:7946").state(state);
        });
        EXPECT_EQ(
            scenario.status().headline.text.english(),
            "Incomplete: 2 of 2 ingesters healthy, according to one node behind a port forward");
        scenario.feedNoResponse("b", poller::FetchError::TimedOut);
    }
}

/// Polls `nodes` while the ring has the instance "w" at the address of the first one.
void pollSharedId(test::AnalyzerFixture& scenario, const std::vector<std::string>& nodes) {
    const auto elapsed =
        std::chrono::floor<std::chrono::seconds>(scenario.wait(5s).now() - base::Instant{});
    const base::Bytes state =
        test::RingBuilder("collectors/ring")
            .instance("w", test::addressForName(nodes[0]).toString(), kRingActive, "",
                      kRingStart + static_cast<std::uint64_t>(elapsed.count()))
            .build();
    scenario.pollRound(nodes, [&](test::ViewBuilder& view) { view.state(state); }).status();
}

TEST(RingRules, ReportsTwoRunningProcessesWithOneInstanceId) {
    test::AnalyzerFixture scenario;
    pollSharedId(scenario, {"w-0000000a", "w-0000000b"});
    pollSharedId(scenario, {"w-0000000b", "w-0000000a"});
    EXPECT_EQ(scenario.text(CauseCode::DuplicateId), "Duplicate instance ID: w");
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
}

TEST(RingRules, RescheduledPodIsNoDuplicateOfItsPreviousProcess) {
    test::AnalyzerFixture scenario;
    scenario.allowFindings({"suspected w-0000000a"});
    pollSharedId(scenario, {"w-0000000a", "r"});
    for (int round = 0; round < 3; ++round) {
        pollSharedId(scenario, {"w-0000000b", "r"});
        EXPECT_EQ(scenario.count(CauseCode::DuplicateId), 0u) << scenario.dump();
    }
}

TEST(RingRules, ForgottenOwnerIsNoRecovery) {
    for (const bool isOnlyOwner : {true, false}) {
        test::AnalyzerFixture scenario;
        const auto poll = [&](int rounds, std::optional<std::uint8_t> state) {
            pollRing(scenario, rounds, [&](test::RingBuilder& ring, auto) {
                if (state) {
                    ring.instance("gone", "10.0.0.9:9095", *state, "", kRingStart);
                }
                ring.partition(0, PartitionState::Active, {"a"});
                ring.partition(1, PartitionState::Active,
                               isOnlyOwner ? std::vector<std::string>{"gone"}
                                           : std::vector<std::string>{"b", "gone"});
            });
        };
        poll(6, kRingActive);
        const std::size_t count = isOnlyOwner ? 2 : 1;
        ASSERT_EQ(scenario.findings().size(), count) << scenario.dump();
        const std::string id = scenario.findings()[0].id;
        poll(60, kRingLeft);
        poll(800, std::nullopt);
        ASSERT_EQ(scenario.findings().size(), count) << scenario.dump();
        EXPECT_EQ(scenario.findings()[0].id, id);
        EXPECT_EQ(scenario.status().headline.health,
                  isOnlyOwner ? Health::Critical : Health::Warning);
        EXPECT_EQ(scenario.findings()[0].text.english(),
                  isOnlyOwner ? "Active partition without a live owner: 1"
                              : "Partition owner down: gone (partition 1)");
    }
}

TEST(RingRules, ReportsAPartitionRingWithoutAnActivePartition) {
    test::AnalyzerFixture scenario;
    pollRing(scenario, 3, [](test::RingBuilder& ring, auto) {
        ring.partition(0, PartitionState::Inactive, {"a"})
            .partition(1, PartitionState::Pending, {"b"});
    });
    EXPECT_EQ(scenario.text(test::findCause("ring-unavailable")),
              "No active partition in the partition ring");
    // After a scale-down, an inactive partition remains without an owner.
    pollRing(scenario, 30, [](test::RingBuilder& ring, auto) {
        ring.partition(1, PartitionState::Active, {"b"}, 2)
            .partition(2, PartitionState::Inactive, {});
    });
    EXPECT_EQ(scenario.status().headline.text.english(),
              "Gossip healthy: all 3 nodes alive, 1 of 1 active partitions with a live owner");
}

TEST(RingRules, PartitionRingWithoutPartitionsIsNotInUse) {
    test::AnalyzerFixture scenario;
    pollRing(scenario, 3,
             [](test::RingBuilder& ring, auto) { ring.partition(1, PartitionState::Deleted, {}); });
    EXPECT_EQ(scenario.status().headline.text.english(),
              "Gossip healthy: all 3 nodes alive, 2 of 2 ingesters healthy");
}

TEST(RingRules, FindsTheRingBehindManyOtherKeys) {
    test::AnalyzerFixture scenario;
    pollRing(scenario, 3, [](test::RingBuilder& ring, auto) {
        for (int i = 0; i < 1500; ++i) {
            ring.addOtherKey("ha-tracker/" + std::to_string(i), "replicaDesc", 9);
        }
    });
    EXPECT_EQ(scenario.status().headline.text.english(),
              "Gossip healthy: all 3 nodes alive, 2 of 2 ingesters healthy");
}

TEST(RingRules, IsIncompleteIfAMalformedPairMayHideARing) {
    test::AnalyzerFixture scenario;
    pollRing(scenario, 3, [](test::RingBuilder& ring, auto) {
        ring.addOtherKey("ha-tracker/a", "replicaDesc", 9).addOtherKey("", "", 9);
    });
    EXPECT_EQ(
        scenario.status().headline.text.english(),
        "Incomplete: 3 nodes alive, but a check fails (Rings: a part of the state is not decoded)");
}

TEST(RingRules, SummaryCountsTheInstancesOfEveryRing) {
    test::AnalyzerFixture scenario;
    test::pollWithUserState(scenario, {"a", "b"}, 3, [](const auto&) {
        base::Bytes state;
        for (const char* key : {"collectors/compactor", "collectors/index-gateway"}) {
            test::RingBuilder ring(key);
            ring.instance("a", test::addressForName("a").toString(), kRingActive, "", kRingStart);
            const base::Bytes pair = ring.build();
            state.insert(state.end(), pair.begin(), pair.end());
        }
        return state;
    });
    EXPECT_TRUE(std::ranges::any_of(scenario.status().checks, [](const Check& check) {
        return check.text.english().ends_with("; 1 of 1 index-gateway instances healthy");
    }));
}

TEST(RingRules, IsIncompleteIfThereAreTooManyRings) {
    base::Bytes state;
    for (std::size_t i = 0; i <= kMaxDskitPairs; ++i) {
        const base::Bytes pair = test::RingBuilder("ring" + std::to_string(i)).build();
        state.insert(state.end(), pair.begin(), pair.end());
    }
    test::AnalyzerFixture scenario;
    test::pollWithUserState(scenario, {"a", "b"}, 3, [&state](const auto&) { return state; });
    EXPECT_EQ(
        scenario.status().headline.text.english(),
        "Incomplete: 2 nodes alive, but a check fails (Rings: a part of the state is not decoded)");
}

TEST(RingRules, HeadlineNamesARingThatIsNotDecoded) {
    test::AnalyzerFixture scenario;
    pollRing(scenario, 3, [](test::RingBuilder& ring, auto) {
        ring.addOtherKey("collectors/new", kRingCodec, 9)
            .addOtherKey("ha-tracker/a", "replicaDesc", 9);
    });
    EXPECT_EQ(scenario.status().headline.text.english(),
              "Incomplete: 3 nodes alive, but a check fails (Rings: the ring collectors/new is not "
              "decoded)");
}

TEST(RingRules, UnknownKeysAndPartitionStatesAreShownAndAreNoFailure) {
    test::AnalyzerFixture scenario;
    pollRing(scenario, 3, [](test::RingBuilder& ring, auto) {
        ring.addOtherKey("ha-tracker/tenant/monitoring", "replicaDesc", 9)
            .addOtherKey("partition-ring", "newRingDesc", 9)
            .partition(0, static_cast<PartitionState>(9), {"a"});
    });
    EXPECT_EQ(scenario.status().headline.health, Health::Healthy) << scenario.dump();
    EXPECT_TRUE(std::ranges::any_of(scenario.status().checks, [](const Check& check) {
        return check.text.english().ends_with(
            "not decoded: ha-tracker/tenant/monitoring and partition-ring");
    }));
}

TEST(RingRules, FindingEndsWhenTheNodesReplaceEntriesFromTheFuture) {
    constexpr std::uint64_t kTomorrow = kRingStart + 86'400;
    test::AnalyzerFixture scenario;
    pollRing(scenario, 3, [](test::RingBuilder& ring, auto) {
        ring.instance("c", "10.0.0.3:9095", kRingActive, "", kTomorrow)
            .partition(0, PartitionState::Active, {"a"}, kTomorrow, kTomorrow);
    });
    EXPECT_EQ(scenario.count(test::findCause("clock-skew")), 2u) << scenario.dump();
    for (int round = 0; round < 15; ++round) {
        pollRing(scenario, 1, [](test::RingBuilder& ring, auto now) {
            ring.instance("c", "10.0.0.3:9095", kRingActive, "", now)
                .partition(0, PartitionState::Active, {"a"}, kRingStart, kRingStart);
        });
        EXPECT_EQ(scenario.count(test::findCause("clock-skew")), scenario.findings().size())
            << scenario.dump();
    }
    EXPECT_EQ(scenario.status().headline.health, Health::Healthy) << scenario.dump();
}

TEST(RingRules, HeartbeatInTheFutureIsReportedWhileOneCopyHasIt) {
    test::AnalyzerFixture scenario;
    for (std::uint64_t now = kRingStart; now < kRingStart + 120; now += 5) {
        scenario.wait(5s).feed(WallClockSynced{base::WallTime(std::chrono::seconds(now))});
        scenario.pollRound({"a", "b", "c"}, [now](test::ViewBuilder& view) {
            const bool isOldVersion = view.build()->observer == "a";
            view.state(test::RingBuilder("collectors/ring")
                           .instance("a", "10.0.0.1:9095", kRingActive, "", now)
                           .instance("b", "10.0.0.2:9095", kRingActive, "", now)
                           .instance("c", "10.0.0.3:9095", kRingActive, "",
                                     isOldVersion ? kRingStart + 86'400 : now)
                           .build());
        });
        EXPECT_EQ(scenario.text(test::findCause("clock-skew")), "Heartbeat in the future: c");
    }
}

TEST(RingRules, HeartbeatInTheFutureDoesNotExpire) {
    for (const std::uint8_t state : {kRingActive, kRingLeft}) {
        test::AnalyzerFixture scenario;
        for (const int rounds : {2, 5, 200}) {
            pollRing(scenario, rounds, [state](auto& ring, auto) {
                ring.instance("c", "10.0.0.3:9095", state, "", kRingStart + 250'000'000);
            });
            EXPECT_EQ(scenario.text(test::findCause("clock-skew")), "Heartbeat in the future: c");
            EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
        }
    }
}

/// Polls a ring whose heartbeats never advance. The heartbeat of c is the latest by an hour.
void pollFrozenRing(test::AnalyzerFixture& scenario, int rounds, base::Duration hostLag) {
    scenario.feed(WallClockSynced{base::WallTime(std::chrono::seconds(kRingStart) - hostLag)});
    const base::Bytes state =
        test::RingBuilder("collectors/ring")
            .instance("a", "10.0.0.1:9095", kRingActive, "", kRingStart)
            .instance("b", "10.0.0.2:9095", kRingActive, "", kRingStart)
            .instance("c", "10.0.0.3:9095", kRingActive, "", kRingStart + 3600)
            .build();
    for (int round = 0; round < rounds; ++round) {
        scenario.wait(5s)
            .pollRound({"a", "b", "c"}, [&](auto& view) { view.state(state); })
            .status();
    }
}

TEST(RingRules, HeartbeatInTheFutureIsReportedAtOnceIfThePeersAgreeWithThisHost) {
    test::AnalyzerFixture scenario;
    pollFrozenRing(scenario, 1, 0s);
    EXPECT_EQ(scenario.text(test::findCause("clock-skew")), "Heartbeat in the future: c");
}

TEST(RingRules, ClockOfThisHostAloneBlamesNoNode) {
    test::AnalyzerFixture scenario;
    pollFrozenRing(scenario, 10, 8h);
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
    pollFrozenRing(scenario, 10, 1000h);
    ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    EXPECT_EQ(scenario.text(test::findCause("clock-skew")),
              "Timestamps ahead of this host's clock: ring entries");
    EXPECT_TRUE(scenario.findings()[0].nodes.empty());
}

TEST(RingRules, ReportsPartitionsAndOwnersInTheFuture) {
    constexpr std::uint64_t kFuture = kRingStart + 250'000'000;
    test::AnalyzerFixture scenario;
    for (const int rounds : {2, 200}) {
        pollRing(scenario, rounds, [](test::RingBuilder& ring, auto) {
            ring.partition(0, PartitionState::Active, {"a"}, kRingStart, kFuture)
                .partition(1, PartitionState::Deleted, {}, kFuture);
        });
        ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
        const CauseCode code = test::findCause("clock-skew");
        EXPECT_EQ(scenario.text(code), "Timestamps in the future: ring entries");
        for (const std::string name : {"partition 1", "owner a"}) {
            EXPECT_TRUE(test::hasEvidence(
                scenario.find(code),
                "Dated 2034-12-17 20:26:40 UTC: " + name + " in collectors/partitions"));
        }
    }
}

TEST(RingRules, SlowClockOfThisHostPutsNoHeartbeatInTheFuture) {
    test::AnalyzerFixture scenario;
    scenario.feed(WallClockSynced{base::WallTime(std::chrono::seconds(kRingStart) - 1000h)});
    for (std::uint64_t now = kRingStart; now < kRingStart + 120; now += 5) {
        const base::Bytes state =
            test::RingBuilder("collectors/ring")
                .instance("a", "10.0.0.1:9095", kRingActive, "", now - now % 15)
                .instance("b", "10.0.0.2:9095", kRingActive, "", now - now % 15)
                .partition(0, PartitionState::Active, {"a"}, kRingStart, kRingStart)
                .build();
        scenario.wait(5s).pollRound({"a", "b"}, [&](auto& view) { view.state(state); });
        ASSERT_TRUE(scenario.findings().empty()) << scenario.dump();
    }
}

TEST(RingRules, UnreachableAdvertiseAddressNeedsNoSuspicion) {
    for (const bool isReachable : {true, false}) {
        test::AnalyzerFixture scenario;
        scenario.allowFindings({"load-balancer 10.9.9.9:7946"});
        const base::Bytes state = test::RingBuilder("collectors/ring")
                                      .instance("a", "10.0.0.1:9095", kRingActive, "", kRingStart)
                                      .build();
        for (int round = 0; round < 3; ++round) {
            scenario.wait(2s).pollRound({"a", "b", "c"},
                                        [&](auto& view) { view.alive("x").state(state); });
            test::ViewBuilder view("x");
            view.alive("a").alive("b").alive("c").alive("x").state(state);
            if (isReachable) {
                scenario.feedView(view);
            } else {
                scenario.feedNoResponse("x", poller::FetchError::TimedOut);
            }
            scenario.feedView(view.polledAddress("10.9.9.9:7946")).status();
        }
        EXPECT_EQ(scenario.count(CauseCode::BadAdvertiseAddress), isReachable ? 0u : 1u)
            << scenario.dump();
    }
}

}  // namespace
}  // namespace swimscope::products
