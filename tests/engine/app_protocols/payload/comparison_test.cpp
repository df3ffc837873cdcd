#include "engine/app_protocols/payload/comparison.h"

#include <gtest/gtest.h>

#include "engine/wire/checksum.h"

namespace swimscope::app_protocols {
namespace {

/// Returns the lines of the differences, and checks that the digests agree with them.
std::string diffPayloads(const std::string& first, const std::string& second) {
    const std::optional<PayloadDifferences> differences =
        listDifferences(base::asBytes(first), base::asBytes(second), 10'000);
    if (!differences) {
        return "not structured";
    }
    EXPECT_EQ(digestByValue(base::asBytes(first)) == digestByValue(base::asBytes(second)),
              differences->entries.empty());
    std::string text;
    for (const std::vector<std::string>& entry : differences->entries) {
        for (const std::string& line : entry) {
            text += (text.empty() ? "" : "\n") + line;
        }
    }
    return text;
}

std::string parseHexState(const std::string& hex) {
    base::Bytes bytes;
    EXPECT_TRUE(base::fromHex(hex, bytes));
    return std::string(base::asText(bytes));
}

std::string makeDelimitedField(int number, const std::string& content) {
    return std::string{static_cast<char>(number << 3 | 2), static_cast<char>(content.size())} +
           content;
}

std::string makeProtobufMapEntry(const std::string& key, const std::string& value) {
    return makeDelimitedField(1, makeDelimitedField(1, key) + makeDelimitedField(2, value));
}

TEST(PayloadComparison, IgnoresOrderAndEncodingOfJsonAndMsgpack) {
    const std::string state = R"({"x":1,"y":[2,3,{"a":[4,5],"b":null}]})";
    EXPECT_EQ(diffPayloads(state, R"({"y": [{"b":null,"a":[5,4]}, 3, 2.0], "\u0078": 1})"), "");
    EXPECT_EQ(diffPayloads("\x82\xa1x\x01\xa1y\x92\x02\x03", "\x82\xa1y\x92\x03\x02\xa1x\xd0\x01"),
              "");
}

TEST(PayloadComparison, ListsOnlyTheMembersThatDiffer) {
    EXPECT_EQ(
        diffPayloads(R"({"same":1,"app":{"v":1,"old":true},"a.b":1})",
                     R"({"a.b":"1","new":[1],"app":{"v":2},"same":1})"),
        "- \"a.b\": 1\n+ \"a.b\": \"1\"\n- app.old: true\n- app.v: 1\n+ app.v: 2\n+ new: [1]");
    EXPECT_EQ(diffPayloads("\x82\xa1x\x01\xa1y\x02", "\x82\xa1y\x01\xa1x\x02"),
              "- x: 1\n+ x: 2\n- y: 2\n+ y: 1");
    EXPECT_EQ(diffPayloads("[]", "{}"), "- []\n+ {}");
    EXPECT_EQ(diffPayloads("\x01[1]", "\x02[1]"), "- type(): 1\n+ type(): 2");
}

TEST(PayloadComparison, DistinguishesTheTypesOfMsgpack) {
    EXPECT_EQ(diffPayloads("\x81\x07\x01", "\x81\xa1\x37\x01"), "+ 7: 1\n- (7): 1");
    EXPECT_EQ(diffPayloads("\x81\xa1k\xa1v", "\x81\xa1k\xc4\x01v"),
              "- k: \"v\"\n+ k: bytes(\"v\")");
}

TEST(PayloadComparison, MatchesTheEntriesOfAListByTheirId) {
    EXPECT_EQ(diffPayloads(R"([{"at":1,"id":"a"},{"at":2,"id":"b"},{"at":3,"id":"c"}])",
                           R"([{"at":5,"id":"d"},{"at":3,"id":"c"},{"at":4,"id":"a"},)"
                           R"({"at":2,"id":"b"}])"),
              R"(- [id="a"].at: 1
+ [id="a"].at: 4
+ [id="d"]: {"at":5,"id":"d"})");
}

TEST(PayloadComparison, CountsEqualEntries) {
    EXPECT_EQ(diffPayloads(R"(["a","a","b"])", R"(["b","a","b"])"),
              "- []: \"a\" ×2\n+ []: \"a\" ×1\n- []: \"b\" ×1\n+ []: \"b\" ×2");
    EXPECT_EQ(diffPayloads("[7,7]", "[]"), "- []: 7 ×2");
    EXPECT_EQ(diffPayloads("[1,2,3]", "[3,4,1]"), "- []: 2\n+ []: 4");
}

TEST(PayloadComparison, KeepsTheKeyAndValueOfAPairApart) {
    EXPECT_EQ(diffPayloads("[[1,[5,6]],[2,[]]]", "[[2,[]],[1,[6,5]]]"), "");
    EXPECT_EQ(diffPayloads("[[1,2]]", "[[2,1]]"), "- [1]: [1,2]\n+ [2]: [2,1]");
    EXPECT_EQ(diffPayloads("[[1,2],[3,4]]", "[[3,2],[1,4]]"),
              "- [1]: 2\n+ [1]: 4\n- [3]: 4\n+ [3]: 2");
}

TEST(PayloadComparison, ComparesProtobufMapsByKey) {
    const std::string color = makeProtobufMapEntry("color", "red");
    const std::string size = makeProtobufMapEntry("size", "XL");
    EXPECT_EQ(diffPayloads(color + size, size + color), "");
    EXPECT_EQ(diffPayloads(color + size, makeProtobufMapEntry("size", "S") + color),
              "- 1[1=\"size\"].2: \"XL\"\n+ 1[1=\"size\"].2: \"S\"");
    EXPECT_EQ(diffPayloads(color, size + color), R"(+ 1[1="size"]: {"1":"size","2":"XL"})");
}

TEST(PayloadComparison, IgnoresTheOrderOfARepeatedFieldWithSeveralGuessedTypes) {
    const std::string a = makeDelimitedField(2, "a");
    const std::string b = makeDelimitedField(2, "b");
    const std::string binary = makeDelimitedField(2, "\xff\xfe");
    EXPECT_EQ(diffPayloads(a + b + binary, b + binary + a), "");
}

TEST(PayloadComparison, ComparesGobMapsByKey) {
    // A map[string]string with two entries.
    const std::string start = "0d7f040102ff8000010c010c000016ff800002";
    const std::string color = "05636f6c6f7203726564";
    const std::string state = parseHexState(start + color + "0473697a6502584c");
    EXPECT_EQ(diffPayloads(state, parseHexState(start + "0473697a6502584c" + color)), "");
    EXPECT_EQ(diffPayloads(state, parseHexState(start + "0473697a65025853" + color)),
              "- size: \"XL\"\n+ size: \"XS\"");
}

TEST(PayloadComparison, ComparesNestedFields) {
    // JSON in protobuf, and that in the Base64 of a msgpack map in JSON.
    const auto inProtobuf = [](const std::string& text) { return makeProtobufMapEntry("k", text); };
    const auto inJson = [](const std::string& text) {
        const std::string msgpack =
            "\x81\xa4user\xc4" + std::string(1, static_cast<char>(text.size())) + text;
        return R"({"data":")" + base::toBase64(base::asBytes(msgpack)) + "\"}";
    };
    const std::string state = R"({"a":1,"b":[2,3]})";
    const std::string reordered = R"({"b":[3,2],"a":1})";
    const std::string changed = R"({"b":[3,2],"a":9})";
    EXPECT_EQ(diffPayloads(inProtobuf(state), inProtobuf(reordered)), "");
    EXPECT_EQ(diffPayloads(inProtobuf(state), inProtobuf(changed)), "- 1.2.a: 1\n+ 1.2.a: 9");
    EXPECT_EQ(diffPayloads(inJson(state), inJson(reordered)), "");
    EXPECT_EQ(diffPayloads(inJson(state), inJson(changed)), "- data.user.a: 1\n+ data.user.a: 9");
}

TEST(PayloadComparison, ComparesOtherPayloadsAsBytes) {
    EXPECT_EQ(diffPayloads("[1]", "text"), "not structured");
    // The poller computes this checksum for a state that it drops.
    EXPECT_EQ(digestByValue(base::asBytes("text")), wire::crc32(base::asBytes("text")));
    EXPECT_EQ(digestByValue({}), 0u);
}

TEST(PayloadComparison, FindsOneDifferenceAmongManyEntriesAndLimitsTheLines) {
    constexpr int kEntries = 20'000;
    const auto makeState = [](bool isReversed, auto valueOf) {
        std::string text;
        for (int i = 0; i < kEntries; ++i) {
            const int id = isReversed ? kEntries - 1 - i : i;
            text += (i == 0 ? "[" : ",") + (R"({"id":)" + std::to_string(id)) + R"(,"v":)" +
                    std::to_string(valueOf(id)) + '}';
        }
        return text + ']';
    };
    const std::string state = makeState(false, [](int) { return 0; });
    EXPECT_EQ(diffPayloads(state, makeState(true, [](int id) { return id == 77 ? 1 : 0; })),
              "- [id=77].v: 0\n+ [id=77].v: 1");
    const std::optional<PayloadDifferences> all = listDifferences(
        base::asBytes(state), base::asBytes(makeState(true, [](int) { return 1; })), 100);
    ASSERT_TRUE(all);
    EXPECT_LT(all->entries.size(), 10u);
    EXPECT_EQ(all->entries.size() + all->omitted, std::size_t{kEntries});
}

}  // namespace
}  // namespace swimscope::app_protocols
