#include "engine/net/local_address.h"

#include <gtest/gtest.h>

namespace swimscope::net {
namespace {

TEST(LocalAddress, ReturnsSourceAddressOfRoute) {
    const base::IpAddress here = base::IpAddress::v4(127, 0, 0, 1);
    EXPECT_EQ(sourceAddressFor(here), here);
    EXPECT_EQ(sourceAddressFor(base::IpAddress::parse("::1").value()),
              base::IpAddress::parse("::1").value());
    EXPECT_FALSE(sourceAddressFor({}));
}

}  // namespace
}  // namespace swimscope::net
