#include "engine/session/lab/frame_parts.h"

#include <gtest/gtest.h>

#include "engine/sim/cluster/cluster.h"
#include "engine/sim/tracking/lab_journal.h"

namespace swimscope::session {
namespace {

class FramePartsTest : public testing::Test {
protected:
    FramePartsTest() {
        sim::ClusterOptions options;
        options.nodes = 3;
        options.converged = true;
        options.node = sim::ClusterOptions::defaultNodeOptions(swim::Timing::Local);
        cluster = std::make_unique<sim::Cluster>(std::move(options));
    }

    /// Kills n-0003 and runs until n-0001 suspects it.
    void killThirdNode() {
        ASSERT_TRUE(cluster->apply(sim::Kill{3}));
        ASSERT_TRUE(cluster->runUntil(
            [this] { return findSuspicion(table(), table().find("n-0003")).has_value(); },
            std::chrono::minutes(1)));
    }
    const swim::MemberTable& table() const { return cluster->host(1).node().table(); }

    std::unique_ptr<sim::Cluster> cluster;
};

TEST_F(FramePartsTest, FillsProbeTimers) {
    cluster->runFor(std::chrono::seconds(2));
    sim::LabNode actual;
    fillProbeState(
        cluster->host(1).node(), [this](std::string_view name) { return cluster->find(name); },
        actual);
    ASSERT_TRUE(actual.nextProbe);
    EXPECT_GT(*actual.nextProbe, cluster->now());
    EXPECT_EQ(*actual.nextProbe - *actual.periodStart, cluster->options().node.probeInterval);
}

TEST_F(FramePartsTest, FillsSuspicionOfSuspect) {
    killThirdNode();
    sim::LabNode actual;
    fillReportedState(table(), table().find("n-0003"), actual);
    EXPECT_EQ(actual.reportedState, swim::State::Suspect);
    ASSERT_TRUE(actual.suspicion);
    EXPECT_GT(actual.suspicion->deadline, actual.suspicion->since);
}

TEST_F(FramePartsTest, UnlistedMemberHasNoState) {
    sim::LabNode actual;
    actual.incarnation = 5;
    fillReportedState(table(), table().find("nobody"), actual);
    EXPECT_FALSE(actual.reportedState);
    EXPECT_EQ(actual.incarnation, 0u);
}

TEST_F(FramePartsTest, KeepsEarlierSuspicion) {
    const sim::LabSuspicion late{{}, base::Instant(std::chrono::seconds(9)), 0, 0};
    const sim::LabSuspicion soon{{}, base::Instant(std::chrono::seconds(4)), 0, 0};
    std::optional<sim::LabSuspicion> actual;
    keepEarlierSuspicion(actual, late);
    keepEarlierSuspicion(actual, std::nullopt);
    keepEarlierSuspicion(actual, soon);
    keepEarlierSuspicion(actual, late);
    EXPECT_EQ(actual->deadline, soon.deadline);
}

/// Fixture in which five running nodes report states for one subject node. The subject may be one
/// of the five.
class VerdictCalculatorTest : public testing::Test {
protected:
    static constexpr sim::HostId kSubject = 9;

    void setState(std::initializer_list<sim::HostId> observers, swim::State state) {
        for (const sim::HostId observer : observers) {
            tally.setState(observer, kSubject, state);
        }
    }
    diagnosis::NodeVerdict evaluate(bool isRunning = false) {
        return VerdictCalculator(tally, marks, /*running=*/5,
                                 base::Instant(std::chrono::minutes(1)))
            .computeNodeVerdict(kSubject, isRunning);
    }

