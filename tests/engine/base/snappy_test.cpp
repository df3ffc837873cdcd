#include "engine/base/snappy.h"

#include <string>

#include <gtest/gtest.h>

namespace swimscope::base {
namespace {

std::string inflated(const char* hex, std::size_t limit = 1000) {
    Bytes block;
    EXPECT_TRUE(fromHex(hex, block));
    const auto bytes = snappyDecompress(block, limit);
    return bytes ? std::string(asText(*bytes)) : "damaged";
}

TEST(Snappy, DecompressesLiteralsAndCopies) {
    EXPECT_EQ(inflated("00"), "");
    EXPECT_EQ(inflated("03 08 616263"), "abc");
    // Copy four bytes from offset three, in each of the three encodings. The copy overlaps its own
    // output.
    EXPECT_EQ(inflated("07 08 616263 01 03"), "abcabca");
    EXPECT_EQ(inflated("07 08 616263 0e 0300"), "abcabca");
    EXPECT_EQ(inflated("07 08 616263 0f 03000000"), "abcabca");
    // A literal whose length follows its tag.
    EXPECT_EQ(inflated("03 f0 02 616263"), "abc");
}

TEST(Snappy, RejectsCorruptOrOversizedInput) {
    EXPECT_EQ(inflated(""), "damaged");
    EXPECT_EQ(inflated("03"), "damaged");
    EXPECT_EQ(inflated("03 08 6162"), "damaged");
    EXPECT_EQ(inflated("02 08 616263"), "damaged") << "longer than it says";
    EXPECT_EQ(inflated("04 08 616263"), "damaged") << "shorter than it says";
    EXPECT_EQ(inflated("07 08 616263 01 04"), "damaged") << "from before the beginning";
    EXPECT_EQ(inflated("07 08 616263 01 00"), "damaged");
    EXPECT_EQ(inflated("07 08 616263 0e 03"), "damaged");
    EXPECT_EQ(inflated("03 08 616263", 2), "damaged");
    EXPECT_EQ(inflated("ffffffff0f 08 616263", 1u << 31), "damaged") << "more than it could hold";
}

}  // namespace
}  // namespace swimscope::base
