#include "engine/session/lab/frame_builder.h"

#include <gtest/gtest.h>

#include "engine/sim/frame/host_status.h"
#include "engine/sim/timeline/timeline.h"
#include "tests/support/lab_scripts.h"

namespace swimscope::session {
namespace {

using sim::Fault;

/// A timeline advanced to two seconds, with helpers to apply faults and advance further.
struct Scene {
    explicit Scene(std::string_view script = sim::kSmallLab)
        : timeline(sim::parseLabScript(script)) {
        advanceTo(2);
    }
    void advanceTo(double seconds) { timeline.advance({sim::atSecond(seconds)}, sim::kNoLimit); }
    void apply(const Fault& fault) {
        const auto status = timeline.applyAction(fault);
        ASSERT_TRUE(status) << status.error();
    }
    std::shared_ptr<LabFrame> frame(sim::HostId viewpoint) {
        const sim::Execution& run = timeline.run();
        return builder.build(run.cluster(), run.log().journal(), viewpoint);
    }
    std::vector<swim::Member> members(sim::HostId viewpoint) const {
        return viewpointMembers(timeline.run().cluster(), timeline.run().log().journal(),
                                viewpoint);
    }
    HostStatus actualState(sim::HostId host) { return hostStatus(timeline.run().cluster(), host); }

