// Tests that suspicions of healthy nodes are attributed to the fault that causes them.
#include <algorithm>

#include <gtest/gtest.h>

#include "tests/support/analyzed_cluster.h"
#include "tests/support/analyzer_fixture.h"
#include "tests/support/path_probes.h"

namespace swimscope::diagnosis {
namespace {

using namespace std::chrono_literals;
using test::AnalyzedCluster;
using test::AnalyzerFixture;
using test::ViewBuilder;

TEST(Flapping, DuplicateAddressExplainsRefutationsOfPeers) {
    AnalyzerFixture scenario;
    const auto addSharingNodes = [](ViewBuilder& view) {
        view.alive("x").address("10.0.0.7:7946").alive("y").address("10.0.0.7:7946");
    };
    for (std::uint32_t round = 1; round <= 6; ++round) {
        scenario.wait(10s).pollRound(
            {"a", "b", "c"}, [&](ViewBuilder& view) { addSharingNodes(view.alive("a", round)); });
        for (const char* name : {"x", "y"}) {
            ViewBuilder view(name);
            addSharingNodes(
                view.polledAddress("10.0.0.7:7946").alive("a", round).alive("b").alive("c"));
            scenario.wait(1s).feedView(view).status();
        }
        EXPECT_EQ(scenario.count(CauseCode::Flapping), 0u) << scenario.dump();
    }
    ASSERT_EQ(scenario.count(CauseCode::DuplicateAddress), 1u) << scenario.dump();
    EXPECT_EQ(std::ranges::count(scenario.find(CauseCode::DuplicateAddress)->nodes, "a"), 0)
        << "the peer is only a witness";
}

TEST(Flapping, OnlyARestartResetsTheCountOfRecoveries) {
    using poller::FetchError;
    for (const FetchError error :
         {FetchError::Refused, FetchError::Unreachable, FetchError::Unresponsive}) {
        SCOPED_TRACE(static_cast<int>(error));
        AnalyzerFixture scenario;
        const std::vector<std::string> all{"a", "b", "c", "d"};
        std::uint32_t incarnation = 1;
        // The finding needs recoveries that span more than kAfterEffectTime.
        const auto pollAlive = [&] {
            for (int round = 0; round < 8; ++round) {
                scenario.wait(5s)
                    .pollRound(all, [&](ViewBuilder& view) { view.alive("d", incarnation); })
                    .status();
            }
        };
        const auto refuteTwice = [&] {
            for (int i = 0; i < 2; ++i) {
                ++incarnation;
                pollAlive();
            }
        };
        pollAlive();
        refuteTwice();
        ASSERT_TRUE(scenario.findings().empty()) << scenario.dump();
        for (int round = 0; round < 6; ++round) {
            scenario.wait(5s)
                .feedNoResponse("d", error)
                .pollRound({"a", "b", "c"}, [&](ViewBuilder& view) { view.dead("d", incarnation); })
                .status();
        }
        ++incarnation;
        pollAlive();
        refuteTwice();
        const bool hasRestarted = error == FetchError::Refused;
        EXPECT_EQ(scenario.count(CauseCode::Flapping), hasRestarted ? 0u : 1u) << scenario.dump();
    }
}

/// Partitions the nodes a to f and then heals the partition, which raises their incarnations.
void runPartition(AnalyzerFixture& scenario, std::uint32_t incarnation) {
    scenario.allowFindings({"partition cluster"});
    const std::vector<std::string> all{"a", "b", "c", "d", "e", "f"};
    for (int round = 0; round < 6; ++round) {
        const bool isPartitioned = round == 2 || round == 3;
        scenario.wait(5s).pollRound(all, [&](ViewBuilder& view) {
            const bool isFirstGroup = view.build()->observer < "d";
            for (const std::string& name : all) {
                const bool isDead = isPartitioned && (name < "d") != isFirstGroup;
                view.row(name, isDead ? wire::NodeState::Dead : wire::NodeState::Alive,
                         incarnation + (round > 3 ? 1 : 0));
            }
        });
        EXPECT_EQ(scenario.count(CauseCode::Flapping), 0u) << scenario.dump();
    }
}

TEST(Flapping, RecurringPartitionExplainsRefutations) {
    AnalyzerFixture scenario;
    for (std::uint32_t incarnation = 1; incarnation <= 4; ++incarnation) {
        runPartition(scenario, incarnation);
    }
    ASSERT_EQ(listIncidents(scenario.status()).size(), 1u);
    EXPECT_EQ(listIncidents(scenario.status())[0].lead->cause, CauseCode::Partition);
    for (int round = 0; round < 30; ++round) {
        const std::vector<std::string> all{"a", "b", "c", "d", "e", "f"};
        scenario.wait(5s).pollRound(all, [&](ViewBuilder& view) {
            for (const std::string& name : all) {
                view.alive(name, 5);
            }
        });
        EXPECT_EQ(scenario.count(CauseCode::Flapping), 0u) << scenario.dump();
    }
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

TEST(Flapping, LossBetweenZonesNamesBothGroups) {
    // At this rate, some links fail all of their probes by chance. That added a finding about
    // broken links in 3 of 30 seeds.
    int extraFindings = 0;
    for (std::uint64_t seed = 1; seed <= 6; ++seed) {
        SCOPED_TRACE("seed " + std::to_string(seed));
        AnalyzedCluster analysis(test::convergedCluster(6, seed));
        for (sim::HostId a = 1; a <= 3; ++a) {
            for (sim::HostId b = 4; b <= 6; ++b) {
                ASSERT_TRUE(analysis.polled.cluster.apply(sim::SetLoss{{a, b}, 0.35}));
            }
        }
        analysis.run(120s);
        const Finding* loss = analysis.find(CauseCode::PacketLoss, "cluster");
        ASSERT_TRUE(loss) << analysis.dump();
        EXPECT_EQ(loss->text.english(), "Packet loss between 2 groups (3 + 3 nodes)");
        EXPECT_TRUE(test::hasEvidence(loss, "Group 2: n-0004, n-0005 and n-0006"))
            << analysis.dump();
        extraFindings += static_cast<int>(analysis.status().findings.size()) - 1;
    }
    EXPECT_LE(extraFindings, 1);
}

TEST(Flapping, SeveralNodesWithCleanPathsSuggestLossBetweenThem) {
    AnalyzerFixture scenario;
    const std::vector<std::string> all{"a", "b", "c", "d"};
    for (std::uint32_t round = 1; round <= 8; ++round) {
        scenario.wait(10s).pollRound(
            all, [round](ViewBuilder& view) { view.alive("a", round).alive("c", round); });
        for (const std::string& name : all) {
            scenario.feed(test::makeAckedSeries(scenario.now(), name));
        }
        scenario.status();
    }
    const Finding* flapping = scenario.find(CauseCode::Flapping);
    ASSERT_TRUE(flapping) << scenario.dump();
    EXPECT_TRUE(flapping->advice.english().ends_with("load that affects all of them."));
    EXPECT_EQ(std::ranges::count(flapping->candidates, CauseCode::PacketLoss, &Candidate::cause),
              1);
}

TEST(Flapping, SuspicionAfterPartitionIsAFindingOnlyIfItLasts) {
    AnalyzerFixture scenario;
    runPartition(scenario, 1);
    const std::vector<std::string> all{"a", "b", "c", "d", "e", "f"};
    const auto runRounds = [&](int rounds) {
        for (int round = 0; round < rounds; ++round) {
            scenario.wait(5s).pollRound(all, [&](ViewBuilder& view) {
                for (const std::string& name : all) {
                    view.alive(name, 2);
                }
                if (view.build()->observer == "a") {
                    view.suspect("f", 2);
                }
            });
            scenario.status();
        }
        return scenario.status().headline.health;
    };
    EXPECT_EQ(runRounds(9), Health::Converging) << scenario.dump();
    EXPECT_EQ(runRounds(16), Health::Warning) << scenario.dump();
    EXPECT_EQ(scenario.text(CauseCode::Suspected), "Node suspected: f");
}

TEST(Flapping, DeadEntryFromPartitionIsConvergence) {
    AnalyzerFixture scenario;
    runPartition(scenario, 1);
    const std::vector<std::string> all{"a", "b", "c", "d", "e", "f"};
    for (int round = 0; round < 4; ++round) {
        scenario.wait(5s).pollRound(all, [&](ViewBuilder& view) {
            for (const std::string& name : all) {
                view.alive(name, 2);
            }
            if (view.build()->observer == "a") {
                view.dead("f", 2);
            }
        });
        scenario.status();
    }
    EXPECT_EQ(scenario.status().headline.health, Health::Converging) << scenario.dump();
}

}  // namespace
}  // namespace swimscope::diagnosis
