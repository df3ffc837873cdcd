// Checks that the verdicts of a joined session follow its local node.

#include "tests/engine/monitor/session/live/laptop.h"

namespace swimscope::session {
namespace {

using diagnosis::Verdict;
using Verdicts = std::vector<Verdict>;

class LocalVerdict : public testing::TestWithParam<std::tuple<int, int>> {
protected:
    static sim::ClusterOptions makeCluster() {
        const auto [nodes, seed] = GetParam();
        sim::ClusterOptions options = smallCluster(static_cast<std::uint64_t>(seed));
        options.nodes = static_cast<std::uint32_t>(nodes);
        return options;
    }
    void SetUp() override {
        // The analyzer postpones its evaluations if they are slow.
        laptop.host.readCpuTime = [time = base::Duration()]() mutable { return time += 2ms; };
        laptop.start();
        // A node that the gossip misses learns of the join by push/pull.
        ASSERT_TRUE(laptop.await([this] { return laptop.isJoined(); }, 3min));
        laptop.cluster.runFor(40s);
        laptop.host.records.clear();
        laptop.cluster.runFor(11s);
    }
    void run(const sim::Fault& fault, base::Duration time) {
        ASSERT_TRUE(laptop.cluster.apply(fault));
        laptop.cluster.runFor(time);
    }
    /// Switches to Observe mode as soon as the fault of host 3 has caused `verdict`.
    void stopLocalNodeAt(const sim::Fault& fault, Verdict verdict) {
        run(fault, {});
        ASSERT_TRUE(laptop.await([this, verdict] {
            return std::ranges::count(listVerdicts(sim::defaultHostName(3)), verdict) > 0;
        }));
        ASSERT_TRUE(laptop.execute(SetModeCommand{AccessMode::Observe}).ok);
        laptop.cluster.runFor(10s);
    }
    Verdicts listVerdicts(const std::string& node) const {
        Verdicts verdicts;
        for (const auto& update : laptop.all<events::StatusEvaluated>()) {
            const diagnosis::MemberStatus* member = update.status->find(node);
            if (member && (verdicts.empty() || verdicts.back() != member->verdict())) {
                verdicts.push_back(member->verdict());
            }
        }
        return verdicts;
    }
    /// Returns the simulated time from the local node's first `Event` to a status that shows it.
    template <typename Event>
    base::Duration measureLag() const {
        const Event* event = nullptr;
        base::Instant learnedAt;
        for (const events::EventRecord& record : laptop.host.records) {
            const auto* update = std::get_if<events::StatusEvaluated>(&record.event);
            if (!event) {
                event = findEvent<Event>(record);
                learnedAt = record.instant;
            } else if (const auto* shown =
                           update ? update->status->find(event->member.name()) : nullptr) {
                if (diagnosis::toNodeState(shown->verdict()) == event->member.state &&
                    shown->incarnation() == event->member.incarnation) {
                    return record.instant - learnedAt;
                }
            }
        }
        return base::Duration::max();
    }

