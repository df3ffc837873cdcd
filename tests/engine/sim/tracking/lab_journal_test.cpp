#include "engine/sim/tracking/lab_journal.h"

#include <gtest/gtest.h>

#include "engine/sim/cluster/cluster.h"

namespace swimscope::sim {
namespace {

/// Returns a converged cluster of three nodes.
Cluster makeThreeNodeCluster() {
    ClusterOptions options;
    options.nodes = 3;
    options.converged = true;
    return Cluster(options);
}

swim::Member memberWithName(const std::string& name) {
    swim::Member member;
    member.identity = swim::Identity::create({name});
    return member;
}

TEST(LabJournal, MarksFirstSuspicionAndCountsAll) {
    const Cluster cluster = makeThreeNodeCluster();
    LabJournal journal(cluster);
    journal.handleEvent(1, swim::NodeSuspected{memberWithName("n-0003"), "n-0001", {}});
    journal.handleEvent(2, swim::NodeSuspected{memberWithName("n-0003"), "n-0001", {}});
    ASSERT_EQ(journal.marks().size(), 1u);
    EXPECT_EQ(journal.marks()[0], (TimelineMark{cluster.now(), cluster.stepCount(),
                                                TimelineMarkKind::Suspected, /*host=*/3,
                                                /*observer=*/1}));
    EXPECT_EQ(journal.stateTally().stateCounts(3)[static_cast<std::size_t>(swim::State::Suspect)],
              2u);
}

TEST(LabJournal, IgnoresLeavingObserver) {
    Cluster cluster = makeThreeNodeCluster();
    ASSERT_TRUE(cluster.apply(LeaveGracefully{1}));
    LabJournal journal(cluster);
    journal.handleEvent(1, swim::NodeDied{memberWithName("n-0003"), "n-0001"});
    EXPECT_TRUE(journal.marks().empty());
    EXPECT_EQ(journal.stateTally().size(), 0u);
}

TEST(LabJournal, IgnoresUnknownMembers) {
    const Cluster cluster = makeThreeNodeCluster();
    LabJournal journal(cluster);
    journal.handleEvent(1, swim::NodeDied{memberWithName("nobody"), "n-0001"});
    EXPECT_TRUE(journal.marks().empty());
}

TEST(LabJournal, KillClearsStatesReportedByHost) {
    const Cluster cluster = makeThreeNodeCluster();
    LabJournal journal(cluster);
    journal.handleEvent(1, swim::NodeDied{memberWithName("n-0003"), "n-0001"});
    journal.handleFault(Kill{1});
    EXPECT_EQ(journal.stateTally().size(), 0u);
    EXPECT_EQ(journal.marks().back().kind, TimelineMarkKind::Killed);
}

}  // namespace
}  // namespace swimscope::sim
