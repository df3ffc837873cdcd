#include "engine/node/wire/snappy.h"

#include <string>

#include <gtest/gtest.h>

namespace swimscope::wire {
namespace {

std::string decompressSnappy(const char* hex, std::size_t limit = 1000) {
    base::Bytes block;
    EXPECT_TRUE(base::fromHex(hex, block));
    const auto bytes = snappyDecompress(block, limit);
    return bytes ? std::string(base::asText(*bytes)) : "corrupt";
}

TEST(Snappy, DecompressesLiteralsAndCopies) {
    EXPECT_EQ(decompressSnappy("00"), "");
    EXPECT_EQ(decompressSnappy("03 08 616263"), "abc");
    // Copy four bytes from offset three, in each of the three encodings. The copy overlaps its own
    // output.
    EXPECT_EQ(decompressSnappy("07 08 616263 01 03"), "abcabca");
    EXPECT_EQ(decompressSnappy("07 08 616263 0e 0300"), "abcabca");
    EXPECT_EQ(decompressSnappy("07 08 616263 0f 03000000"), "abcabca");
    // A literal whose length follows its tag.
    EXPECT_EQ(decompressSnappy("03 f0 02 616263"), "abc");
}

TEST(Snappy, RejectsCorruptOrOversizedInput) {
    EXPECT_EQ(decompressSnappy(""), "corrupt");
    EXPECT_EQ(decompressSnappy("03"), "corrupt");
    EXPECT_EQ(decompressSnappy("03 08 6162"), "corrupt");
    EXPECT_EQ(decompressSnappy("02 08 616263"), "corrupt") << "longer than the declared length";
    EXPECT_EQ(decompressSnappy("04 08 616263"), "corrupt") << "shorter than the declared length";
    EXPECT_EQ(decompressSnappy("07 08 616263 01 04"), "corrupt")
        << "copy offset before the start of the output";
    EXPECT_EQ(decompressSnappy("07 08 616263 01 00"), "corrupt");
    EXPECT_EQ(decompressSnappy("07 08 616263 0e 03"), "corrupt");
    EXPECT_EQ(decompressSnappy("03 08 616263", 2), "corrupt");
    EXPECT_EQ(decompressSnappy("ffffffff0f 08 616263", 1u << 31), "corrupt")
        << "declared length is impossible for this input size";
}

}  // namespace
}  // namespace swimscope::wire
