#include "engine/monitor/diagnosis/state/suspicion_tracker.h"

#include <gtest/gtest.h>

#include "tests/support/analyzer_fixture.h"

namespace swimscope::diagnosis {
namespace {

using namespace std::chrono_literals;
using test::aliveGossip;
using test::AnalyzerFixture;
using test::deadGossip;
using test::memberNames;
using test::suspectGossip;
using test::ViewBuilder;

const MemberStatus& statusOf(AnalyzerFixture& scenario, const std::string& name) {
    return *scenario.status().find(name);
}

TEST(SuspicionTracker, MemberListsShowFirstSuspecter) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 4);
    scenario.pollAll(all).wait(2s);
    scenario.feedView(ViewBuilder("a-01").alive("a-01").alive("a-02").alive("a-03").alive("a-04"));
    scenario.feedView(
        ViewBuilder("a-02").alive("a-01").alive("a-02").alive("a-03").suspect("a-04"));
    ASSERT_TRUE(statusOf(scenario, "a-04").history()->firstSuspicion);
    EXPECT_EQ(statusOf(scenario, "a-04").history()->firstSuspicion->suspecter, "a-02");
    EXPECT_FALSE(statusOf(scenario, "a-04").history()->firstSuspicion->fromGossip);
}

TEST(SuspicionTracker, FirstSuspecterIsUnknownForExistingFailure) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 3), [](ViewBuilder& view) { view.dead("x"); });
    EXPECT_FALSE(statusOf(scenario, "x").history()->firstSuspicion);
}

TEST(SuspicionTracker, GossipNamesSuspecterBeforeMemberLists) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 4)).wait(1s);
    scenario.feed(suspectGossip("a-02", "a-04", "a-02"));
    scenario.feed(suspectGossip("a-03", "a-04", "a-01"));
    EXPECT_TRUE(test::hasEvidence(scenario.find(CauseCode::Suspected),
                                  "a-04 is suspected by a-02 and a-03 (reported in gossip)"));
    EXPECT_EQ(statusOf(scenario, "a-04").suspectedBy(), (std::vector<std::string>{"a-02", "a-03"}));
}

TEST(SuspicionTracker, RestartedSuspecterWithdrawsSuspicion) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 4);
    scenario.pollAll(all).wait(1s);
    scenario.feed(suspectGossip("a-02", "a-04", "a-02"));
    scenario.feed(suspectGossip("a-03", "a-04", "a-03"));
    ASSERT_EQ(statusOf(scenario, "a-04").suspectedBy().size(), 2u);
    scenario.wait(1s);
    scenario.feedView(ViewBuilder("a-02").alive("a-01").alive("a-02").alive("a-03").alive("a-04"));
    EXPECT_EQ(statusOf(scenario, "a-04").suspectedBy(), std::vector<std::string>{"a-03"});
    scenario.feedView(ViewBuilder("a-03").alive("a-01").alive("a-02").alive("a-03").alive("a-04"));
    EXPECT_TRUE(statusOf(scenario, "a-04").suspectedBy().empty());
}

std::string formatSuspicions(const SuspectedNode& suspected) {
    std::string text = suspected.node + ":";
    for (const SuspicionRecord& item : suspected.suspicions) {
        const char* source = item.source == SuspicionSource::Direct    ? " direct"
                             : item.source == SuspicionSource::Relayed ? " relayed"
                                                                       : " push/pull";
        text += " " + item.suspecter + source + (item.dead ? " dead" : "");
    }
    return text;
}

TEST(SuspicionTracker, ReportsChangedSuspicionsDirectFirst) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 4)).wait(1s);
    EXPECT_TRUE(scenario.analyzer().takeSuspicionChanges().empty());
    scenario.feed(suspectGossip("a-03", "a-04", "a-01"));
    scenario.feed(suspectGossip("a-02", "a-04", "a-02"));
    auto suspected = scenario.analyzer().takeSuspicionChanges();
    ASSERT_EQ(suspected.size(), 1u);
    EXPECT_EQ(formatSuspicions(suspected[0]), "a-04: a-02 direct a-03 relayed");
    scenario.feed(suspectGossip("a-02", "a-04", "a-01"));
    EXPECT_TRUE(scenario.analyzer().takeSuspicionChanges().empty());
    scenario.feed(deadGossip("a-03", "a-04", "a-03"));
    suspected = scenario.analyzer().takeSuspicionChanges();
    ASSERT_EQ(suspected.size(), 1u);
    EXPECT_EQ(formatSuspicions(suspected[0]), "a-04: a-03 direct dead a-02 direct");
    scenario.feed(aliveGossip("a-04", "a-01", 2));
    suspected = scenario.analyzer().takeSuspicionChanges();
    ASSERT_EQ(suspected.size(), 1u);
    EXPECT_EQ(formatSuspicions(suspected[0]), "a-04:");
}

TEST(SuspicionTracker, BatchedJoinClearsSuspicionsOfRejoinedNodes) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 4)).wait(1s);
    for (const char* target : {"a-02", "a-03", "a-04"}) {
        scenario.feed(deadGossip("a-01", target, "a-01"));
    }
    const auto alive = [](const std::string& name, std::uint32_t incarnation) {
        return swim::Member{swim::Identity::create({name}), incarnation, swim::State::Alive, {}};
    };
    const auto needsEvaluation = [&](const Input& input) {
        scenario.status();
        return scenario.analyzer().apply(scenario.now(), input);
    };
    swim::NodeJoinBatch crowd;
    for (const std::string& name : memberNames("new", 1000)) {
        crowd.members.push_back(alive(name, 1));
    }
    crowd.members.push_back(alive("a-02", 1));
    EXPECT_FALSE(needsEvaluation(crowd));
    crowd.members.push_back(alive("a-03", 2));
    EXPECT_TRUE(needsEvaluation(crowd));
    EXPECT_TRUE(needsEvaluation(swim::NodeJoined{alive("a-04", 2)}));
    EXPECT_EQ(statusOf(scenario, "a-02").suspectedBy(), std::vector<std::string>{"a-01"});
    EXPECT_TRUE(statusOf(scenario, "a-03").suspectedBy().empty());
    EXPECT_TRUE(statusOf(scenario, "a-04").suspectedBy().empty());
}

TEST(SuspicionTracker, RefutationEndsSuspicion) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 4)).wait(1s);
    scenario.feed(suspectGossip("a-02", "a-04", "a-02"));
    scenario.feed(aliveGossip("a-04", "a-01", 2));
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
    EXPECT_TRUE(statusOf(scenario, "a-04").suspectedBy().empty());
    scenario.feed(suspectGossip("a-03", "a-04", "a-03"));
    EXPECT_TRUE(scenario.findings().empty()) << "the suspicion is older than the refutation";
}

TEST(SuspicionTracker, NewerMemberListsOverrideGossip) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 4);
    scenario.pollAll(all).wait(1s);
    scenario.feed(suspectGossip("a-02", "a-04", "a-02"));
    EXPECT_EQ(scenario.count(CauseCode::Suspected), 1u);
    scenario.wait(10s).pollAll(all);
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

TEST(SuspicionTracker, LeaveIsNotASuspicion) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 3));
    scenario.feed(deadGossip("a-03", "a-03", "a-01"));
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

}  // namespace
}  // namespace swimscope::diagnosis
