#include "engine/common/net/local_address.h"

#include <gtest/gtest.h>

namespace swimscope::net {
namespace {

TEST(LocalAddress, ReturnsSourceAddressOfRoute) {
    const base::IpAddress here = base::IpAddress::v4(127, 0, 0, 1);
    EXPECT_EQ(findSourceAddress(here), here);
    EXPECT_EQ(findSourceAddress(base::IpAddress::parse("::1").value()),
              base::IpAddress::parse("::1").value());
    EXPECT_FALSE(findSourceAddress({}));
}

}  // namespace
}  // namespace swimscope::net
