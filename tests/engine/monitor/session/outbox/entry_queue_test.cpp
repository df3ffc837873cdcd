#include "engine/monitor/session/outbox/entry_queue.h"

#include <gtest/gtest.h>

#include "engine/monitor/session/remote/entry_feed.h"
#include "tests/support/status_entry.h"
#include "tests/support/view_builder.h"

namespace swimscope::session::entry_queue_test {
namespace {

constexpr std::size_t kPollsOverBudget = 17;

recording::Entry makeLargePoll() {
    const auto view = test::ViewBuilder("a").state(base::Bytes(kMaxQueuedEntryBytes / 16));
    return {{}, {}, diagnosis::Input(view.buildEvent())};
}

TEST(EntryQueue, DiscardsAllEntriesAfterTheByteBudgetIsExceeded) {
    const recording::Entry poll = makeLargePoll();
    EntryQueue queue;
    for (std::size_t i = 0; i < kPollsOverBudget; ++i) {
        queue.push(poll);
    }
    EXPECT_FALSE(queue.push({{}, {}, test::makeStatusEvent()}));
    EXPECT_TRUE(queue.hasOverflowed());
    EXPECT_EQ(queue.take().size(), 15u);
    EXPECT_TRUE(queue.push(poll));
}

TEST(EntryQueue, SlowSubscriberIsDisconnectedAtTheByteBudget) {
    const recording::Entry poll = makeLargePoll();
    remote::EntryFeed feed;
    const auto slow = feed.subscribe();
    const auto fast = feed.subscribe();
    for (std::size_t i = 0; i < kPollsOverBudget; ++i) {
        feed.add(poll);
        EXPECT_TRUE(feed.take(*fast));
    }
    EXPECT_FALSE(feed.take(*slow));
}

}  // namespace
}  // namespace swimscope::session::entry_queue_test
