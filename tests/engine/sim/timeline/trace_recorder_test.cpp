#include "engine/sim/timeline/trace_recorder.h"

#include <set>
#include <tuple>

#include <gtest/gtest.h>

#include "tests/support/lab_scripts.h"

namespace swimscope::sim {
namespace {

constexpr std::string_view kTenNodes = "nodes 10\nseed 7\ntiming local\nstart converged\n";

std::shared_ptr<const MessageTrace> recordToCompletion(TraceRecorder& recorder,
                                                       const Timeline& timeline) {
    recorder.syncWithTimeline(timeline);
    while (!recorder.advance(100)) {
        EXPECT_TRUE(recorder.snapshot()->progress);
    }
    return recorder.snapshot();
}

/// Records the messages and deaths of an uninterrupted reference run.
class ReferenceListener final : public RunListener {
public:
    using Key = std::tuple<std::uint64_t, HostId, HostId, base::Instant>;
    explicit ReferenceListener(const Cluster& cluster) : m_cluster(cluster) {}
    void onMessageSent(const MessageView& view) override {
        if (view.serial != 0) {
            all.insert({view.serial, view.from, view.to, view.sent});
        }
    }
    void onMessageArrived(const MessageView& view) override {
        arrivals[view.serial] = m_cluster.now();
    }
    void onEvent(const events::EventRecord& report) override {
        const auto* event = std::get_if<swim::Event>(&report.event);
        const auto* died = event ? std::get_if<swim::NodeDied>(event) : nullptr;
        if (died && died->member.name() == m_cluster.host(3).name()) {
            deaths.insert({report.observer, m_cluster.now()});
        }
    }
    std::set<Key> all;
    std::map<std::uint64_t, base::Instant> arrivals;
    std::set<std::pair<HostId, base::Instant>> deaths;

private:
    const Cluster& m_cluster;
};

TEST(MessageTrace, MatchesReferenceRun) {
    Timeline timeline(parseLabScript(kTenNodes));
    timeline.advance({atSecond(2)}, kNoLimit);
    ASSERT_TRUE(timeline.applyAction(Fault{Kill{3}}));
    timeline.advance({atSecond(20)}, kNoLimit);
    const std::uint64_t hash = timeline.run().cluster().traceHash();

    TraceRecorder recorder(timeline, {atSecond(1), atSecond(15), 3});
    const auto trace = recordToCompletion(recorder, timeline);
    EXPECT_EQ(timeline.run().cluster().traceHash(), hash);
    EXPECT_EQ(trace->until, atSecond(15));
    EXPECT_EQ(trace->omittedMessages, 0u);

    Execution run(parseLabScript(kTenNodes), timeline.branch().actions);
    ReferenceListener reference(run.cluster());
    run.addListener(&reference);
    run.advance({atSecond(15)}, kNoLimit);
    run.removeListener(&reference);
    std::set<ReferenceListener::Key> all;
    for (const TraceMessage& one : trace->messages) {
        if (one.serial == 0) {
            continue;
        }
        all.insert({one.serial, one.from, one.to, one.sent});
        if (const auto arrival = reference.arrivals.find(one.serial);
            arrival != reference.arrivals.end()) {
            EXPECT_FALSE(one.lost);
            EXPECT_EQ(one.arrival, arrival->second);
        }
    }
    std::erase_if(reference.all, [&](const ReferenceListener::Key& key) {
        const auto arrival = reference.arrivals.find(std::get<0>(key));
        return std::get<3>(key) < atSecond(1) &&
               (arrival == reference.arrivals.end() || arrival->second < atSecond(1));
    });
    for (const ReferenceListener::Key& key : reference.all) {
        EXPECT_TRUE(all.contains(key)) << std::get<0>(key);
    }
    std::set<std::pair<HostId, base::Instant>> deaths;
    for (const TraceStateChange& change : trace->stateChanges) {
        if (change.state == swim::State::Dead) {
            deaths.insert({change.observer, change.at});
        }
    }
    EXPECT_EQ(deaths.size(), 9u);
    EXPECT_EQ(deaths, reference.deaths);
}

TEST(MessageTrace, AdvancesWithRunAndWindow) {
    Timeline timeline(parseLabScript(kTenNodes));
    timeline.advance({atSecond(5)}, kNoLimit);
    TraceRecorder recorder(timeline, {atSecond(4), atSecond(7), 3});
    const auto first = recordToCompletion(recorder, timeline);
    EXPECT_EQ(first->until, atSecond(5));
    EXPECT_EQ(recordToCompletion(recorder, timeline), first);
    timeline.advance({atSecond(8)}, kNoLimit);
    const auto later = recordToCompletion(recorder, timeline);
    EXPECT_EQ(later->until, atSecond(7));
    EXPECT_GT(later->revision, first->revision);
    recorder.setWindow(timeline, {atSecond(5), atSecond(8), 3});
    EXPECT_TRUE(recorder.advance(kNoLimit));
    const auto moved = recorder.snapshot();

    TraceRecorder fresh(timeline, {atSecond(5), atSecond(8), 3});
    const auto rebuilt = recordToCompletion(fresh, timeline);
    EXPECT_EQ(moved->messages, rebuilt->messages);
    EXPECT_EQ(moved->statusChanges, rebuilt->statusChanges);
    EXPECT_EQ(moved->stateChanges.size(), rebuilt->stateChanges.size());
}

TEST(MessageTrace, FollowsCurrentBranch) {
    Timeline timeline(parseLabScript(kTenNodes));
    timeline.advance({atSecond(10)}, kNoLimit);
    TraceRecorder recorder(timeline, {atSecond(1), atSecond(9), 3});
    const auto quiet = recordToCompletion(recorder, timeline);
    ASSERT_TRUE(timeline.seek(timeline.branch().id, {atSecond(3)}));
    while (!timeline.advanceSeek(1000)) {
    }
    ASSERT_TRUE(timeline.applyAction(Fault{Kill{3}}));
    timeline.advance({atSecond(10)}, kNoLimit);
    const auto withKill = recordToCompletion(recorder, timeline);
    EXPECT_GT(withKill->stateChanges.size(), quiet->stateChanges.size());
    EXPECT_EQ(withKill->until, atSecond(9));
}

TEST(MessageTrace, CoversStartOfRun) {
    Timeline timeline(parseLabScript("nodes 6\nseed 7\ntiming local\n"));
    timeline.advance({atSecond(3)}, kNoLimit);
    TraceRecorder recorder(timeline, {base::Instant{}, atSecond(3), 5});
    const auto trace = recordToCompletion(recorder, timeline);
    EXPECT_FALSE(trace->messages.empty());
    EXPECT_TRUE(std::any_of(trace->messages.begin(), trace->messages.end(), [](const auto& one) {
        return one.kind == MessageKind::Stream && one.arrival && *one.arrival > one.sent;
    }));
}

}  // namespace
}  // namespace swimscope::sim
