#include "engine/sim/tracking/trace_collector.h"

#include <algorithm>

#include <gtest/gtest.h>

#include "engine/sim/timeline/execution.h"
#include "tests/support/lab_scripts.h"

namespace swimscope::sim {
namespace {

/// A run that is traced from the start and whose first host is killed at 2 s.
struct TracedKill {
    TracedKill() : run(parseLabScript(), {}), collector(run.cluster(), 1) {
        run.addListener(&collector);
        runUntil(atSecond(2));
        EXPECT_TRUE(run.applyAction(Fault{Kill{1}}));
        runUntil(atSecond(12));
    }
    ~TracedKill() { run.removeListener(&collector); }
    void runUntil(base::Instant until) {
        while (!run.advance({until}, 1)) {
            collector.update();
        }
    }
    MessageTrace traceWindow(double from, double to) {
        MessageTrace trace;
        trace.window = {atSecond(from), atSecond(to), 1};
        trace.until = atSecond(to);
        collector.fillTrace(trace);
        return trace;
    }

    Execution run;
    TraceCollector collector;
};

TEST(TraceCollector, EveryHostHasStateAtWindowStart) {
    TracedKill death;
    const MessageTrace trace = death.traceWindow(1, 1.5);
    ASSERT_EQ(trace.stateChanges.size(), 8u);
    for (const TraceStateChange& change : trace.stateChanges) {
        EXPECT_EQ(change.at, atSecond(1));
        EXPECT_EQ(change.state, swim::State::Alive);
    }
    ASSERT_EQ(trace.statusChanges.size(), 8u);
    EXPECT_EQ(trace.statusChanges.front().status, HostStatus::Running);
}

TEST(TraceCollector, RecordsDeath) {
    TracedKill death;
    const MessageTrace trace = death.traceWindow(1.5, 12);
    const auto killed = std::find_if(trace.statusChanges.begin(), trace.statusChanges.end(),
                                     [](const TraceStatusChange& one) {
                                         return one.host == 1 && one.status == HostStatus::Killed;
                                     });
    ASSERT_NE(killed, trace.statusChanges.end());
    EXPECT_EQ(killed->at, atSecond(2));
    const auto count = [&trace](swim::State state) {
        return std::count_if(trace.stateChanges.begin(), trace.stateChanges.end(),
                             [state](const TraceStateChange& one) {
                                 return one.state == state && one.observer > 1;
                             });
    };
    EXPECT_GE(count(swim::State::Suspect), 1);
    EXPECT_EQ(count(swim::State::Dead), 7);
    EXPECT_TRUE(std::any_of(trace.messages.begin(), trace.messages.end(), [](const auto& one) {
        return one.kind == MessageKind::Ping && one.to == 1 && one.lost && one.aboutSubject;
    }));
    EXPECT_TRUE(std::any_of(trace.messages.begin(), trace.messages.end(), [](const auto& one) {
        return one.update && one.update->state == swim::State::Suspect && !one.lost && one.arrival;
    }));
    EXPECT_TRUE(std::any_of(trace.messages.begin(), trace.messages.end(), [](const auto& one) {
        return one.kind == MessageKind::Nack && one.aboutSubject;
    }));
}

TEST(TraceCollector, IncludesOnlyMessagesOverlappingWindow) {
    TracedKill death;
    const MessageTrace trace = death.traceWindow(3, 4);
    ASSERT_FALSE(trace.messages.empty());
    for (const TraceMessage& message : trace.messages) {
        EXPECT_LE(message.sent, atSecond(4));
        EXPECT_GE(message.arrival.value_or(message.sent), atSecond(3));
    }
}

TEST(TraceCollector, DiscardKeepsLatestStates) {
    TracedKill death;
    const MessageTrace before = death.traceWindow(8, 12);
    death.collector.discardBefore(atSecond(7));
    const MessageTrace after = death.traceWindow(8, 12);
    EXPECT_EQ(death.collector.startedAt(), atSecond(7));
    EXPECT_EQ(before.messages, after.messages);
    EXPECT_EQ(before.stateChanges, after.stateChanges);
    EXPECT_TRUE(death.traceWindow(3, 4).messages.empty());
}

}  // namespace
}  // namespace swimscope::sim
