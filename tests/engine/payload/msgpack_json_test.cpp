#include "engine/payload/msgpack_json.h"

#include <gtest/gtest.h>

#include "engine/common/base/random.h"
#include "engine/payload/limits.h"

namespace swimscope::payload {
namespace {

std::string jsonFromHex(std::string_view hex) {
    base::Bytes bytes;
    EXPECT_TRUE(base::fromHex(hex, bytes));
    return msgpackToJson(bytes).value_or("rejected");
}

TEST(MsgpackJson, KeepsKeyOrderAndNesting) {
    EXPECT_EQ(jsonFromHex("82 a17a 93 c0 c2 c3 a161 80"), R"({"z":[null,false,true],"a":{}})");
}

TEST(MsgpackJson, WritesNumbersExactly) {
    EXPECT_EQ(jsonFromHex("95 cf ffffffffffffffff d3 8000000000000000 ff ca 3fc00000 ca 7fc00000"),
              "[18446744073709551615,-9223372036854775808,-1,1.5,null]");
}

TEST(MsgpackJson, EscapesTextAndWritesBinaryDataInHex) {
    EXPECT_EQ(jsonFromHex("94 a3 225c0a a4 7f000001 c4 02 6869 d4 0102"),
              R"(["\"\\\n","0x7f000001","hi","0xd40102"])");
}

TEST(MsgpackJson, QuotesScalarKeys) {
    EXPECT_EQ(jsonFromHex("82 01 02 c0 03"), R"({"1":2,"null":3})");
}

TEST(MsgpackJson, RejectsOtherInput) {
    for (const char* hex : {"", "01", "a161", "91", "9001", "91c1", "819000", "ddffffffff00"}) {
        EXPECT_EQ(jsonFromHex(hex), "rejected") << hex;
    }
    base::Bytes deep(100'000, 0x91);
    deep.push_back(0);
    EXPECT_FALSE(msgpackToJson(deep));
    base::Bytes large{0x91, 0xdb, 0x00, 0x10, 0x00, 0x00};
    large.resize(large.size() + kMaxDecodedBytes, 'x');
    EXPECT_FALSE(msgpackToJson(large));
}

TEST(MsgpackJson, OutputOfRandomInputIsBounded) {
    constexpr std::uint64_t kSeed = 1;
    base::Random random(kSeed);
    for (std::size_t i = 0; i < 50'000; ++i) {
        base::Bytes bytes(2 + i % 6);
        random.fill(bytes);
        bytes[0] = i % 2 == 0 ? 0x92 : 0x81;
        ASSERT_LE(msgpackToJson(bytes).value_or("").size(), 8 * bytes.size())
            << "seed " << kSeed << ", input " << base::toHex(bytes);
    }
}

}  // namespace
}  // namespace swimscope::payload
