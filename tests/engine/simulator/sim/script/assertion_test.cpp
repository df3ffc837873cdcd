#include <gtest/gtest.h>

#include "engine/simulator/sim/script/assertion_checker.h"

namespace swimscope::sim {
namespace {

using namespace std::chrono_literals;

class ScriptAssertionTest : public testing::Test {
protected:
    ScriptAssertionTest() {
        m_cluster.addListener(&m_history);
        m_cluster.runFor(1s);
    }
    static ClusterOptions options() {
        ClusterOptions options;
        options.nodes = 5;
        options.node = ClusterOptions::defaultNodeOptions(swim::Timing::Local);
        options.node.retransmitMult = 20;
        options.converged = true;
        return options;
    }
    std::string evaluate(const ScriptAssertion& assertion) {
        const auto failure = checkAssertion(m_cluster, m_history, assertion);
        return failure ? failure->english() : "holds";
    }

    AssertionHistory m_history;
    Cluster m_cluster{options()};
};

TEST_F(ScriptAssertionTest, ChecksCurrentState) {
    EXPECT_EQ(evaluate(ConvergedAssertion{true}), "holds");
    EXPECT_EQ(evaluate(ConvergedAssertion{false}),
              "5 of 5 nodes have a member list that matches the set of running nodes");
    EXPECT_EQ(evaluate(StateAssertion{2, swim::State::Alive, {}}), "holds");
    EXPECT_EQ(evaluate(StateAssertion{2, std::nullopt, {3}}),
              "n-0003 reports n-0002 as alive (expected: not listed)");
    EXPECT_EQ(evaluate(MaxFalseDeathsAssertion{0}), "holds");
    EXPECT_TRUE(m_cluster.apply(Kill{4}));
    EXPECT_EQ(evaluate(StateAssertion{2, swim::State::Alive, {4}}), "n-0004 is not running");
}

TEST_F(ScriptAssertionTest, ChecksPastStates) {
    EXPECT_EQ(evaluate(PastStateAssertion{4, swim::State::Dead, true, {}}),
              "no node has reported n-0004 as dead");
    EXPECT_TRUE(m_cluster.apply(Kill{4}));
    m_cluster.runFor(30s);
    EXPECT_EQ(evaluate(PastStateAssertion{4, swim::State::Dead, true, {}}), "holds");
    EXPECT_EQ(evaluate(PastStateAssertion{4, swim::State::Dead, false, {1}}),
              "n-0001 reported n-0004 as dead");
}

TEST_F(ScriptAssertionTest, ChecksMetadataAndMessages) {
    EXPECT_EQ(evaluate(MetaAssertion{2, "role=db", {1}}),
              "n-0001 does not have the expected metadata for n-0002");
    EXPECT_EQ(evaluate(ReceivedAssertion{"hello", {1}}), "n-0001 did not receive \"hello\"");
    EXPECT_TRUE(m_cluster.apply(SetMeta{2, base::toBytes(std::string_view("role=db"))}));
    EXPECT_TRUE(m_cluster.apply(BroadcastText{3, base::toBytes(std::string_view("hello"))}));
    m_cluster.runFor(20s);
    EXPECT_EQ(evaluate(MetaAssertion{2, "role=db", {}}), "holds");
    EXPECT_EQ(evaluate(ReceivedAssertion{"hello", {1, 2, 4, 5}}), "holds");
}

TEST_F(ScriptAssertionTest, ChecksFailedProbes) {
    EXPECT_EQ(evaluate(FirstSuspicionAssertion{4, 1}), "no probe of n-0004 has failed");
    EXPECT_EQ(evaluate(NackCountAssertion{4, 3, 3}), "no probe of n-0004 has failed");
    EXPECT_EQ(evaluate(HealthScoreAssertion{4, 1, 8}), "the health score of n-0004 is 0");
    EXPECT_TRUE(m_cluster.apply(Kill{4}));
    m_cluster.runFor(10s);
    std::size_t first = 0;
    for (HostId id = 1; id <= 5; ++id) {
        first += evaluate(FirstSuspicionAssertion{4, id}) == "holds" ? 1 : 0;
    }
    EXPECT_EQ(first, 1u);
    EXPECT_EQ(evaluate(NackCountAssertion{4, 9, 9}).substr(1),
              " of 1 helpers returned a nack for n-0004");
}

TEST_F(ScriptAssertionTest, ChecksIncarnations) {
    EXPECT_EQ(evaluate(IncarnationAssertion{4, 1, {}}), "holds");
    EXPECT_TRUE(m_cluster.apply(SetMeta{4, base::toBytes(std::string_view("new"))}));
    m_cluster.runFor(20s);
    EXPECT_EQ(evaluate(IncarnationAssertion{4, 2, {}}), "holds");
    EXPECT_EQ(evaluate(IncarnationAssertion{4, 3, {2}}),
              "n-0002 lists n-0004 at incarnation 2 (expected: 3)");
}

TEST_F(ScriptAssertionTest, ChecksFalseDeaths) {
    EXPECT_TRUE(m_cluster.apply(Pause{4}));
    m_cluster.runFor(40s);
    EXPECT_NE(evaluate(MaxFalseDeathsAssertion{0}), "holds");
    EXPECT_EQ(evaluate(MinFalseDeathsAssertion{1}), "holds");
}

}  // namespace
}  // namespace swimscope::sim
