#include "engine/common/msgpack/unpacker.h"

#include <gtest/gtest.h>

namespace swimscope::app_protocols {
namespace {

std::string packed(const std::function<void(Packer&)>& write) {
    base::Bytes out;
    Packer packer(out);
    write(packer);
    return base::toHex(out);
}

TEST(Packer, MatchesWireEncoding) {
    EXPECT_EQ(packed([](Packer& p) { p.writeMapHeader(2); }), "82");
    EXPECT_EQ(packed([](Packer& p) { p.writeMapHeader(16); }), "de0010");
    EXPECT_EQ(packed([](Packer& p) { p.writeArrayHeader(512); }), "dc0200");
    EXPECT_EQ(packed([](Packer& p) { p.writeArrayHeader(70000); }), "dd00011170");
    EXPECT_EQ(packed([](Packer& p) { p.writeBytesOrNil({}); }), "c0");
    EXPECT_EQ(packed([](Packer& p) { p.writeString(std::string(32, 'x')); }).substr(0, 6),
              "da0020");
    EXPECT_EQ(packed([](Packer& p) { p.writeDouble(1.5); }), "cb3ff8000000000000");
    EXPECT_EQ(packed([](Packer& p) { p.writeInt(-1); }), "ff");
}

TEST(Unpacker, RoundTrips) {
    base::Bytes bytes;
    Packer packer(bytes);
    packer.writeMapHeader(3);
    packer.writeString("a");
    packer.writeArrayHeader(2);
    packer.writeUint(300);
    packer.writeUint(1);
    packer.writeString("b");
    packer.writeDouble(-0.25);
    packer.writeString("c");
    packer.writeBool(true);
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
}  // namespace swimscope::app_protocols