    sim::StateTally tally;
    std::vector<sim::TimelineMark> marks;
};

TEST_F(VerdictCalculatorTest, SuspectOnlyWhenAllNodesAgree) {
    EXPECT_EQ(evaluate().verdict, diagnosis::Verdict::Alive);
    setState({1, 2, 3}, swim::State::Suspect);
    EXPECT_EQ(evaluate().verdict, diagnosis::Verdict::Alive);
    setState({4, 5}, swim::State::Suspect);
    EXPECT_EQ(evaluate().verdict, diagnosis::Verdict::Suspect);
    setState({1, 2, 3, 4, 5}, swim::State::Dead);
    EXPECT_EQ(evaluate().verdict, diagnosis::Verdict::Dead);
}

TEST_F(VerdictCalculatorTest, StaysDisputedAfterReaping) {
    setState({1, 2}, swim::State::Dead);
    EXPECT_TRUE(evaluate(/*isRunning=*/true).disputed);
    tally.markUnlisted(1, kSubject);
    tally.markUnlisted(2, kSubject);
    EXPECT_TRUE(evaluate(/*isRunning=*/true).disputed);
    marks.push_back(
        {base::Instant(std::chrono::seconds(58)), 0, sim::TimelineMarkKind::Died, kSubject, 1});
    EXPECT_FALSE(evaluate(/*isRunning=*/true).disputed) << "the update may still be spreading";
}

TEST_F(VerdictCalculatorTest, ReapedNodeKeepsLastVerdict) {
    for (const sim::HostId observer : {1, 2, 3, 4, 5}) {
        tally.setState(observer, kSubject, swim::State::Dead);
        tally.markUnlisted(observer, kSubject);
    }
    EXPECT_EQ(evaluate().verdict, diagnosis::Verdict::Dead);
    marks.push_back({{}, 0, sim::TimelineMarkKind::Left, kSubject, 1});
    EXPECT_EQ(evaluate().verdict, diagnosis::Verdict::Left);
}

TEST_F(FramePartsTest, SingleObserverDecidesForNewNode) {
    ASSERT_TRUE(cluster->apply(sim::AddHost{"external", {}}));
    const sim::HostId external = cluster->find("external");
    sim::LabJournal notes(*cluster);
    notes.handleHostStarted(external);
    swim::Member member;
    member.identity = swim::Identity::create({"external", cluster->addressOf(external)});
    const auto evaluate = [&] {
        return VerdictCalculator(notes.stateTally(), notes.marks(), /*running=*/3, cluster->now())
            .computeNodeVerdict(external, /*isRunning=*/false);
    };
    notes.handleEvent(1, swim::NodeJoined{member});
    EXPECT_EQ(evaluate().verdict, diagnosis::Verdict::Alive);
    notes.handleEvent(1, swim::NodeDied{member, "n-0001"});
    EXPECT_EQ(evaluate().verdict, diagnosis::Verdict::Dead)
        << "a node that never listed it must not count as reporting it alive";
}

TEST(FrameParts, RelistedMemberIsNoLongerReaped) {
    sim::StateTally tally;
    tally.markUnlisted(4, 9);
    EXPECT_EQ(tally.unlistedCount(9), 1u);
    EXPECT_EQ(tally.unlistedMembers(4).count(9), 1u);
    tally.setState(4, 9, swim::State::Alive);
    EXPECT_EQ(tally.unlistedCount(9), 0u);
    tally.markUnlisted(4, 9);
    tally.clearObserver(4);
    EXPECT_EQ(tally.unlistedCount(9), 0u);
    EXPECT_EQ(tally.size(), 0u);
}

TEST_F(FramePartsTest, ListsStatesByObserver) {
    sim::StateTally tally;
    tally.setState(2, 3, swim::State::Dead);
    tally.setState(1, 3, swim::State::Suspect);
    tally.markUnlisted(2, 1);
    const ReportedStateList list = listReportedStates(tally, 3);
    ASSERT_EQ(list.states->size(), 3u);
    EXPECT_FALSE((*list.states)[2].state) << "not listed";
    EXPECT_EQ((*list.states)[0].observer, 1u);
    EXPECT_EQ((*list.states)[1].state, swim::State::Dead);
    EXPECT_FALSE(list.truncated);
}

}  // namespace
}  // namespace swimscope::session