    Laptop laptop{makeCluster()};
};

TEST_P(LocalVerdict, ShowsEachStepOfACrashAndAReturnOnce) {
    // With this latency, nacks arrive after the end of a probe, as they do from Go peers.
    laptop.host.addLinkFault(sim::SetLatency{{}, sim::Latency::constant(5ms)});
    run(sim::Kill{3}, 25s);
    run(sim::Restart{3}, 60s);
    EXPECT_EQ(listVerdicts(sim::defaultHostName(3)),
              (Verdicts{Verdict::Alive, Verdict::Suspect, Verdict::Dead, Verdict::Alive}));
    EXPECT_LT(measureLag<swim::NodeSuspected>(), 500ms);
    EXPECT_LT(measureLag<swim::NodeDied>(), 500ms);
}

TEST_P(LocalVerdict, ShowsALeaveAJoinAndNewMetadata) {
    run(sim::SetMeta{2, base::toBytes("rack=7")}, 10s);
    run(sim::AddHost{"added"}, 10s);
    run(sim::LeaveGracefully{3, /*keepRunning=*/true}, 20s);
    EXPECT_LT(measureLag<swim::NodeUpdated>(), 500ms);
    EXPECT_LT(measureLag<swim::NodeJoined>(), 500ms);
    EXPECT_LT(measureLag<swim::NodeLeft>(), 500ms);
    EXPECT_EQ(listVerdicts("added"), Verdicts{Verdict::Alive});
    EXPECT_EQ(listVerdicts(sim::defaultHostName(3)), (Verdicts{Verdict::Alive, Verdict::Left}));
}

TEST_P(LocalVerdict, KeepsALeaveAfterTheLocalNodeStops) {
    stopLocalNodeAt(sim::LeaveGracefully{3}, Verdict::Left);
    EXPECT_EQ(listVerdicts(sim::defaultHostName(3)), (Verdicts{Verdict::Alive, Verdict::Left}));
}

TEST_P(LocalVerdict, KeepsADeathAfterTheLocalNodeStopsUntilTheRestart) {
    stopLocalNodeAt(sim::Kill{3}, Verdict::Dead);
    run(sim::Restart{3}, 90s);
    EXPECT_EQ(listVerdicts(sim::defaultHostName(3)),
              (Verdicts{Verdict::Alive, Verdict::Suspect, Verdict::Dead, Verdict::Alive}));
}

TEST_P(LocalVerdict, EndsWithTheLeaveOfTheLocalNode) {
    ASSERT_TRUE(laptop.execute(LeaveCommand{}).ok);
    laptop.cluster.runFor(5s);
    run(sim::Kill{3}, 90s);
    for (const events::EventRecord& record : laptop.host.records) {
        EXPECT_EQ(findEvent<swim::NodeSuspected>(record), nullptr);
    }
}

TEST_P(LocalVerdict, ShowsTheLocalNodeAsLeftAfterASwitchToObserveMode) {
    // The last member list of this node still has the local node as alive.
    run(sim::Pause{3}, {});
    ASSERT_TRUE(laptop.execute(SetModeCommand{AccessMode::Observe}).ok);
    ASSERT_TRUE(laptop.awaitState(StateKind::Observing));
    EXPECT_EQ(laptop.host.status().find("laptop")->verdict(), Verdict::Left);
    laptop.cluster.runFor(20s);
    EXPECT_EQ(listVerdicts("laptop"), (Verdicts{Verdict::Alive, Verdict::Left}));
}

TEST_P(LocalVerdict, ReportsNoChangeOfTheLocalNodeWhileARejoinFails) {
    // Only the last member lists of the nodes that stay down still have the local node.
    for (sim::HostId id = 1; id <= laptop.cluster.size(); ++id) {
        run(sim::Kill{id}, {});
    }
    laptop.host.setUdpBlocked(true);
    run(sim::Restart{1}, 100ms);
    run(sim::Restart{2}, 60s);
    ASSERT_TRUE(laptop.execute(SetModeCommand{AccessMode::Join}).ok);
    laptop.cluster.runFor(20s);
    for (const Verdict verdict : listVerdicts("laptop")) {
        EXPECT_TRUE(verdict == Verdict::Alive || verdict == Verdict::Unknown)
            << diagnosis::verdictName(verdict);
    }
    for (const auto& entry : laptop.all<events::JournalEntry>()) {
        const bool isChange = entry.state && entry.node() == "laptop" && !entry.isRoutine;
        EXPECT_FALSE(isChange) << entry.text.english();
    }
}

TEST_P(LocalVerdict, ShowsARefutedSuspicionWithoutAFinding) {
    run(sim::Pause{3}, {});
    ASSERT_TRUE(laptop.await([this] { return listVerdicts(sim::defaultHostName(3)).size() > 1; }));
    run(sim::Resume{3}, 60s);
    EXPECT_EQ(listVerdicts(sim::defaultHostName(3)),
              (Verdicts{Verdict::Alive, Verdict::Suspect, Verdict::Alive}));
    EXPECT_LT(measureLag<swim::NodeRefuted>(), 500ms);
    for (const auto& event : laptop.all<diagnosis::FindingEvent>()) {
        ADD_FAILURE() << event.finding->text.english();
    }
}

TEST_P(LocalVerdict, ShowsNoDeathsWhileTheLocalNodeIsCutOff) {
    std::vector<sim::HostId> all;
    for (sim::HostId id = 1; id <= laptop.cluster.size(); ++id) {
        all.push_back(id);
    }
    laptop.host.separateLocalNode(all);
    laptop.cluster.runFor(40s);
    laptop.host.separateLocalNode({});
    laptop.cluster.runFor(60s);
    // Only the first failed probe looks like a crash.
    EXPECT_LE(std::ranges::count(laptop.all<diagnosis::Change>(),
                                 diagnosis::Change::Kind::Suspected, &diagnosis::Change::kind),
              1);
    for (const base::Duration outage : {6s, 40s}) {
        laptop.host.setCutOff(true);
        laptop.cluster.runFor(outage);
        laptop.host.setCutOff(false);
        laptop.cluster.runFor(60s);
    }
    for (const sim::HostId id : all) {
        EXPECT_EQ(std::ranges::count(listVerdicts(sim::defaultHostName(id)), Verdict::Dead), 0)
            << id;
    }
}

INSTANTIATE_TEST_SUITE_P(NodesAndSeed, LocalVerdict,
                         testing::Combine(testing::Values(3, 7, 40), testing::Range(1, 4)));

}  // namespace
}  // namespace swimscope::session
