#include "engine/monitor/diagnosis/summary/coverage.h"

#include <gtest/gtest.h>

#include "engine/monitor/diagnosis/thresholds.h"
#include "tests/support/analyzer_fixture.h"

namespace swimscope::diagnosis {
namespace {

class Coverage : public ::testing::Test {
protected:
    /// Returns "STATE: TEXT" for a check, or an empty string if the check is not listed.
    std::string describe(Check::Kind kind) {
        const std::vector<Check>& checks = m_scenario.status().checks;
        const auto found = std::ranges::find(checks, kind, &Check::kind);
        return found == checks.end()
                   ? ""
                   : checkStateName(found->state) + (": " + found->text.english());
    }
    void ack(const std::string& node) {
        m_scenario.feed(poller::PingCompleted{
            node, test::addressForName(node), std::chrono::milliseconds(1), {}});
    }
    /// Feeds the member list of "a" only, which lists all nodes as alive.
    void pollFirstNode() {
        m_scenario.pollAll({"a"}, [](test::ViewBuilder& view) {
            view.alive("b");
            view.alive("c");
        });
    }
    void finishRound(std::size_t skipped) {
        poller::PollProgress progress;
        progress.done = true;
        progress.skipped = skipped;
        progress.interval = std::chrono::seconds(5);
        m_scenario.feed(progress);
    }
    const Headline& headline() { return m_scenario.status().headline; }

    test::AnalyzerFixture m_scenario;
    const std::vector<std::string> m_nodes{"a", "b", "c"};
};

TEST_F(Coverage, TcpOnlySessionIsHealthyAndListsUdpAsNotChecked) {
    m_scenario.pollRound(m_nodes);
    EXPECT_EQ(describe(Check::Kind::MemberViews),
              "checked: Member views: 3 of 3 nodes, up to 1 s old");
    EXPECT_EQ(describe(Check::Kind::Udp), "not-checked: UDP not tested: TCP only");
    EXPECT_EQ(describe(Check::Kind::Raft), "");
    EXPECT_TRUE(headline().isHealthy());
}

TEST_F(Coverage, IsNotHealthyWhileProbesArePending) {
    m_scenario.feed(UdpProbingChanged{true}).pollRound(m_nodes);
    ack("a");
    EXPECT_EQ(describe(Check::Kind::Udp), "pending: UDP: 1 of 1 sampled node acked pings");
    EXPECT_FALSE(headline().isHealthy());
    ack("b");
    ack("c");
    test::probeAllLinks(m_scenario, m_nodes);
    EXPECT_EQ(describe(Check::Kind::Udp), "checked: UDP: 3 of 3 nodes acked pings");
    EXPECT_TRUE(headline().isHealthy()) << headline().text.english();
}

TEST_F(Coverage, PendingCheckBecomesPartialAfterItsDuration) {
    m_scenario.feed(UdpProbingChanged{true}).pollRound(m_nodes);
    ack("a");
    m_scenario.wait(kCheckDuration).pollRound(m_nodes);
    EXPECT_EQ(describe(Check::Kind::Udp), "partial: UDP: 1 of 1 sampled node acked pings");
    EXPECT_FALSE(m_scenario.status().hasPendingCheck());
}

TEST_F(Coverage, UdpCheckFailsOnlyAfterAPingWasSent) {
    m_scenario.feed(UdpProbingChanged{true}).pollRound(m_nodes);
    m_scenario.wait(kCheckDuration).pollRound(m_nodes);
    EXPECT_EQ(describe(Check::Kind::Udp), "pending: UDP: 0 of 3 nodes acked pings");
    EXPECT_FALSE(headline().isHealthy());
    m_scenario.feed(poller::PingCompleted{"a", test::addressForName("a"), std::nullopt, {}});
    EXPECT_EQ(describe(Check::Kind::Udp), "failed: UDP: 0 of 1 sampled node acked pings");
}

TEST_F(Coverage, SampledClusterIsHealthyAndStatesItsCoverage) {
    pollFirstNode();
    EXPECT_FALSE(headline().isHealthy());
    finishRound(0);
    EXPECT_EQ(describe(Check::Kind::MemberViews),
              "partial: Member views: a sample of 1 of 3 nodes, up to 1 s old");
    EXPECT_EQ(headline().text.english(),
              "Gossip healthy: all 3 nodes alive, 1 member view sampled");
    m_scenario.feedNoResponse("b", poller::FetchError::TimedOut);
    EXPECT_FALSE(headline().isHealthy());
}

TEST_F(Coverage, SkippedNodesPreventAHealthyHeadline) {
    pollFirstNode();
    finishRound(2);
    EXPECT_EQ(describe(Check::Kind::SkippedNodes),
              "not-checked: 2 nodes not polled: outside the seeds' subnets");
    EXPECT_FALSE(headline().isHealthy());
    EXPECT_TRUE(headline().text.english().starts_with("Incomplete: 2 of 3 nodes"));
    poller::PollProgress unfinished;
    unfinished.interval = std::chrono::seconds(5);
    m_scenario.feed(unfinished);
    EXPECT_EQ(describe(Check::Kind::SkippedNodes), "");
    EXPECT_FALSE(headline().isHealthy()) << "the included nodes are not polled yet";
    m_scenario.pollRound(m_nodes);
    EXPECT_TRUE(headline().isHealthy());
}

TEST_F(Coverage, HeadlineAndCheckCountTheSamePolledNodes) {
    m_scenario.feed(UdpProbingChanged{true});
    poller::PollProgress unfinished;
    unfinished.interval = std::chrono::seconds(5);
    m_scenario.feed(unfinished);
    pollFirstNode();
    ack("b");
    EXPECT_EQ(headline().text.english(), "Incomplete: 1 of 3 nodes polled, no issues found so far");
    EXPECT_EQ(describe(Check::Kind::MemberViews),
              "pending: Member views: a sample of 1 of 3 nodes, up to 1 s old");
}

TEST_F(Coverage, HeadlineStatesThatASingleNodeListsNoOtherNode) {
    m_scenario.pollRound({"a"});
    EXPECT_EQ(headline().health, Health::Alone);
}

TEST_F(Coverage, AckDoesNotMakeUpForAFailedPoll) {
    pollFirstNode();
    m_scenario.feedNoResponse("b", poller::FetchError::TimedOut);
    finishRound(0);
    ack("b");
    ack("c");
    EXPECT_EQ(headline().text.english(),
              "Incomplete: 3 nodes alive, but a check fails (Member views: 1 of 3 nodes, up to 1 s "
              "old; cannot poll b)");
    m_scenario.pollRound(m_nodes);
    EXPECT_TRUE(headline().isHealthy()) << headline().text.english();
}

}  // namespace
}  // namespace swimscope::diagnosis
