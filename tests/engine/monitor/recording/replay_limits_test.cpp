// Tests the replay of recordings that are small but expensive.
#include <gtest/gtest.h>

#include "engine/monitor/diagnosis/analyzer.h"
#include "engine/monitor/recording/replayer.h"
#include "engine/monitor/recording/session_writer.h"
#include "engine/products/products.h"
#include "tests/support/alertmanager_state.h"
#include "tests/support/status_entry.h"
#include "tests/support/view_builder.h"

namespace swimscope::recording::replay_limits_test {
namespace {

using namespace std::chrono_literals;

class CraftedRecording : public testing::Test {
protected:
    CraftedRecording() { writer.add({{}, {}, Keyframe{}}); }

    /// Adds a poll with 50 kB of state, which the recording stores only once.
    void addPoll(int observer) {
        const std::string name = "n" + std::to_string(observer);
        const auto state =
            test::AlertmanagerBuilder().notification(std::string(50'000, 'g'), "r", {}).build();
        const diagnosis::Input input = poller::FetchSucceeded{
            analyzer.decodeState(test::ViewBuilder(name).alive(name).state(state))};
        analyzer.apply({}, input);
        writer.add({{}, {}, input});
        writer.add({{}, {}, events::SessionEvent(events::StatusEvaluated{analyzer.evaluate({})})});
    }
    std::unique_ptr<StoreReader> open() {
        writer.commit();
        return *StoreReader::open(writer.state().location);
    }
    /// Returns the reason why the segment is a gap, or an empty string.
    std::string replay(ReplayLimits limits) {
        const auto store = open();
        return Replayer(*store, limits).seek(base::WallTime{})->damage.english();
    }

    diagnosis::Analyzer analyzer{products::all()};
    SessionWriter writer{RecordingSettings{}};
};

TEST_F(CraftedRecording, RetainedViewsShareOneMemoryBudget) {
    for (int poll = 0; poll < 20; ++poll) {
        addPoll(1);
    }
    EXPECT_EQ(replay({.maxBytes = 400'000}), "") << "replaced views do not count";
    for (int observer = 2; observer < 20; ++observer) {
        addPoll(observer);
    }
    EXPECT_TRUE(replay({.maxBytes = 400'000}).ends_with("too much memory"));
}

TEST_F(CraftedRecording, CpuTimeIsLimited) {
    for (int i = 0; i < 5'000; ++i) {
        writer.add({base::Instant(i * 1min), {}, test::makeStatusEvent()});
    }
    EXPECT_TRUE(replay({.maxCpuTime = 1ms}).ends_with("too much CPU time"));
}

TEST_F(CraftedRecording, ReplayReportsProgressAndCanBeCanceled) {
    for (int i = 0; i < 100; ++i) {
        writer.add({base::Instant(i * 1min), {}, test::makeStatusEvent()});
    }
    const auto store = open();
    LoadProgress& progress = store->progress();
    EXPECT_FALSE(Replayer(*store).play(
        base::WallTime{}, [&](const auto&) { progress.isCanceled = progress.percent >= 50; }));
    EXPECT_GE(progress.percent, 50);
    EXPECT_LT(progress.percent, 60);
}

}  // namespace
}  // namespace swimscope::recording::replay_limits_test
