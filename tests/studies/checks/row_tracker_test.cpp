#include "tests/studies/checks/row_tracker.h"

#include <gtest/gtest.h>

namespace swimscope::sim {
namespace {

TEST(RowTracker, StoresOneRowPerPair) {
    RowTracker tracker;
    EXPECT_FALSE(tracker.find(1, 1, 2).row);
    EXPECT_FALSE(tracker.find(1, 1, 2).hasHistory);
    const TrackedRow row{swim::State::Alive, 7, 99};
    EXPECT_FALSE(tracker.exchange(1, 1, 2, row).hasHistory);
    EXPECT_EQ(tracker.find(1, 1, 2).row, row);
    EXPECT_FALSE(tracker.find(2, 1, 1).row);
    EXPECT_FALSE(tracker.find(1, 1, 1).hasHistory);
    EXPECT_EQ(tracker.exchange(1, 1, 2, std::nullopt).row, row);
    EXPECT_FALSE(tracker.find(1, 1, 2).row);
    EXPECT_TRUE(tracker.find(1, 1, 2).hasHistory);
}

TEST(RowTracker, NewGenerationStartsEmpty) {
    RowTracker tracker;
    tracker.exchange(1, 1, 2, TrackedRow{});
    EXPECT_FALSE(tracker.find(1, 2, 2).hasHistory);
    tracker.exchange(1, 2, 3, TrackedRow{});
    EXPECT_FALSE(tracker.find(1, 2, 2).hasHistory);
}

TEST(RowTracker, GrowsOnDemand) {
    RowTracker tracker;
    for (HostId observer = 1; observer <= 200; observer += 3) {
        for (HostId subject = 1; subject <= 200; ++subject) {
            tracker.exchange(observer, 1, subject,
                             TrackedRow{swim::State::Suspect, observer, subject});
        }
    }
    for (HostId observer = 1; observer <= 200; observer += 3) {
        EXPECT_EQ(tracker.find(observer, 1, 150).row->incarnation, observer);
    }
}

}  // namespace
}  // namespace swimscope::sim
