#include "engine/monitor/session/demo/relay_policy.h"

#include <gtest/gtest.h>

namespace swimscope::session {
namespace {

TEST(RelayPolicy, RelaysEqualBytesAgainOnlyIfAGuestRepeatsThem) {
    RelayPolicy relays;
    base::Instant now;
    EXPECT_TRUE(relays.addCopy(now, "a", {1}, /*isFromGuest=*/true));
    EXPECT_TRUE(relays.addCopy(now, "b", {1}, /*isFromGuest=*/false));
    now += RelayPolicy::kPause / 2;
    EXPECT_FALSE(relays.addCopy(now, "a", {1}, /*isFromGuest=*/true));
    now += RelayPolicy::kPause;
    EXPECT_FALSE(relays.addCopy(now, "a", {1}, /*isFromGuest=*/false));
    EXPECT_TRUE(relays.addCopy(now, "a", {1}, /*isFromGuest=*/true));
    EXPECT_TRUE(relays.addCopy(now, "b", {1}, /*isFromGuest=*/false));
}

}  // namespace
}  // namespace swimscope::session
