#include <gtest/gtest.h>

#include "tests/support/analyzer_fixture.h"

namespace swimscope::diagnosis {
namespace {

/// A session about the agent c, whose peers are a and b.
class AgentRules : public testing::Test {
protected:
    void SetUp() override {
        scenario.feed(ConfiguredAgent{ConfiguredAgent::Location::Known, address, "c"});
    }

    /// Polls groups of nodes that list only each other, for two minutes.
    void poll(const std::vector<std::vector<std::string>>& groups,
              std::optional<poller::FetchError> error = {},
              const test::AnalyzerFixture::ViewEditor& change = nullptr) {
        for (int round = 0; round < 24; ++round) {
            for (const std::vector<std::string>& group : groups) {
                scenario.pollAll(group, change);
            }
            if (error) {
                scenario.feed(poller::FetchFailed{address, "", base::verbatim("failed"), *error});
            }
            scenario.pollRound({}).status();
            scenario.wait(std::chrono::seconds(5));
        }
    }
    std::string headline() { return scenario.status().headline.text.english(); }
    std::string checkText() { return scenario.status().checks.at(0).text.english(); }

    const base::Endpoint address = test::addressForName("c");
    test::AnalyzerFixture scenario;
};

TEST_F(AgentRules, AnAgentOutsideTheClusterIsOneWarningUntilItJoins) {
    poll({{"a", "b"}, {"c"}});
    EXPECT_EQ(headline(), "Node isolated: c (running, but lists no peer)");
    EXPECT_EQ(scenario.status().checks.at(0).state, Check::State::Failed);
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    poll({{"a", "b", "c"}});
    EXPECT_EQ(scenario.status().headline.health, Health::Healthy) << headline();
    EXPECT_EQ(checkText(),
              "Agent: c at " + address.toString() + " is alive in 2 of 2 other member lists");
}

TEST_F(AgentRules, OfTwoLoneNodesTheAgentIsTheOneThatHasNotJoined) {
    poll({{"d"}, {"c"}});
    EXPECT_EQ(headline(), "Agent not in its peers' cluster: c");
}

TEST_F(AgentRules, AdviceStatesOnlyWhatThePollsOfItsJoinAddressesHaveShown) {
    const base::Endpoint dead = test::addressForName("z");
    const std::string peer = test::addressForName("d").toString();
    struct Case {
        std::vector<std::string> joinAddresses;
        bool hasUnknownJoinAddresses;
        std::string advice;
    };
    const std::vector<Case> cases{
        {{}, false, "its configuration has no join address"},
        {{}, true, "and its log for the reason"},
        {{"unpolled.example:1"}, false, "and its log for the reason"},
        {{address.toString()}, false, "reaches no peer at " + address.toString() + "."},
        {{dead.toString()}, false, "reaches no peer at " + dead.toString() + "."},
        {{dead.toString()}, true, "and its log for the reason"},
        {{dead.toString(), peer}, false, "reaches a peer at " + peer + "."}};
    for (const std::vector<std::string>& peers : {std::vector<std::string>{"d"}, {"d", "e"}}) {
        for (const Case& each : cases) {
            scenario.feed(ConfiguredAgent{.location = ConfiguredAgent::Location::Known,
                                          .address = address,
                                          .joinAddresses = each.joinAddresses,
                                          .hasUnknownJoinAddresses = each.hasUnknownJoinAddresses});
            scenario.feed(poller::FetchFailed{dead, "", {}, poller::FetchError::Refused});
            poll({peers, {"c"}});
            ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
            const std::string advice = scenario.findings()[0].advice.english();
            EXPECT_TRUE(advice.contains(each.advice)) << advice;
        }
    }
}

TEST_F(AgentRules, NothingListensOnlyAfterARefusal) {
    scenario.allowFindings({"unreachable seeds"});
    poll({{"a", "b"}}, poller::FetchError::TimedOut);
    EXPECT_EQ(scenario.text(CauseCode::NothingListens), "");
    EXPECT_NE(scenario.status().headline.health, Health::Healthy);
    EXPECT_TRUE(checkText().starts_with("Agent not checked")) << checkText();
    poll({{"a", "b"}}, poller::FetchError::Refused);
    EXPECT_EQ(headline(), "Agent not listening: connection refused at " + address.toString());
    poll({{"a", "b", "c"}});
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

TEST_F(AgentRules, AStoppedAgentIsOneFindingWhetherItLeftOrFailed) {
    poll({{"a", "b"}}, poller::FetchError::Refused, [](auto& view) { view.dead("c"); });
    ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    EXPECT_EQ(scenario.findings()[0].cause, CauseCode::Dead);
    poll({{"a", "b", "c"}});
    poll({{"a", "b"}}, poller::FetchError::Refused, [](auto& view) { view.left("c"); });
    ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    EXPECT_EQ(scenario.findings()[0].cause, CauseCode::NothingListens);
}

TEST_F(AgentRules, LoopbackIsAPortForwardOnlyToAnotherHost) {
    const base::Endpoint loopback{base::IpAddress::v4(127, 0, 0, 1), address.port};
    const auto pollOnLoopback = [&] {
        auto event =
            test::ViewBuilder("c").alive("c").at(scenario.now() - base::Instant{}).buildEvent();
        auto view = std::make_shared<poller::MemberView>(*event.view);
        view->address = loopback;
        event.view = view;
        return scenario.feed(event)
            .pollRound({})
            .wait(std::chrono::seconds(1))
            .status()
            .isForwarded;
    };
    EXPECT_TRUE(pollOnLoopback());
    scenario.feed(LocalAddressesFound{{address.ip}});
    EXPECT_FALSE(pollOnLoopback());
}

TEST_F(AgentRules, APeerIsNotBlamedBeforeItsProtocolCheck) {
    const base::Endpoint peer = test::addressForName("a");
    scenario.feed(
        poller::FetchFailed{peer, "", base::verbatim("closed"), poller::FetchError::Closed});
    scenario.pollRound({"c"}).status();
    scenario.wait(std::chrono::seconds(2)).pollRound({"c"});
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

TEST_F(AgentRules, AnAgentThatWasNotExaminedIsNeverHealthy) {
    using enum ConfiguredAgent::Location;
    for (const ConfiguredAgent& agent : {ConfiguredAgent{Unknown}, ConfiguredAgent{NotGossiping},
                                         ConfiguredAgent{Known, address, "other"}}) {
        scenario.feed(agent);
        poll({{"a", "b", "c"}});
        EXPECT_EQ(headline(),
                  "Incomplete: 3 nodes alive, but the configured agent was not checked");
    }
}

TEST(LoneNode, AdviceNamesALoopbackAddress) {
    for (const std::string address : {"127.0.0.1:7946", "10.0.0.1:7946"}) {
        test::AnalyzerFixture scenario;
        scenario.feed(NodeCountExpected{2}).pollRound({"a"}, [&](test::ViewBuilder& view) {
            view.polledAddress(address).alive("a").address(address);
        });
        const Finding* finding = scenario.find(test::findCause("too-few-nodes"));
        ASSERT_TRUE(finding) << scenario.dump();
        EXPECT_EQ(finding->advice.english().find("bind") != std::string::npos,
                  address.starts_with("127."));
    }
}

}  // namespace
}  // namespace swimscope::diagnosis
