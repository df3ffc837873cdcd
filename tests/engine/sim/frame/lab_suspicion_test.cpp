#include "engine/sim/frame/lab_suspicion.h"

#include <string>

#include <gtest/gtest.h>

#include "engine/swim/membership/suspicion.h"

namespace swimscope::sim {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

LabSuspicion toLabSuspicion(const swim::Suspicion& suspicion) {
    return {suspicion.start(),         suspicion.deadline(),
            suspicion.confirmations(), suspicion.expectedConfirmationCount(),
            suspicion.minTimeout(),    suspicion.maxTimeout()};
}

TEST(LabSuspicion, PredictsDeadlineAfterConfirmation) {
    const base::Instant start(seconds(12));
    swim::Suspicion suspicion("a", start, /*expected=*/3, seconds(4), seconds(24));
    EXPECT_EQ(computeSuspicionDeadline(toLabSuspicion(suspicion), 0, start), suspicion.deadline());
    for (std::uint32_t confirmations = 1; confirmations <= 3; ++confirmations) {
        const base::Instant now = start + milliseconds(700) * confirmations;
        const base::Instant predicted =
            computeSuspicionDeadline(toLabSuspicion(suspicion), confirmations, now);
        ASSERT_TRUE(suspicion.confirm("suspecter " + std::to_string(confirmations), now));
        EXPECT_EQ(predicted, suspicion.deadline());
    }
}

TEST(LabSuspicion, PredictsDeadlineAfterSeveralConfirmations) {
    const base::Instant start(seconds(1));
    const base::Instant now = start + seconds(2);
    swim::Suspicion suspicion("a", start, /*expected=*/2, seconds(4), seconds(24));
    const base::Instant predicted = computeSuspicionDeadline(toLabSuspicion(suspicion), 2, now);
    suspicion.confirm("b", now);
    suspicion.confirm("c", now);
    EXPECT_EQ(predicted, suspicion.deadline());
}

TEST(LabSuspicion, DeadlineIsNeverInThePast) {
    const base::Instant start(seconds(1));
    const swim::Suspicion suspicion("a", start, /*expected=*/2, seconds(4), seconds(24));
    const base::Instant late = start + seconds(20);
    EXPECT_EQ(computeSuspicionDeadline(toLabSuspicion(suspicion), 2, late), late);
}

TEST(LabSuspicion, IgnoresExcessConfirmations) {
    const base::Instant start(seconds(1));
    const swim::Suspicion suspicion("a", start, /*expected=*/2, seconds(4), seconds(24));
    EXPECT_EQ(computeSuspicionDeadline(toLabSuspicion(suspicion), 9, start),
              computeSuspicionDeadline(toLabSuspicion(suspicion), 2, start));
}

}  // namespace
}  // namespace swimscope::sim
