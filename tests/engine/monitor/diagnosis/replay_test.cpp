// Records the inputs of a simulated incident and replays them into a second analyzer.
#include <algorithm>

#include <gtest/gtest.h>

#include "engine/monitor/diagnosis/analyzer.h"
#include "engine/products/products.h"
#include "tests/support/analyzed_cluster.h"
#include "tests/support/same_status.h"

namespace swimscope::diagnosis {
namespace {

using namespace std::chrono_literals;

/// One call to the analyzer: an input, or an evaluation and its results.
struct RecordedCall {
    base::Instant at;
    std::optional<Input> input;
    ClusterStatusRef status = nullptr;
    std::vector<Change> changes = {};
};

/// Records a node failure that the user acknowledges, a partition and a resume from suspend.
std::vector<RecordedCall> recordIncident(std::uint64_t seed) {
    test::AnalyzedCluster analysis(test::convergedCluster(7, seed));
    sim::Cluster& cluster = analysis.polled.cluster;
    Analyzer live{products::all()};
    std::vector<RecordedCall> calls;
    const auto apply = [&](const Input& input) {
        live.apply(cluster.now(), input);
        calls.push_back({cluster.now(), test::copyDeeply(input)});
    };
    const auto run = [&](base::Duration duration) {
        for (const base::Instant end = cluster.now() + duration; cluster.now() < end;) {
            cluster.runFor(250ms);
            const ClusterStatusRef status = live.evaluate(cluster.now());
            calls.push_back({cluster.now(), std::nullopt, status, live.takeChanges()});
        }
    };
    analysis.polled.onEvent = [&](const poller::PollerEvent& event) {
        if (const auto input = toInput(event)) {
            apply(*input);
        }
    };
    apply(WallClockSynced{base::WallTime(1h)});
    apply(HistoryRestored{{{"retired", {}, Verdict::Dead, {}}}});
    run(10s);
    EXPECT_TRUE(cluster.apply(sim::Kill{7}));
    run(20s);
    apply(Acknowledged{"n-0007"});
    for (sim::HostId left = 1; left <= 3; ++left) {
        for (sim::HostId right = 4; right <= 6; ++right) {
            EXPECT_TRUE(cluster.apply(sim::Cut{left, right}));
        }
    }
    run(40s);
    apply(SystemResumed{});
    run(5s);
    return calls;
}

TEST(AnalyzerReplay, RecordedInputsReproduceEveryStatus) {
    for (const std::uint64_t seed : {1, 2, 3}) {
        SCOPED_TRACE("seed " + std::to_string(seed));
        const std::vector<RecordedCall> calls = recordIncident(seed);
        EXPECT_TRUE(std::any_of(calls.begin(), calls.end(), [](const RecordedCall& call) {
            return call.status && !call.status->partitions.empty() &&
                   call.status->find("n-0007")->isAcknowledged();
        }));
        Analyzer replay{products::all()};
        for (const RecordedCall& call : calls) {
            if (call.input) {
                replay.apply(call.at, *call.input);
                continue;
            }
            test::expectSameStatus(*replay.evaluate(call.at), *call.status);
            EXPECT_EQ(replay.takeChanges(), call.changes);
            ASSERT_FALSE(HasFailure())
                << "at " << base::toSeconds(call.at - base::Instant{}) << " s";
        }
    }
}

TEST(AnalyzerReplay, UserMessagesAndCommandResultsAreNotInputs) {
    EXPECT_FALSE(toInput(swim::MessageReceived{}));
    EXPECT_FALSE(toInput(poller::PollerResult{}));
    EXPECT_TRUE(toInput(swim::ProbeFailed{}));
}

}  // namespace
}  // namespace swimscope::diagnosis
