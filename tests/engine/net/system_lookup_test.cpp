#include "engine/net/system_lookup.h"

#include <gtest/gtest.h>

namespace swimscope::net {
namespace {

TEST(SystemLookup, ResolvesLocalhost) {
    const LookupResult answer = systemLookup("localhost");
    ASSERT_FALSE(answer.ips.empty()) << answer.reason;
    for (const base::IpAddress& ip : answer.ips) {
        EXPECT_TRUE(ip.isLoopback()) << ip.toString();
    }
}

TEST(SystemLookup, ReportsFailureReason) {
    const LookupResult answer = systemLookup("no such host");
    EXPECT_TRUE(answer.ips.empty());
    EXPECT_NE(answer.reason, "");
}

}  // namespace
}  // namespace swimscope::net
