#include "tests/studies/checks/row_invariants.h"

#include <gtest/gtest.h>

#include "tests/studies/checks/invariant_fixture.h"

namespace swimscope::sim {
namespace {

using swim::State;
using test::InvariantFixture;
using test::simMember;

TEST(RowInvariants, DetectsDecreasingIncarnation) {
    InvariantFixture<MonotonicIncarnations> trial;
    trial.feed(swim::NodeJoined{simMember("n-0002", 5, State::Alive)});
    trial.feed(swim::NodeSuspected{simMember("n-0002", 5, State::Suspect), "n-0003", {}});
    EXPECT_EQ(trial.violations(), 0u);
    trial.feed(swim::NodeRefuted{simMember("n-0002", 4, State::Alive)});
    EXPECT_EQ(trial.violations(), 1u);
}

TEST(RowInvariants, RevivalNeedsHigherIncarnationOrNewAddress) {
    InvariantFixture<MonotonicIncarnations> trial;
    trial.feed(swim::NodeJoined{simMember("n-0002", 5, State::Alive)});
    trial.feed(swim::NodeDied{simMember("n-0002", 5, State::Dead), "n-0001"});
    trial.feed(swim::NodeJoined{simMember("n-0002", 1, State::Alive, "", /*lastByte=*/9)});
    EXPECT_EQ(trial.violations(), 0u);
    trial.feed(swim::NodeLeft{simMember("n-0002", 1, State::Left, "", /*lastByte=*/9)});
    trial.feed(swim::NodeJoined{simMember("n-0002", 1, State::Alive, "", /*lastByte=*/9)});
    EXPECT_EQ(trial.violations(), 1u);
}

TEST(RowInvariants, ReapedMemberMayResetIncarnation) {
    InvariantFixture<MonotonicIncarnations> trial;
    trial.feed(swim::NodeJoined{simMember("n-0002", 5, State::Alive)});
    trial.feed(swim::NodeDied{simMember("n-0002", 5, State::Dead), "n-0001"});
    trial.feed(swim::NodeReaped{"n-0002"});
    trial.feed(swim::NodeJoined{simMember("n-0002", 1, State::Alive)});
    EXPECT_EQ(trial.violations(), 0u);
}

TEST(RowInvariants, DetectsIllegalTransition) {
    InvariantFixture<LegalTransitions> trial;
    trial.feed(swim::NodeJoined{simMember("n-0002", 1, State::Alive)});
    trial.feed(swim::NodeSuspected{simMember("n-0002", 1, State::Suspect), "n-0003", {}});
    trial.feed(swim::NodeDied{simMember("n-0002", 1, State::Dead), "n-0003"});
    EXPECT_EQ(trial.violations(), 0u);
    trial.feed(swim::NodeLeft{simMember("n-0002", 1, State::Left)});
    EXPECT_EQ(trial.violations(), 1u);
    trial.feed(swim::NodeSuspected{simMember("n-0003", 1, State::Suspect), "n-0001", {}});
    EXPECT_EQ(trial.violations(), 2u);
}

TEST(RowInvariants, DetectsReapOfUnknownMember) {
    InvariantFixture<LegalTransitions> trial;
    trial.feed(swim::NodeReaped{"n-0002"});
    EXPECT_EQ(trial.violations(), 1u);
}

TEST(RowInvariants, DetectsConflictingMetadata) {
    InvariantFixture<OneMetaPerIncarnation> trial;
    trial.feed(swim::NodeJoined{simMember("n-0002", 3, State::Alive, "role=db")});
    trial.feed(swim::NodeJoined{simMember("n-0002", 4, State::Alive, "role=web")});
    EXPECT_EQ(trial.violations(), 0u);
    trial.feed(swim::NodeRefuted{simMember("n-0002", 4, State::Alive, "role=db")});
    EXPECT_EQ(trial.violations(), 1u);
}

TEST(RowInvariants, RestartedHostMayChangeMetadata) {
    InvariantFixture<OneMetaPerIncarnation> trial;
    trial.feed(swim::NodeJoined{simMember("n-0002", 1, State::Alive, "first")});
    trial.truth.host(2).generation = 2;
    trial.feed(swim::NodeJoined{simMember("n-0002", 1, State::Alive, "second")});
    EXPECT_EQ(trial.violations(), 0u);
}

TEST(RowInvariants, DetectsNodeListingItselfAsDead) {
    InvariantFixture<SelfAlwaysAlive> trial;
    trial.feed(swim::NodeJoined{simMember("n-0001", 1, State::Alive)});
    trial.feed(swim::NodeDied{simMember("n-0002", 1, State::Dead), "n-0003"});
    EXPECT_EQ(trial.violations(), 0u);
    trial.feed(swim::NodeDied{simMember("n-0001", 1, State::Dead), "n-0003"});
    EXPECT_EQ(trial.violations(), 1u);
}

TEST(RowInvariants, LeavingNodeMayListItselfAsLeft) {
    InvariantFixture<SelfAlwaysAlive> trial;
    trial.truth.host(1).leaving = true;
    trial.feed(swim::NodeLeft{simMember("n-0001", 1, State::Left)});
    EXPECT_EQ(trial.violations(), 0u);
}

TEST(RowInvariants, DetectsDuplicateEvent) {
    InvariantFixture<OneEventPerChange> trial;
    trial.feed(swim::NodeJoined{simMember("n-0002", 1, State::Alive)});
    EXPECT_EQ(trial.violations(), 0u);
    trial.feed(swim::NodeJoined{simMember("n-0002", 2, State::Alive)});
    EXPECT_EQ(trial.violations(), 1u);
}

TEST(RowInvariants, DetectsChangeWithoutEvent) {
    OneEventPerChange rule;
    Violations findings;
    const GroundTruth truth;
    const std::vector<swim::Member> table{simMember("n-0002", 1, State::Dead)};
    const std::vector<std::optional<TrackedRow>> same{TrackedRow{State::Dead, 1, 0}};
    const std::vector<std::optional<TrackedRow>> other{TrackedRow{State::Alive, 1, 0}};
    rule.auditMemberList(truth, 1, {}, table, same, findings);
    EXPECT_EQ(findings.count(), 0u);
    rule.auditMemberList(truth, 1, {}, table, other, findings);
    EXPECT_EQ(findings.count(), 1u);
    rule.auditMemberList(truth, 1, {}, table, std::vector<std::optional<TrackedRow>>{std::nullopt},
                         findings);
    EXPECT_EQ(findings.count(), 2u);
}

}  // namespace
}  // namespace swimscope::sim
