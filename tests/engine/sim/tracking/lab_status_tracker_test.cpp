#include "engine/sim/tracking/lab_status_tracker.h"

#include <gtest/gtest.h>

#include "engine/sim/limits.h"

namespace swimscope::sim {
namespace {

class LabStatusTrackerTest : public testing::Test {
protected:
    using Verdict = diagnosis::Verdict;

    static base::Instant second(int count) { return base::Instant(std::chrono::seconds(count)); }
    static swim::Member member(const std::string& name, swim::State state = swim::State::Alive) {
        return {swim::Identity::create({name}), 1, state, second(1)};
    }
    std::optional<diagnosis::SuspectedNode> handle(int at, const swim::Event& event) {
        return tracker.handleEvent(second(at), "me", event);
    }
    diagnosis::ClusterStatusRef status() { return tracker.takeStatus(second(100)); }

    LabStatusTracker tracker;
};

TEST_F(LabStatusTrackerTest, SortsAndCountsMembers) {
    tracker.applyMemberList(second(2), {member("b", swim::State::Suspect), member("a")});
    const auto now = status();
    ASSERT_EQ(now->members.size(), 2u);
    EXPECT_EQ(now->members[0].name(), "a");
    EXPECT_EQ(now->find("b")->evaluation()->since, second(1));
    EXPECT_EQ(now->find("c"), nullptr);
    EXPECT_EQ(now->counts, (diagnosis::VerdictCounts{1, 1}));
}

TEST_F(LabStatusTrackerTest, ReportsOnlyChangesAndSharesUnchangedMembers) {
    EXPECT_TRUE(status()->members.empty());
    tracker.applyMemberList(second(2), {member("a"), member("b")});
    const auto before = status();
    tracker.applyMemberList(second(3), {member("a"), member("b")});
    handle(3, swim::ProbeFailed{"a", 0, 0});
    EXPECT_EQ(status(), nullptr);
    handle(4, swim::NodeLeft{member("b", swim::State::Left)});
    const auto after = status();
    EXPECT_TRUE(after->members[0] == before->members[0]);
    EXPECT_EQ(after->members[1].evaluation()->nodeVerdict.verdict, Verdict::Left);
    EXPECT_EQ(after->members[1].evaluation()->since, second(4));
}

TEST_F(LabStatusTrackerTest, CollectsSuspicionsUntilRefutation) {
    EXPECT_FALSE(handle(1, swim::NodeJoined{member("a")}));
    const swim::Member suspect = member("a", swim::State::Suspect);
    handle(2, swim::NodeSuspected{suspect, "b", {}});
    const auto confirmed = handle(3, swim::SuspicionConfirmed{suspect, "me", 1, {}});
    ASSERT_EQ(confirmed->suspicions.size(), 2u);
    EXPECT_EQ(confirmed->suspicions[0].source, diagnosis::SuspicionSource::Relayed);
    EXPECT_EQ(confirmed->suspicions[1].source, diagnosis::SuspicionSource::Direct);
    EXPECT_EQ(status()->members[0].evaluation()->since, second(2));
    EXPECT_TRUE(handle(4, swim::NodeRefuted{member("a")})->suspicions.empty());
    EXPECT_EQ(status()->members[0].evaluation()->flapCount, 1u);
}

TEST_F(LabStatusTrackerTest, KeepsReapedMemberUntilItReturns) {
    tracker.applyMemberList(second(2), {member("a", swim::State::Dead)});
    tracker.applyMemberList(second(5), {});
    const auto reaped = status();
    EXPECT_EQ(reaped->members[0].evaluation()->reapedSince, second(5));
    EXPECT_EQ(reaped->counts.dead, 1u);
    handle(6, swim::NodeJoined{member("a")});
    EXPECT_FALSE(status()->members[0].evaluation()->reapedSince);
}

TEST_F(LabStatusTrackerTest, LimitsReapedMembers) {
    handle(1, swim::NodeJoined{member("stays")});
    for (std::size_t i = 0; i <= kMaxReapedMembers; ++i) {
        const std::string name = "n" + std::to_string(i);
        handle(2, swim::NodeJoined{member(name)});
        handle(2, swim::NodeReaped{name});
    }
    const auto now = status();
    EXPECT_EQ(now->members.size(), kMaxReapedMembers + 1);
    EXPECT_EQ(now->find("n0"), nullptr);
    EXPECT_NE(now->find("stays"), nullptr);
}

}  // namespace
}  // namespace swimscope::sim
