#include "engine/common/net/asio_address.h"

#include <gtest/gtest.h>

namespace swimscope::net {
namespace {

base::IpAddress ip(const char* text) {
    return *base::IpAddress::parse(text);
}

TEST(AsioAddress, RoundTripsBothFamilies) {
    for (const char* text : {"127.0.0.1", "10.1.2.3", "::1", "fe80::1"}) {
        EXPECT_EQ(fromAsio(*toAsio(ip(text))), ip(text)) << text;
    }
}

TEST(AsioAddress, UnmapsIpv4InBothDirections) {
    const base::IpAddress mapped = ip("::ffff:10.0.0.1");
    EXPECT_EQ(toAsio(mapped)->to_string(), "10.0.0.1");
    EXPECT_EQ(fromAsio(asio::ip::make_address("::ffff:10.0.0.1")), ip("10.0.0.1"));
}

TEST(AsioAddress, RejectsInvalidLength) {
    const base::Bytes invalid{1, 2, 3};
    EXPECT_FALSE(toAsio(*base::IpAddress::fromBytes(invalid)));
    EXPECT_FALSE(toAsio(base::IpAddress()));
}

TEST(AsioAddress, MapsIpv4ForDualStackSocket) {
    EXPECT_EQ(toSocketFamily(ip("10.0.0.1"), true)->to_string(), "::ffff:10.0.0.1");
    EXPECT_EQ(toSocketFamily(ip("10.0.0.1"), false)->to_string(), "10.0.0.1");
    EXPECT_EQ(toSocketFamily(ip("::1"), true)->to_string(), "::1");
    EXPECT_FALSE(toSocketFamily(ip("::1"), false));
}

}  // namespace
}  // namespace swimscope::net
