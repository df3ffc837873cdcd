#include "engine/monitor/poller/options.h"

#include <gtest/gtest.h>

namespace swimscope::poller {
namespace {

TEST(PollerOptions, SelfAddressMatchesMemberIpFamily) {
    const base::Endpoint four{base::IpAddress::v4(10, 0, 0, 1), 9000};
    const base::Endpoint six{*base::IpAddress::parse("fd00::1"), 9000};
    PollerOptions options;
    options.self = four;
    EXPECT_EQ(options.localAddressFor(six), four) << "falls back to the only address";
    options.otherSelf = six;
    EXPECT_EQ(options.localAddressFor(six), six);
    EXPECT_EQ(options.localAddressFor(four), four);
}

}  // namespace
}  // namespace swimscope::poller
