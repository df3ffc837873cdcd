#include <gtest/gtest.h>

#include "engine/monitor/events/state_report.h"
#include "engine/node/app_protocols/serf/serf_state_codec.h"
#include "engine/products/product_api.h"
#include "tests/support/analyzer_fixture.h"
#include "tests/support/product_state.h"

namespace swimscope::products {
namespace {

using namespace std::chrono_literals;
using test::AnalyzerFixture;
using test::memberNames;
using test::pollWithUserState;

base::Bytes makeSerfState(std::uint64_t eventClock, std::vector<std::string> left = {},
                          std::vector<std::string> known = {}) {
    app_protocols::SerfPushPull state;
    state.ltime = 10;
    state.eventLTime = eventClock;
    state.queryLTime = 1;
    for (const std::string& name : left) {
        state.statusLTimes[name] = 5;
    }
    for (const std::string& name : known) {
        state.statusLTimes[name] = 5;
    }
    state.leftMembers = std::move(left);
    return encode(state);
}

TEST(SerfState, ReportsLaggingClock) {
    AnalyzerFixture scenario;
    pollWithUserState(scenario, memberNames("s", 3), 4, [](const std::string& observer) {
        return makeSerfState(observer == "s-02" ? 40 : 100);
    });
    EXPECT_EQ(scenario.text(CauseCode::StateDiverged), "Missed user events: s-02");
    EXPECT_TRUE(test::evidenceContains(&scenario.findings().at(0), "s-02 is 60 behind s-01"));
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
}

TEST(SerfState, IgnoresTheQueryClockThatLookupsAdvance) {
    AnalyzerFixture scenario;
    pollWithUserState(scenario, memberNames("s", 3), 4, [](const std::string& observer) {
        app_protocols::SerfPushPull state;
        state.queryLTime = observer == "s-02" ? 100 : 1;
        return encode(state);
    });
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

TEST(SerfState, MarksOnlyALaggingEventClock) {
    const auto makeView = [](const std::string& name, std::uint64_t clock) {
        app_protocols::SerfPushPull state;
        state.ltime = state.eventLTime = state.queryLTime = clock;
        return test::decodeView(test::ViewBuilder(name).alive(name).state(encode(state)).build());
    };
    const auto report = events::describeState({{makeView("a", 17), makeView("b", 22)}});
    const StateRow& row = report.tables.at(0).rows.at(0);
    EXPECT_TRUE(row.cells.at(2).isMarked);
    EXPECT_EQ(std::ranges::count(row.cells, true, &StateCell::isMarked), 1);
}

TEST(SerfState, LagPersistsWhenAgentMissesRound) {
    AnalyzerFixture scenario;
    scenario.allowFindings({"suspected s-02"});
    const auto all = memberNames("s", 3);
    const auto state = [](const std::string& observer) {
        return makeSerfState(observer == "s-02" ? 40 : 100);
    };
    pollWithUserState(scenario, all, 4, state);
    for (int i = 0; i < 5; ++i) {
        pollWithUserState(scenario, {"s-01", "s-03"}, 1, state);
        EXPECT_EQ(scenario.count(CauseCode::StateDiverged), 1u) << i << scenario.dump();
    }
}

TEST(SerfState, DetectsLagWithInfrequentPolling) {
    AnalyzerFixture scenario;
    for (int i = 0; i < 4; ++i) {
        pollWithUserState(scenario.wait(5min), memberNames("s", 3), 1,
                          [](const std::string& observer) {
                              return makeSerfState(observer == "s-02" ? 40 : 100);
                          });
    }
    EXPECT_EQ(scenario.count(CauseCode::StateDiverged), 1u) << scenario.dump();
}

TEST(SerfState, AdvancingClocksDoNotLag) {
    AnalyzerFixture scenario;
    std::uint64_t clock = 100;
    pollWithUserState(scenario, memberNames("s", 3), 6,
                      [&](const std::string&) { return makeSerfState(clock += 500); });
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

TEST(SerfState, IgnoresClockResetAfterClusterRestart) {
    AnalyzerFixture scenario;
    const auto all = memberNames("s", 3);
    pollWithUserState(scenario, all, 4, [](const std::string&) { return makeSerfState(160); });
    pollWithUserState(scenario, all, 4, [](const std::string&) { return makeSerfState(5); });
    EXPECT_EQ(scenario.count(CauseCode::StateDiverged), 0u) << scenario.dump();
}

TEST(SerfState, LooksUpLeaveIntentWhoseTimeTheNodeHasAdopted) {
    AnalyzerFixture scenario;
    const auto all = memberNames("s", 2);
    const auto state = [&](const std::string&) { return makeSerfState(5, {}, all); };
    pollWithUserState(scenario.feed(UdpProbingChanged{true}), all, 1, state);
    EXPECT_EQ(std::ranges::count(scenario.status().probeRequests, Probe::StatusLookup,
                                 &ProbeRequest::probe),
              2);
    app_protocols::SerfMemberAddress reported{
        .name = "s-02", .address = {}, .isLeaving = true, .agent = "s-01"};
    pollWithUserState(scenario.feed(reported), all, 1, state);
    EXPECT_EQ(scenario.count(test::findCause("stale-leave-intent")), 0u)
        << "the node may be leaving";
    pollWithUserState(scenario, all, 1, state);
    EXPECT_EQ(scenario.text(test::findCause("stale-leave-intent")),
              "Stale leave intent: s-01 lists running node s-02 as leaving");
    reported.isLeaving = false;
    EXPECT_EQ(scenario.feed(reported).count(test::findCause("stale-leave-intent")), 0u);
}

TEST(SerfState, RemovesDeadNodeOnceSerfReapsIt) {
    AnalyzerFixture scenario;
    const auto all = memberNames("s", 3);
    const auto rounds = [&](int count, const std::vector<std::string>& failed) {
        for (int i = 0; i < count; ++i) {
            scenario.wait(5s).pollRound(
                all, [&](test::ViewBuilder& view) { view.state(makeSerfState(5, {}, failed)); });
            scenario.status();
        }
        return scenario.count(CauseCode::Suspected);
    };
    EXPECT_EQ(rounds(20, {"db-3"}), 1u) << scenario.dump();
    EXPECT_EQ(rounds(2, {}), 1u) << "the node may be listed again: " << scenario.dump();
    EXPECT_EQ(rounds(20, {}), 0u) << scenario.dump();
    EXPECT_EQ(scenario.status().find("db-3"), nullptr);
    EXPECT_TRUE(scenario.status().headline.isHealthy())
        << scenario.status().headline.text.english();
}

TEST(SerfState, AcknowledgedNodeStaysDeadUntilItReturns) {
    AnalyzerFixture scenario;
    const auto all = memberNames("s", 3);
    const auto rounds = [&](int count) {
        for (int i = 0; i < count; ++i) {
            scenario.wait(5s).pollRound(
                all, [](test::ViewBuilder& view) { view.state(makeSerfState(5, {}, {"db-3"})); });
            scenario.status();
        }
        return scenario.count(CauseCode::Suspected);
    };
    ASSERT_EQ(rounds(10), 1u) << scenario.dump();
    scenario.feed(Acknowledged{"db-3", true});
    EXPECT_EQ(rounds(10), 1u) << scenario.dump();
    EXPECT_EQ(scenario.status().find("db-3")->verdict(), Verdict::Dead);
    EXPECT_EQ(scenario.status().counts.left, 0u);
    EXPECT_FALSE(scenario.status().headline.isHealthy());
    EXPECT_TRUE(scenario.status().headline.text.english().starts_with(
        "[Acknowledged] Node reported dead: db-3"));
    EXPECT_TRUE(scenario.saveHistory().members.front().isAcknowledged);
    scenario.feed(Acknowledged{"db-3", false});
    EXPECT_EQ(scenario.status().headline.health, Health::Warning);
    EXPECT_FALSE(scenario.analyzer().apply(scenario.now(), Acknowledged{"db-3", false}));
    scenario.feed(Acknowledged{"db-3", true});
    // The node rejoins, so its next failure is reported again.
    const std::vector<std::string> four{"db-3", "s-01", "s-02", "s-03"};
    for (int i = 0; i < 3; ++i) {
        scenario.wait(5s).pollRound(four).status();
    }
    for (int i = 0; i < 10; ++i) {
        scenario.wait(5s).feedNoResponse("db-3", poller::FetchError::Refused);
        scenario.pollRound(all, [](test::ViewBuilder& view) { view.dead("db-3", 2); }).status();
    }
    EXPECT_FALSE(scenario.status().find("db-3")->isAcknowledged());
    EXPECT_EQ(scenario.count(CauseCode::Dead), 1u) << scenario.dump();
}

TEST(SerfState, ForceLeftMemberIsNotAFinding) {
    AnalyzerFixture scenario;
    const auto all = memberNames("s", 3);
    scenario.pollAll(all, [](test::ViewBuilder& view) {
        view.dead("db-3", 2).state(makeSerfState(5, {"db-3"}));
    });
    EXPECT_EQ(scenario.status().counts.left, 1u);
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

TEST(SerfState, FailedSwimscopeNodeIsInfoEvenAfterMemberlistReapsIt) {
    const auto all = memberNames("s", 2);
    AnalyzerFixture scenario;
    scenario.pollRound(all, [](test::ViewBuilder& view) {
        view.dead("laptop").tags({{"swimscope", "1"}}).state(makeSerfState(5, {}, {"laptop"}));
    });
    EXPECT_EQ(scenario.count(CauseCode::StaleSelfEntry), 1u) << scenario.dump();
    pollWithUserState(scenario, all, 2,
                      [](const std::string&) { return makeSerfState(5, {}, {"laptop"}); });
    const Finding* found = scenario.find(CauseCode::StaleSelfEntry);
    ASSERT_TRUE(found) << scenario.dump();
    EXPECT_EQ(found->severity, Severity::Info);
    EXPECT_EQ(found->advice.english().find("Join the cluster as laptop and then leave gracefully"),
              0u);
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    EXPECT_TRUE(scenario.status().headline.isHealthy());
}

TEST(SerfState, NodeThatAgentsStillListIsFailedAndNotReaped) {
    AnalyzerFixture scenario;
    const auto addState = [](test::ViewBuilder& view) {
        view.state(makeSerfState(1, {}, {"a", "b", "c"}));
    };
    scenario.pollRound({"a", "b", "c"}, addState).status();
    scenario.wait(std::chrono::minutes(1)).feedNoResponse("c", poller::FetchError::Refused);
    scenario.pollRound({"a", "b"}, addState).status();
    const std::vector<Change> changes = scenario.analyzer().takeChanges();
    const auto death = std::ranges::find(changes, Change::Kind::Died, &Change::kind);
    ASSERT_NE(death, changes.end());
    EXPECT_EQ(death->text.english(), "c: listed as failed; no leave was observed");
}

class StaleLeaveIntent : public testing::Test {
protected:
    void SetUp() override { poll(m_scenario.feed(UdpProbingChanged{true}), 1); }

    /// Polls every 5 seconds. The peers of c report `m_statusTime` for c.
    void poll(AnalyzerFixture& scenario, int rounds) const {
        for (int round = 0; round < rounds; ++round) {
            scenario.wait(5s).pollRound({"a", "b", "c"}, [this](test::ViewBuilder& view) {
                app_protocols::SerfPushPull state;
                const bool isSelf = view.build()->observer == "c";
                state.statusLTimes = {{"a", 2}, {"b", 3}, {"c", isSelf ? 4 : m_statusTime}};
                view.state(app_protocols::encode(state));
            });
            scenario.status();
        }
    }
    static app_protocols::SerfMemberAddress makeAnswer(const char* agent, bool isLeaving) {
        return {.name = "c", .address = {}, .isLeaving = isLeaving, .agent = agent};
    }
    void startFinding() {
        poll(m_scenario.feed(makeAnswer("a", false)).feed(makeAnswer("b", true)), 3);
        ASSERT_EQ(title(), "Stale leave intent: b lists running node c as leaving");
    }
    std::string title() { return m_scenario.text(test::findCause("stale-leave-intent")); }

    AnalyzerFixture m_scenario;
    std::uint64_t m_statusTime = 7;
};

TEST_F(StaleLeaveIntent, StatusTimesAloneAreNoFinding) {
    poll(m_scenario, 10);
    EXPECT_EQ(title(), "");
}

TEST_F(StaleLeaveIntent, EndsWithAnotherAnswer) {
    startFinding();
    poll(m_scenario.feed(makeAnswer("b", false)), 4);
    EXPECT_EQ(title(), "");
    EXPECT_FALSE(m_scenario.resolvedFindings().at(0).isNoLongerChecked());
}

TEST_F(StaleLeaveIntent, EndsWhenTheNodeRejoins) {
    startFinding();
    ++m_statusTime;
    poll(m_scenario, 1);
    EXPECT_EQ(title(), "");
}

TEST_F(StaleLeaveIntent, DoesNotOutliveTheAgent) {
    startFinding();
    for (int i = 0; i < 3; ++i) {
        m_scenario.wait(3s).feedNoResponse("b", poller::FetchError::Refused);
        EXPECT_EQ(title(), "");
    }
    poll(m_scenario, 4);
    EXPECT_EQ(title(), "");
}

TEST_F(StaleLeaveIntent, IsNoLongerCheckedWithoutAnswers) {
    startFinding();
    poll(m_scenario, 170);
    EXPECT_TRUE(m_scenario.resolvedFindings().at(0).isNoLongerChecked());
}

TEST_F(StaleLeaveIntent, RestoredFindingResolvesOnlyWithAnAnswer) {
    startFinding();
    for (const bool isAnswered : {false, true}) {
        AnalyzerFixture restarted;
        poll(restarted.feed(UdpProbingChanged{true}).feed(m_scenario.saveHistory()), 14);
        EXPECT_EQ(restarted.count(test::findCause("stale-leave-intent")), 1u);
        if (isAnswered) {
            restarted.feed(makeAnswer("b", false));
        }
        poll(restarted, 14);
        EXPECT_EQ(restarted.resolvedFindings().at(0).isNoLongerChecked(), !isAnswered);
    }
}

TEST(SerfState, AgentsThatListARemovedNodeAsLeftAgree) {
    AnalyzerFixture scenario;
    scenario.pollRound({"a", "b", "c"}, [](test::ViewBuilder& view) {
        app_protocols::SerfPushPull state;
        state.statusLTimes = {{"x", 2}};
        if (view.build()->observer != "c") {
            state.leftMembers = {"x"};
        }
        view.dead("x").state(app_protocols::encode(state));
    });
    const MemberStatus& removed = *scenario.status().find("x");
    EXPECT_EQ(removed.verdict(), Verdict::Left);
    EXPECT_EQ(removed.agreeingObserverCount(), 2u);
    EXPECT_EQ(removed.observerCount(), 3u);
}

}  // namespace
}  // namespace swimscope::products