    sim::Timeline timeline;
    LabFrameBuilder builder;
};

TEST(LabFrameBuilderTest, ActualStateReflectsFaults) {
    Scene scene;
    scene.apply(sim::Kill{2});
    scene.apply(sim::Pause{3});
    scene.apply(sim::Slow{4, sim::Latency::constant(std::chrono::milliseconds(50))});
    scene.apply(sim::LeaveGracefully{5});
    scene.apply(sim::Partition{{{6}}});
    scene.advanceTo(10);
    EXPECT_EQ(scene.actualState(1), HostStatus::Running);
    EXPECT_EQ(scene.actualState(2), HostStatus::Killed);
    EXPECT_EQ(scene.actualState(3), HostStatus::Paused);
    EXPECT_EQ(scene.actualState(4), HostStatus::Slow);
    EXPECT_EQ(scene.actualState(5), HostStatus::Left);
    EXPECT_EQ(scene.actualState(6), HostStatus::Isolated);
}

TEST(LabFrameBuilderTest, IncludesProbeTimers) {
    Scene scene;
    const auto frame = scene.frame(1);
    ASSERT_EQ(frame->nodes.size(), 8u);
    const LabNode& node = frame->nodes[3];
    ASSERT_TRUE(node.nextProbe && node.periodStart);
    EXPECT_GE(*node.nextProbe, frame->now);
    EXPECT_LE(*node.periodStart, frame->now);
    EXPECT_EQ(node.reportedState, swim::State::Alive);
    EXPECT_EQ(node.health, 0u);
    EXPECT_EQ((*frame->identities)[3].name, "n-0004");
}

TEST(LabFrameBuilderTest, DistinguishesHostsWithSameName) {
    Scene scene;
    sim::AddHost twin;
    twin.name = "twin";
    twin.duplicateNameOf = 3;
    scene.apply(twin);
    scene.advanceTo(12);
    for (const sim::HostId viewpoint : {sim::HostId{1}, sim::kNoHost}) {
        const auto frame = scene.frame(viewpoint);
        EXPECT_EQ(frame->nodes[2].reportedState, swim::State::Alive)
            << "the original node has the name";
        EXPECT_EQ(frame->nodes[8].reportedState, std::nullopt) << "no node lists the twin";
    }
    scene.apply(sim::Kill{3});
    scene.advanceTo(90);
    for (const sim::HostId viewpoint : {sim::HostId{1}, sim::kNoHost}) {
        const auto frame = scene.frame(viewpoint);
        EXPECT_NE(frame->nodes[2].reportedState, swim::State::Alive)
            << "the node was killed and reaped";
        EXPECT_EQ(frame->nodes[8].reportedState, swim::State::Alive) << "the twin has the name now";
    }
}

TEST(LabFrameBuilderTest, IncludesSuspicionDeadline) {
    Scene scene;
    scene.apply(sim::Kill{3});
    for (double at = 2; at < 20; at += 0.05) {
        scene.advanceTo(at);
        const auto all = scene.frame(sim::kNoHost);
        const auto& actual = all->nodes[2].suspicion;
        if (actual) {
            EXPECT_LE(actual->since, all->now);
            EXPECT_GE(actual->deadline, all->now);
            EXPECT_GT(all->nodes[2].stateCounts[1], 0u);
            EXPECT_FALSE(all->reportedStates->empty());
            return;
        }
    }
    FAIL() << "no node suspected n-0003";
}

TEST(LabFrameBuilderTest, AllNodesViewpointShowsMajority) {
    Scene scene;
    scene.apply(sim::Kill{3});
    scene.advanceTo(20);
    const auto all = scene.frame(sim::kNoHost);
    EXPECT_EQ(all->nodes[2].reportedState, swim::State::Dead);
    EXPECT_EQ(all->nodes[3].reportedState, swim::State::Alive);
    EXPECT_EQ(all->nodes[2].stateCounts[2], 7u);
    const auto members = scene.members(sim::kNoHost);
    ASSERT_EQ(members.size(), 8u);
    EXPECT_EQ(members[2].state, swim::State::Dead);
    // Host 3 was killed, so its viewpoint must show an empty member list and no reported states.
    EXPECT_TRUE(scene.members(3).empty());
    EXPECT_EQ(scene.frame(3)->nodes[0].reportedState, std::nullopt);
}

constexpr std::string_view kRotation =
    "nodes 8\nseed 7\ntiming local\nstart converged\n"
    "gossip-key ffffffffffffffffffffffffffffffff\n"
    "at 3s key add n-0005 11111111111111111111111111111111\n"
    "at 3s key add n-0002 77777777777777777777777777777777\n"
    "at 5s key use n-0005 11111111111111111111111111111111\n"
    "at 7s key remove n-0005 ffffffffffffffffffffffffffffffff\n"
    "at 9s kill n-0005\n";

TEST(LabFrameBuilderTest, NumbersKeysInOrderOfAddition) {
    Scene scene(kRotation);
    const auto keys = [&](sim::HostId host) { return scene.frame(1)->nodes[host - 1].keys; };
    EXPECT_EQ(keys(5), (sim::LabKeys{1, {1}}));
    scene.advanceTo(4);
    EXPECT_EQ(keys(5), (sim::LabKeys{1, {1, 2}}));
    EXPECT_EQ(keys(2), (sim::LabKeys{1, {1, 3}}));
    scene.advanceTo(6);
    EXPECT_EQ(keys(5), (sim::LabKeys{2, {1, 2}}));
    scene.advanceTo(8);
    EXPECT_EQ(keys(5), (sim::LabKeys{2, {2}}));
    scene.advanceTo(10);
    EXPECT_EQ(keys(5), sim::LabKeys{}) << "a stopped node has no keys";
}

TEST(LabFrameBuilderTest, SeekRestoresEarlierKeys) {
    Scene scene(kRotation);
    scene.advanceTo(10);
    scene.frame(1);
    ASSERT_TRUE(scene.timeline.seek(1, {sim::atSecond(4)}));
    ASSERT_TRUE(scene.timeline.advanceSeek(sim::kNoLimit));
    scene.builder.reset();
    const auto frame = scene.frame(1);
    EXPECT_EQ(frame->nodes[4].keys, (sim::LabKeys{1, {1, 2}}));
    EXPECT_EQ(frame->nodes[1].keys, (sim::LabKeys{1, {1, 3}}));
}

TEST(LabFrameBuilderTest, SharesUnchangedParts) {
    Scene scene;
    const auto first = scene.frame(1);
    const auto two = scene.frame(1);
    EXPECT_GT(two->number, first->number);
    EXPECT_EQ(first->identities, two->identities);
    EXPECT_EQ(first->reportedStates, two->reportedStates);
    EXPECT_EQ(first->links, two->links);
    scene.apply(sim::AddHost{"web"});
    const auto three = scene.frame(1);
    EXPECT_EQ(three->identities->back().name, "web");
}

}  // namespace
}  // namespace swimscope::session
