// Tests the rules for nodes that exit, restart or are replaced.
#include <algorithm>

#include <gtest/gtest.h>

#include "tests/support/analyzer_fixture.h"

namespace swimscope::diagnosis {
namespace {

using namespace std::chrono_literals;
using poller::FetchError;
using test::ViewBuilder;
using wire::NodeState;

/// A cluster of the nodes a to f that has been polled once.
class LifecycleRules : public ::testing::Test, public test::AnalyzerFixture {
protected:
    LifecycleRules() { pollRound(m_nodes).status(); }

    /// Runs a round in which polls of `down` fail with `error` and the peers report `state`.
    void runRound(const std::vector<std::string>& down, NodeState state = NodeState::Dead,
                  FetchError error = FetchError::Refused) {
        std::vector<std::string> running = m_nodes;
        wait(5s);
        for (const std::string& name : down) {
            std::erase(running, name);
            feedNoResponse(name, error);
        }
        pollRound(running, [&](ViewBuilder& view) {
            for (const std::string& name : down) {
                view.row(name, state, 1);
            }
        });
        status();
    }

    std::vector<std::string> m_nodes{"a", "b", "c", "d", "e", "f"};
};

TEST_F(LifecycleRules, CrashIsSymptomUntilPeersConfirmIt) {
    runRound({"f"}, NodeState::Alive);
    EXPECT_EQ(status().headline.health, Health::Converging);
    for (int i = 0; i < 4; ++i) {
        runRound({"f"});
        ASSERT_EQ(findings().size(), 1u) << dump();
        EXPECT_EQ(findings()[0].text.english(), "Node down: f (connection refused)");
    }
    EXPECT_TRUE(findings()[0].advice.english().contains("its log and the system log"));
}

TEST_F(LifecycleRules, SilentHostGetsNoRemovalAdvice) {
    runRound({"f"}, NodeState::Dead, FetchError::TimedOut);
    ASSERT_EQ(text(CauseCode::Dead), "Node unreachable from here: f (marked dead)");
    EXPECT_TRUE(test::hasEvidence(find(CauseCode::Dead), "f is marked dead by 5 of 5 nodes"));
    EXPECT_TRUE(find(CauseCode::Dead)->advice.english().contains("partition"));
    EXPECT_FALSE(find(CauseCode::Dead)->advice.english().contains("estart"));
    EXPECT_FALSE(find(CauseCode::Dead)->advisesRemoval);
}

TEST_F(LifecycleRules, NodeThatAnswersAnythingIsNotDead) {
    for (const FetchError error : {FetchError::KeyMismatch, FetchError::InvalidResponse,
                                   FetchError::Closed, FetchError::Unresponsive}) {
        runRound({"f"}, NodeState::Dead, error);
        EXPECT_EQ(count(CauseCode::Dead), 0u) << dump();
        EXPECT_FALSE(findings().empty());
    }
}

TEST_F(LifecycleRules, MassFailureAfterRollingRestartIsCritical) {
    allowFindings({"dead d", "dead e", "dead f"});
    for (const char* name : {"a", "b", "c"}) {
        runRound({name});
        runRound({});
    }
    runRound({"d", "e", "f"});
    EXPECT_EQ(text(CauseCode::Dead), "3 nodes down: d, e and f");
    EXPECT_EQ(status().headline.health, Health::Critical);
}

TEST_F(LifecycleRules, MassFailureAlsoCountsNodesThatAreDownForAnotherCause) {
    allowFindings({"dead d", "dead e", "dead f", "hung c"});
    for (int round = 0; round < 4; ++round) {
        feedNoResponse("c", FetchError::Unresponsive);
        wait(5s);
        for (const char* name : {"d", "e", "f"}) {
            feedNoResponse(name, FetchError::Refused);
        }
        pollRound({"a", "b"}, [](ViewBuilder& view) {
            view.dead("c").dead("d").dead("e").dead("f");
        }).status();
    }
    EXPECT_EQ(text(CauseCode::Dead), "3 nodes down: d, e and f");
    EXPECT_TRUE(test::hasEvidence(
        find(CauseCode::Dead), "More than a third of the nodes are down or unreachable: 4 of 6"));
}

TEST_F(LifecycleRules, RolloutAtNewAddressesIsReplacement) {
    m_nodes.emplace_back("new-1");
    runRound({"f"});
    EXPECT_EQ(count(CauseCode::Dead), 1u) << "one join can be a coincidence";
    m_nodes.emplace_back("new-2");
    runRound({"e", "f"});
    EXPECT_TRUE(findings().empty()) << dump();
    EXPECT_EQ(status().successors.size(), 2u);
}

TEST_F(LifecycleRules, ThreeCrashesAreCrashLoopOrSymptom) {
    for (int i = 0; i < 3; ++i) {
        runRound({"f"});
        runRound({});
    }
    EXPECT_EQ(text(CauseCode::CrashLoop), "Crash loop: f");
    feed(RuleDisabled{CauseCode::CrashLoop});
    for (int i = 0; i < 7; ++i) {
        runRound({});
    }
    ASSERT_EQ(findings().size(), 1u) << dump();
    EXPECT_EQ(text(CauseCode::Suspected), "Node keeps restarting: f");
}

TEST_F(LifecycleRules, JointFailureNamesTheTagOfTheFailedNodes) {
    for (int round = 0; round < 4; ++round) {
        wait(5s)
            .feedNoResponse("e", FetchError::TimedOut)
            .feedNoResponse("f", FetchError::TimedOut);
        pollRound({"a", "b", "c", "d"}, [this](ViewBuilder& view) {
            for (const std::string& name : m_nodes) {
                view.row(name, name < "e" ? NodeState::Alive : NodeState::Dead, 2)
                    .tags({{"app", "web"}, {"zone", name < "e" ? name : "west"}});
            }
        });
        status();
    }
    EXPECT_EQ(text(CauseCode::Suspected),
              "Outage or partition of 2 nodes: e and f (all of zone=west)");
}

TEST_F(LifecycleRules, NodeThatPeersReachIsNoCandidateForDead) {
    const auto countDeadCandidates = [this] {
        return std::ranges::count(findings().at(0).candidates, CauseCode::Dead, &Candidate::cause);
    };
    feed(test::makeLinkResult("a", "f", /*reaches=*/true));
    for (int round = 0; round < 3; ++round) {
        runRound({"f"}, NodeState::Alive, FetchError::TimedOut);
    }
    EXPECT_EQ(text(CauseCode::Unreachable), "Cannot poll 1 node: f");
    EXPECT_EQ(countDeadCandidates(), 1);
    EXPECT_EQ(
        std::ranges::count(status().probeRequests, Probe::IndirectProbes, &ProbeRequest::probe), 1);
    feed(test::makeLinkResult("a", "f", /*reaches=*/true));
    EXPECT_EQ(text(CauseCode::Unreachable), "Running, but unreachable from this host: f");
    EXPECT_EQ(countDeadCandidates(), 0);
}

TEST(DeadNode, CountOfReportsDoesNotFallWhilePeersReapIt) {
    test::AnalyzerFixture scenario;
    for (int round = 0; round < 6; ++round) {
        scenario.wait(5s).feedNoResponse("x", FetchError::Refused);
        scenario.pollRound({"a", "b", "c"}, [](ViewBuilder& view) { view.dead("x"); }).status();
    }
    EXPECT_TRUE(test::evidenceContains(scenario.find(CauseCode::Dead), "by 3 of 3 nodes"));
    scenario.wait(1s).feedView(ViewBuilder("a").alive("a").alive("b").alive("c"));
    EXPECT_TRUE(test::evidenceContains(scenario.find(CauseCode::Dead),
                                       "x is marked dead or not listed by 3 of 3 nodes"));
}

TEST(JointFailure, NamesTheGroupWhileOnlySomeNodesAreVerified) {
    test::AnalyzerFixture scenario;
    for (int round = 0; round < 6; ++round) {
        scenario.wait(5s).feedNoResponse("x", FetchError::Refused);
        scenario
            .pollRound(test::memberNames("n", 9),
                       [](ViewBuilder& view) { view.dead("x").dead("y").dead("z"); })
            .status();
    }
    EXPECT_EQ(scenario.count(CauseCode::Dead), 1u) << scenario.dump();
    EXPECT_EQ(scenario.text(CauseCode::Suspected),
              "3 nodes reported down (partly verified): x, y and z");
    EXPECT_EQ(scenario.status().headline.text.english(), scenario.text(CauseCode::Suspected));
    EXPECT_EQ(listIncidents(scenario.status()).size(), 1u);
}

TEST_F(LifecycleRules, FirstOfSeveralSilentHostsIsNotDead) {
    allowFindings({"unreachable"});
    for (int round = 0; round < 3; ++round) {
        wait(5s)
            .feedNoResponse("e", FetchError::TimedOut)
            .feedNoResponse("f", FetchError::TimedOut);
        pollRound({"a", "b", "c", "d"}, [](ViewBuilder& view) { view.alive("e").dead("f"); });
        EXPECT_EQ(count(CauseCode::Dead), 0u) << dump();
    }
    EXPECT_EQ(text(CauseCode::Suspected), "Node reported dead: f (not verified)");
}

TEST_F(LifecycleRules, LastOfSeveralSilentHostsIsDeadOnlyAfterRetest) {
    allowFindings({"suspected", "suspected f"});
    runRound({"e", "f"}, NodeState::Dead, FetchError::TimedOut);
    const auto runRoundWithoutF = [this] {
        wait(5s).feedNoResponse("f", FetchError::TimedOut);
        pollRound({"a", "b", "c", "d", "e"},
                  [](ViewBuilder& view) { view.alive("e", 2).dead("f"); });
        return count(CauseCode::Dead);
    };
    EXPECT_EQ(runRoundWithoutF(), 0u) << dump();
    runRoundWithoutF();
    runRoundWithoutF();
    EXPECT_EQ(runRoundWithoutF(), 1u) << dump();
}

TEST_F(LifecycleRules, TimeoutDuringOutageOfThisHostDoesNotShowDeath) {
    for (int round = 0; round < 4; ++round) {
        wait(5s);
        for (const std::string& name : m_nodes) {
            feed(poller::PingCompleted{name, test::addressForName(name), {}, {}});
            feedNoResponse(name, FetchError::TimedOut);
        }
        status();
    }
    wait(1s).pollRound({"a", "b", "c", "d", "e"}, [](ViewBuilder& view) { view.dead("f"); });
    EXPECT_EQ(count(CauseCode::Dead), 0u) << dump();
    for (int round = 0; round < 3; ++round) {
        runRound({"f"}, NodeState::Dead, FetchError::TimedOut);
    }
    EXPECT_EQ(count(CauseCode::Dead), 1u) << dump();
}

TEST_F(LifecycleRules, RepeatedJointFailureIsOneFinding) {
    for (int outage = 0; outage < 2; ++outage) {
        runRound({"e", "f"}, NodeState::Dead, FetchError::TimedOut);
        for (int round = 0; round < 5; ++round) {
            runRound({});
        }
        EXPECT_TRUE(status().findings.empty()) << dump();
    }
    EXPECT_EQ(listIncidents(status()).size(), 1u);
}

TEST(RejoiningNode, AdviceCoversAStaleListAndAFirewall) {
    test::AnalyzerFixture scenario;
    const auto poll = [&](int rounds, wire::NodeState state) {
        for (int round = 0; round < rounds; ++round) {
            scenario.wait(5s)
                .feedNoResponse("x", poller::FetchError::Refused)
                .pollRound({"a", "b", "c"},
                           [&](test::ViewBuilder& view) { view.row("x", state, 1); })
                .status();
        }
    };
    const auto advice = [&scenario] {
        const Finding* dead = scenario.find(CauseCode::Dead);
        return dead ? dead->advice.english() : scenario.dump();
    };
    poll(8, wire::NodeState::Dead);
    EXPECT_FALSE(advice().contains("firewall")) << advice();
    poll(1, wire::NodeState::Alive);
    poll(4, wire::NodeState::Dead);
    EXPECT_TRUE(advice().starts_with("Restart x")) << advice();
    EXPECT_TRUE(advice().contains("firewall")) << advice();
    poll(30, wire::NodeState::Dead);
    EXPECT_FALSE(advice().contains("firewall")) << advice();
}

}  // namespace
}  // namespace swimscope::diagnosis
