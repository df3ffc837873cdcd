#include "engine/common/io/task.h"

#include <memory>
#include <set>
#include <string>

#include <gtest/gtest.h>

#include "engine/common/io/scheduler.h"

namespace swimscope::io {
namespace {

using namespace std::chrono_literals;

class TaskTest : public testing::Test {
protected:
    static base::Instant at(base::Duration time) { return base::Instant(time); }

    Task<> logAt(base::Duration time, char mark) {
        co_await scheduler.sleepUntil(at(time));
        log += mark;
    }
    Task<> logOn(Signal& signal, char mark) {
        co_await signal.wait(at(1h));
        log += mark;
    }
    Task<std::unique_ptr<char>> produceAt(base::Duration time, char mark) {
        const std::shared_ptr<int> held = resource;
        co_await scheduler.sleepUntil(at(time));
        co_return std::make_unique<char>(mark);
    }
    Task<> consumeAt(base::Duration time, char mark) {
        const std::unique_ptr<char> value = co_await produceAt(time, mark);
        log += *value;
    }
    Task<> cancelAt(base::Duration time, TaskGroup& victims) {
        co_await scheduler.sleepUntil(at(time));
        victims.cancel();
    }
    Task<> requestTwice(DeferredCall& call) {
        co_await scheduler.sleepUntil(at(1s));
        call.request();
        call.request();
        log += 'a';
        co_await logAt(2s, 'x');
    }

    [[gnu::noinline]] void recordStackDepth() { stackDepths.insert(__builtin_frame_address(0)); }
    Task<> awaitFinishedTasks(int count) {
        for (int i = 0; i < count; ++i) {
            co_await logAt(0s, 'a');
            recordStackDepth();
        }
    }
    Task<> relay(Signal& from, Signal& to, int count) {
        for (int i = 0; i < count; ++i) {
            co_await logOn(from, 'a');
            recordStackDepth();
            to.notify();
        }
    }

    Scheduler scheduler;
    Signal first{scheduler};
    Signal second{scheduler};
    std::string log;
    std::shared_ptr<int> resource = std::make_shared<int>();
    std::set<const void*> stackDepths;
    TaskGroup tasks;
};

TEST_F(TaskTest, ReturnsAValueWithOrWithoutSuspending) {
    tasks.add(consumeAt(1s, 'b'));
    tasks.add(consumeAt(0s, 'a'));
    EXPECT_EQ(log, "a");
    EXPECT_EQ(tasks.size(), 1u);
    EXPECT_EQ(scheduler.deadline(), at(1s));
    scheduler.expire(at(1s));
    EXPECT_EQ(log, "ab");
    EXPECT_TRUE(tasks.empty());
    EXPECT_EQ(resource.use_count(), 1);
}

TEST_F(TaskTest, CancellationDestroysNestedTasksAndTheirTimers) {
    Task<> task = consumeAt(1s, 'x');
    EXPECT_EQ(resource.use_count(), 2);
    task = {};
    EXPECT_EQ(resource.use_count(), 1);
    EXPECT_FALSE(scheduler.deadline());
}

TEST_F(TaskTest, CancelsTasksThatAreAboutToResume) {
    const Task<> canceler = cancelAt(1s, tasks);
    tasks.add(consumeAt(1s, 'x'));
    tasks.add(logOn(first, 'y'));
    const Task<> survivor = logAt(1s, 'a');
    first.notify();
    scheduler.expire(at(1s));
    EXPECT_EQ(log, "a");
    EXPECT_FALSE(first.hasWaiter());
}

TEST_F(TaskTest, ResumesByDeadlineAndThenInOrderOfArrival) {
    tasks.add(logOn(first, 'e'));
    tasks.add(logOn(second, 'd'));
    tasks.add(logAt(2s, 'b'));
    tasks.add(logAt(2s, 'c'));
    tasks.add(logAt(1s, 'a'));
    tasks.add(logAt(3s, 'x'));
    second.notify();
    first.notify();
    second.notify();
    scheduler.expire(at(2s));
    EXPECT_EQ(log, "abcde");
}

TEST_F(TaskTest, AnInputFiresNoTimeouts) {
    tasks.add(logAt(1s, 'x'));
    tasks.add(logOn(first, 'a'));
    scheduler.setTime(at(2s));
    first.notify();
    scheduler.runNotified();
    EXPECT_EQ(log, "a");
}

TEST_F(TaskTest, AnEarlyNotificationEndsOneWait) {
    first.notify();
    tasks.add(logOn(first, 'a'));
    tasks.add(logOn(first, 'x'));
    scheduler.runNotified();
    EXPECT_EQ(log, "a");
}

TEST_F(TaskTest, ADeferredCallMayCancelItsRequester) {
    DeferredCall call(scheduler, [this](base::Instant) {
        log += 'b';
        tasks.cancel();
    });
    tasks.add(requestTwice(call));
    scheduler.expire(at(1s));
    scheduler.expire(at(2s));
    EXPECT_EQ(log, "ab");
}

TEST_F(TaskTest, LoopsDoNotGrowTheStack) {
    tasks.add(awaitFinishedTasks(1000));
    tasks.add(relay(first, second, 1000));
    tasks.add(relay(second, first, 1000));
    first.notify();
    scheduler.runNotified();
    EXPECT_EQ(log.size(), 3000u);
    EXPECT_LT(stackDepths.size(), 10u);
}

}  // namespace
}  // namespace swimscope::io
