#include "engine/common/base/allow_list.h"

#include <gtest/gtest.h>

namespace swimscope::base {
namespace {

AllowList makeList(std::vector<std::string> blocks) {
    auto list = AllowList::parse(blocks);
    EXPECT_TRUE(list);
    return list ? *list : AllowList{};
}

IpAddress allowAddress(std::string_view text) {
    return IpAddress::parse(text).value_or(IpAddress{});
}

TEST(AllowList, EmptyListAllowsAll) {
    EXPECT_FALSE(AllowList{}.isRestricted());
    EXPECT_TRUE(AllowList{}.allows(allowAddress("8.8.8.8")));
    EXPECT_TRUE(AllowList{}.allows(IpAddress{}));
}

TEST(AllowList, MatchesByPrefix) {
    const AllowList list = makeList({"10.0.0.0/8", "192.168.7.200/25", "fd00::/12"});
    EXPECT_TRUE(list.isRestricted());
    for (const char* inside : {"10.255.0.1", "192.168.7.129", "fd0f::1"}) {
        EXPECT_TRUE(list.allows(allowAddress(inside))) << inside;
    }
    for (const char* outside : {"11.0.0.1", "192.168.7.127", "fd10::1", "::1"}) {
        EXPECT_FALSE(list.allows(allowAddress(outside))) << outside;
    }
}

TEST(AllowList, ComparesExactlyTheBitsOfEachPrefixLength) {
    for (const std::string text : {"203.90.113.165", "fd5a:c3a5:f0f:1234:89ab:cdef:7e81:55aa"}) {
        const Bytes network = toBytes(allowAddress(text).bytes());
        const std::size_t bitCount = network.size() * 8;
        for (std::size_t prefix = 0; prefix <= bitCount; ++prefix) {
            const std::string block = text + "/" + std::to_string(prefix);
            const AllowList list = makeList({block});
            for (std::size_t bit = 0; bit < bitCount; ++bit) {
                Bytes changed = network;
                changed[bit / 8] ^= static_cast<std::uint8_t>(0x80U >> (bit % 8));
                const IpAddress ip = *IpAddress::fromBytes(changed);
                ASSERT_EQ(list.allows(ip), bit >= prefix) << ip.toString() << " in " << block;
            }
        }
    }
}

TEST(AllowList, HandlesShortestAndLongestPrefix) {
    EXPECT_TRUE(makeList({"0.0.0.0/0"}).allows(allowAddress("203.0.113.9")));
    EXPECT_FALSE(makeList({"0.0.0.0/0"}).allows(allowAddress("::1")));
    EXPECT_TRUE(makeList({"203.0.113.9/32"}).allows(allowAddress("203.0.113.9")));
    EXPECT_FALSE(makeList({"203.0.113.9/32"}).allows(allowAddress("203.0.113.8")));
    EXPECT_TRUE(makeList({"::1/128"}).allows(allowAddress("::1")));
}

TEST(AllowList, UnmapsIpv4AndRejectsInvalidLength) {
    const AllowList list = makeList({"10.0.0.0/8"});
    EXPECT_TRUE(list.allows(allowAddress("::ffff:10.1.2.3")));
    EXPECT_FALSE(list.allows(*IpAddress::fromBytes(Bytes{10, 1, 2})));
}

TEST(AllowList, ErrorQuotesInvalidBlock) {
    for (const std::string text : {"10.0.0.1", "10.0.0.0/33", "::/129", "x/8", "10.0.0.0/",
                                   "10.0.0.0/8x", "10.0.0.0/-1", ""}) {
        const auto list = AllowList::parse(std::vector<std::string>{text});
        ASSERT_FALSE(list) << text;
        EXPECT_NE(list.error().text.find("\"" + text + "\""), std::string::npos);
    }
}

}  // namespace
}  // namespace swimscope::base
