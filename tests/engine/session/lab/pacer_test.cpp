#include "engine/session/lab/pacer.h"

#include <cmath>

#include <gtest/gtest.h>

namespace swimscope::session {
namespace {

constexpr base::Instant kStart{std::chrono::seconds(100)};

TEST(Pacer, AdvancesAtConfiguredSpeed) {
    Pacer pacer;
    pacer.setAnchor(kStart, base::Instant{});
    EXPECT_EQ(pacer.targetTime(kStart + std::chrono::seconds(3)),
              base::Instant{std::chrono::seconds(3)});
    pacer.setSpeed(10, kStart + std::chrono::seconds(3), base::Instant{std::chrono::seconds(3)});
    EXPECT_EQ(pacer.targetTime(kStart + std::chrono::seconds(4)),
              base::Instant{std::chrono::seconds(13)});
}

TEST(Pacer, NeverReturnsTimeBeforeAnchor) {
    Pacer pacer;
    pacer.setAnchor(kStart, base::Instant{std::chrono::seconds(5)});
    EXPECT_EQ(pacer.targetTime(kStart - std::chrono::seconds(1)),
              base::Instant{std::chrono::seconds(5)});
}

TEST(Pacer, ClampsSpeed) {
    Pacer pacer;
    pacer.setSpeed(0, kStart, {});
    EXPECT_EQ(pacer.speed(), Pacer::kSlowest);
    pacer.setSpeed(1e9, kStart, {});
    EXPECT_EQ(pacer.speed(), Pacer::kFastest);
    pacer.setSpeed(NAN, kStart, {});
    EXPECT_EQ(pacer.speed(), 1);
}

TEST(Pacer, CatchesUpSmallLagAndDropsLargeLag) {
    Pacer pacer;
    pacer.setAnchor(kStart, base::Instant{});
    // The pacer catches up on a lag of 100 ms.
    pacer.limitLag(kStart + std::chrono::seconds(1), base::Instant{std::chrono::milliseconds(900)});
    EXPECT_EQ(pacer.targetTime(kStart + std::chrono::seconds(1)),
              base::Instant{std::chrono::seconds(1)});
    // The pacer does not catch up on a lag of 500 ms.
    pacer.limitLag(kStart + std::chrono::seconds(2),
                   base::Instant{std::chrono::milliseconds(1500)});
    EXPECT_EQ(pacer.targetTime(kStart + std::chrono::seconds(2)),
              base::Instant{std::chrono::milliseconds(1500)});
    EXPECT_EQ(pacer.targetTime(kStart + std::chrono::seconds(3)),
              base::Instant{std::chrono::milliseconds(2500)});
}

}  // namespace
}  // namespace swimscope::session
