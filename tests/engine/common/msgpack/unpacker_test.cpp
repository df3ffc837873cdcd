#include "engine/common/msgpack/unpacker.h"

#include <gtest/gtest.h>

#include "engine/common/msgpack/writer.h"

namespace swimscope::msgpack {
namespace {

TEST(Unpacker, RoundTrips) {
    base::Bytes bytes;
    Writer writer(bytes);
    writer.writeMapHeader(3);
    writer.writeString("a");
    writer.writeArrayHeader(2);
    writer.writeUint(300);
    writer.writeUint(1);
    writer.writeString("b");
    writer.writeDouble(-0.25);
    writer.writeString("c");
    writer.writeBool(true);
    std::vector<std::uint32_t> numbers;
    double real = 0;
    bool flag = false;
    Unpacker reader(bytes);
    EXPECT_TRUE(reader.readMap([&](std::string_view key) {
        if (key == "a") {
            return reader.readArray([&] { return reader.read(numbers.emplace_back()); });
        }
        return key == "b" ? reader.read(real) : reader.read(flag);
    }));
    EXPECT_EQ(numbers, (std::vector<std::uint32_t>{300, 1}));
    EXPECT_EQ(real, -0.25);
    EXPECT_TRUE(flag);
    EXPECT_TRUE(reader.remainingBytes().empty());
}

TEST(Unpacker, ReadsFloatsOfBothWidths) {
    double real = 0;
    const base::Bytes narrow{0xca, 0x3f, 0xc0, 0, 0};
    EXPECT_TRUE(Unpacker(narrow).read(real));
    EXPECT_EQ(real, 1.5);
    const base::Bytes integer{0x01};
    EXPECT_FALSE(Unpacker(integer).read(real));
    const base::Bytes cut{0xcb, 0, 0};
    EXPECT_FALSE(Unpacker(cut).read(real));
}

TEST(Unpacker, RejectsImpossibleCount) {
    const base::Bytes bytes{0xdd, 0xff, 0xff, 0xff, 0xff, 0x00};
    int items = 0;
    Unpacker reader(bytes);
    EXPECT_FALSE(reader.readArray([&] {
        ++items;
        return reader.skip();
    }));
    EXPECT_EQ(items, 0);
}

TEST(Unpacker, ReadsNilAsEmptyCollection) {
    const base::Bytes bytes{0xc0, 0xc0, 0x07};
    Unpacker reader(bytes);
    EXPECT_TRUE(reader.readMap([](std::string_view) { return false; }));
    EXPECT_TRUE(reader.readArray([] { return false; }));
    EXPECT_FALSE(reader.takeNil());
    EXPECT_EQ(reader.remainingBytes().size(), 1u);
}

}  // namespace
}  // namespace swimscope::msgpack
