#include "engine/common/msgpack/writer.h"

#include <functional>
#include <limits>

#include <gtest/gtest.h>

namespace swimscope::msgpack {
namespace {

std::string written(const std::function<void(Writer&)>& write) {
    base::Bytes out;
    Writer writer(out);
    write(writer);
    return base::toHex(out);
}

std::string number(std::uint64_t value) {
    return written([=](Writer& writer) { writer.writeUint(value); });
}

std::string signedNumber(std::int64_t value) {
    return written([=](Writer& writer) { writer.writeInt(value); });
}

TEST(Writer, UsesSmallestUnsignedForm) {
    EXPECT_EQ(number(0), "00");
    EXPECT_EQ(number(127), "7f");
    EXPECT_EQ(number(128), "cc80");
    EXPECT_EQ(number(255), "ccff");
    EXPECT_EQ(number(256), "cd0100");
    EXPECT_EQ(number(65536), "ce00010000");
    EXPECT_EQ(number(0x100000000), "cf0000000100000000");
}

TEST(Writer, UsesSignedFormOnlyForNegatives) {
    EXPECT_EQ(signedNumber(200), "ccc8");
    EXPECT_EQ(signedNumber(-1), "ff");
    EXPECT_EQ(signedNumber(-32), "e0");
    EXPECT_EQ(signedNumber(-33), "d0df");
    EXPECT_EQ(signedNumber(-129), "d1ff7f");
    EXPECT_EQ(signedNumber(-40000), "d2ffff63c0");
    EXPECT_EQ(signedNumber(std::numeric_limits<std::int64_t>::min()), "d38000000000000000");
}

TEST(Writer, WidensContainerHeaders) {
    EXPECT_EQ(written([](Writer& writer) { writer.writeMapHeader(2); }), "82");
    EXPECT_EQ(written([](Writer& writer) { writer.writeMapHeader(16); }), "de0010");
    EXPECT_EQ(written([](Writer& writer) { writer.writeArrayHeader(512); }), "dc0200");
    EXPECT_EQ(written([](Writer& writer) { writer.writeArrayHeader(70000); }), "dd00011170");
}

TEST(Writer, WritesEmptyBytesAsNilAndFloatsAsDoubles) {
    EXPECT_EQ(written([](Writer& writer) { writer.writeBytesOrNil({}); }), "c0");
    EXPECT_EQ(written([](Writer& writer) { writer.writeDouble(1.5); }), "cb3ff8000000000000");
}

TEST(Writer, NeverWritesStr8) {
    for (const auto& [length, header] :
         std::initializer_list<std::pair<std::size_t, const char*>>{{0, "a0"},
                                                                    {31, "bf"},
                                                                    {32, "da0020"},
                                                                    {255, "da00ff"},
                                                                    {65535, "daffff"},
                                                                    {65536, "db00010000"}}) {
        const std::string text(length, 'x');
        const std::string hex = written([&](Writer& writer) { writer.writeString(text); });
        EXPECT_TRUE(hex.starts_with(header)) << length;
        EXPECT_EQ(hex.size(), std::string(header).size() + 2 * length);
    }
}

TEST(Writer, AppendsToBuffer) {
    base::Bytes out = {1};
    Writer writer(out);
    writer.writeMapHeader(2);
    writer.writeString("SeqNo");
    writer.writeNil();
    writer.writeString("Nack");
    writer.writeBool(true);
    EXPECT_EQ(base::toHex(out), "0182a55365714e6fc0a44e61636bc3");
}

}  // namespace
}  // namespace swimscope::msgpack
