// Tests that the views of a simulated session agree about suspicions.
#include <set>

#include <gtest/gtest.h>

#include "tests/support/recorded_cluster.h"

namespace swimscope::recording::suspicions_test {
namespace {

using namespace std::chrono_literals;
using events::AccessMode;

class SessionSuspicions : public testing::TestWithParam<AccessMode> {
protected:
    /// The suspected node and the suspecter.
    using Suspicions = std::vector<std::pair<std::string, std::string>>;

    void start(std::size_t nodes) {
        world.emplace(nodes);
        world->connect({}, [](session::LiveSettings& settings) {
            settings.mode = GetParam();
            settings.acceptedRisks = events::listProgramRisks();
        });
        host().onRecord = nullptr;
        world->run(20s);
    }
    void apply(const sim::Fault& fault) { ASSERT_TRUE(world->cluster.apply(fault)); }
    session::SimulatedHost& host() { return *world->hosts.back(); }

    Suspicions listJournal(bool includesRoutine) {
        Suspicions listed;
        for (const events::EventRecord& record : host().records) {
            const auto* entry = std::get_if<events::JournalEntry>(&record.event);
            if (entry && entry->kind == events::JournalKind::Suspected && entry->count > 0 &&
                (includesRoutine || !entry->isRoutine)) {
                listed.emplace_back(entry->node(), entry->from);
            }
        }
        return listed;
    }
    Suspicions listSummary() {
        const auto summary =
            world->openReader()->readSummary({base::WallTime{}, base::WallTime::max()});
        Suspicions listed;
        for (const SummarySuspicion& suspicion : summary->suspicions) {
            listed.emplace_back(suspicion.node, suspicion.suspectedBy);
        }
        return listed;
    }

    std::optional<test::RecordedCluster> world;
};

INSTANTIATE_TEST_SUITE_P(, SessionSuspicions,
                         testing::Values(AccessMode::Observe, AccessMode::Join),
                         [](const auto& instance) {
                             return instance.param == AccessMode::Join ? "Join" : "Observe";
                         });

TEST_P(SessionSuspicions, SummaryHasTheRefutedSuspicionsOfTheJournal) {
    start(5);
    for (sim::HostId peer = 1; peer < 5; ++peer) {
        apply(sim::Block{{5, peer}, sim::Transport::Stream});
    }
    apply(sim::SetLoss{{5}, 0.5});
    world->run(200s);
    const Suspicions journal = listJournal(/*includesRoutine=*/true);
    EXPECT_GE(journal.size(), 4U);
    EXPECT_EQ(listSummary(), journal);
}

TEST_P(SessionSuspicions, SummaryHasEachSuspicionOfAMassFailure) {
    start(20);
    for (sim::HostId id = 13; id <= 20; ++id) {
        apply(sim::Kill{id});
    }
    world->run(60s);
    const Suspicions journal = listJournal(/*includesRoutine=*/true);
    EXPECT_GT(journal.size(), listJournal(/*includesRoutine=*/false).size());
    EXPECT_EQ(listSummary(), journal);
}

TEST_P(SessionSuspicions, FailureInAPartitionOmitsTheSuspectersAcrossTheCut) {
    // The other group still lists the node as dead, or has reaped it.
    for (const base::Duration delay : {10s, 70s}) {
        SCOPED_TRACE(delay / 1s);
        start(6);
        host().separateLocalNode({5, 6});
        for (sim::HostId near = 1; near <= 4; ++near) {
            apply(sim::Cut{near, 5});
            apply(sim::Cut{near, 6});
        }
        const std::string node = sim::defaultHostName(3);
        const auto countDeadReports = [&] {
            const diagnosis::ViewMatrix& matrix = host().status().matrix;
            return matrix.tally(*matrix.findMember(node)).dead;
        };
        for (int i = 0; i < 100 && countDeadReports() < 2; ++i) {
            world->run(1s);
        }
        ASSERT_EQ(countDeadReports(), 2U);
        world->run(delay);
        host().records.clear();
        apply(sim::Kill{3});
        world->run(30s);

        std::set<std::string> suspecters;
        std::vector<diagnosis::SuspicionRecord> gossiped;
        for (const events::EventRecord& record : host().records) {
            const auto* suspected = std::get_if<diagnosis::SuspectedNode>(&record.event);
            if (suspected && suspected->node == node) {
                gossiped = suspected->suspicions;
            }
            const auto* updated = std::get_if<events::StatusEvaluated>(&record.event);
            const auto* member = updated ? updated->status->find(node) : nullptr;
            if (member && member->verdict() != diagnosis::Verdict::Alive) {
                suspecters.insert(member->suspectedBy().begin(), member->suspectedBy().end());
            }
        }
        for (const diagnosis::SuspicionRecord& suspicion : gossiped) {
            suspecters.insert(suspicion.suspecter);
        }
        EXPECT_FALSE(suspecters.empty());
        EXPECT_FALSE(suspecters.contains(sim::defaultHostName(5)));
        EXPECT_FALSE(suspecters.contains(sim::defaultHostName(6)));
    }
}

}  // namespace
}  // namespace swimscope::recording::suspicions_test
