#include "engine/payload/comparison.h"

#include <gtest/gtest.h>

#include "engine/common/base/checksum.h"

namespace swimscope::payload {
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
    for (const PayloadDifference& entry : differences->entries) {
        for (const std::string& line : entry.lines) {
            text += (text.empty() ? "" : "\n") + line;
        }
        if (!entry.note.empty()) {
            text += "\n" + entry.note.english();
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

/// Returns the text of diffPayloads() for a list that differs only in order.
std::string formatReordering(const std::string& path, const std::string& first,
                             const std::string& second) {
    return "- " + path + ": " + first + "\n+ " + path + ": " + second +
           "\nThese lists differ only in order.";
}

TEST(PayloadComparison, IgnoresTheOrderOfMapsAndTheEncodingOfJsonAndMsgpack) {
    const std::string state = R"({"x":1,"y":[2,3,{"a":[4,5],"b":null}]})";
    EXPECT_EQ(diffPayloads(state, R"({"y": [2.0, 3, {"b":null,"a":[4,5]}], "\u0078": 1})"), "");
    EXPECT_EQ(diffPayloads("\x82\xa1x\x01\xa1y\x92\x02\x03", "\x82\xa1y\x92\x02\x03\xa1x\xd0\x01"),
              "");
    EXPECT_EQ(diffPayloads("\x82\x01\x02\x03\x04", "\x82\x03\x04\x01\x02"), "");
}

TEST(PayloadComparison, ReportsListsThatDifferOnlyInOrder) {
    EXPECT_EQ(diffPayloads(R"({"clock":[7,0,0]})", R"({"clock":[0,0,7]})"),
              formatReordering("clock", "[7,0,0]", "[0,0,7]"));
    EXPECT_EQ(diffPayloads("\x81\xa1r\x92\xa1x\xa1y", "\x81\xa1r\x92\xa1y\xa1x"),
              formatReordering("r", R"(["x","y"])", R"(["y","x"])"));
    EXPECT_EQ(
        diffPayloads(R"({"log":[{"id":"a"},{"id":"b"}]})", R"({"log":[{"id":"b"},{"id":"a"}]})"),
        formatReordering("log[].id", R"(["a","b"])", R"(["b","a"])"));
    EXPECT_EQ(diffPayloads("[[1,2],[3,4]]", "[[3,4],[1,2]]"),
              formatReordering("[][0]", "[1,3]", "[3,1]"));
    // A decoder keeps the last value of a key.
    EXPECT_EQ(diffPayloads(R"({"a":1,"a":2})", R"({"a":2,"a":1})"),
              formatReordering("a", "[1,2]", "[2,1]"));
}

TEST(PayloadComparison, ShowsALongListFromItsFirstMovedEntry) {
    EXPECT_EQ(diffPayloads(R"({"q":[0,1,2,3,4,5,6,7,8,9,10,11,12]})",
                           R"({"q":[0,1,3,2,4,5,6,7,8,9,10,11,12]})"),
              formatReordering("q", "[…,2,3,4,5,6,7,8,9,10,11,…]", "[…,3,2,4,5,6,7,8,9,10,11,…]"));
}

TEST(PayloadComparison, ComparesVectorClocksByPosition) {
    EXPECT_EQ(diffPayloads(R"({"clock":[7,1,0]})", R"({"clock":[7,0,3]})"),
              "- clock[1]: 1\n+ clock[1]: 0\n- clock[2]: 0\n+ clock[2]: 3");
}

TEST(PayloadComparison, TheDigestWithoutOrderIgnoresNothingElse) {
    const auto digest = [](std::string_view text) {
        return digestIgnoringOrder(base::asBytes(text));
    };
    EXPECT_EQ(digest(R"([{"a":[1,2]},{"a":[]}])"), digest(R"([{"a":[]},{"a":[2,1]}])"));
    EXPECT_NE(digest("[1,1,2]"), digest("[1,2,2]"));
    EXPECT_NE(digest(R"({"a":1,"b":2})"), digest(R"({"a":2,"b":1})"));
    EXPECT_NE(digest("[[1,2],[3]]"), digest("[[1],[2,3]]"));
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
+ [id="d"]: {"at":5,"id":"d"}
- [].id: ["a","b","c"]
+ [].id: ["c","a","b"]
The entries that both lists have are in another order.)");
    EXPECT_EQ(diffPayloads(R"([["a",1],["b",2]])", R"([["a",1],["b",3]])"),
              "- [0=\"b\"][]: 2\n+ [0=\"b\"][]: 3");
}

TEST(PayloadComparison, CountsEqualEntries) {
    EXPECT_EQ(diffPayloads(R"(["a","a","b"])", R"(["b","a","b"])"),
              "- []: \"a\" ×2\n+ []: \"a\" ×1\n- []: \"b\" ×1\n+ []: \"b\" ×2");
    EXPECT_EQ(diffPayloads("[7,7]", "[]"), "- []: 7 ×2");
    EXPECT_EQ(diffPayloads(R"(["a","b","c"])", R"(["a","d","c"])"), "- []: \"b\"\n+ []: \"d\"");
}

TEST(PayloadComparison, ComparesProtobufMapsByKey) {
    const std::string color = makeProtobufMapEntry("color", "red");
    const std::string size = makeProtobufMapEntry("size", "XL");
    EXPECT_EQ(diffPayloads(color + size, size + color), "");
    EXPECT_EQ(diffPayloads(color + size, makeProtobufMapEntry("size", "S") + color),
              "- 1[1=\"size\"].2: \"XL\"\n+ 1[1=\"size\"].2: \"S\"");
    EXPECT_EQ(diffPayloads(color, size + color), R"(+ 1[1="size"]: {"1":"size","2":"XL"})");
}

TEST(PayloadComparison, RecognizesEveryFormOfAProtobufMap) {
    using namespace std::string_literals;
    const std::vector<std::string> maps[] = {
        // Integer keys. The guessed type of a value depends on its bits.
        {"\x08\x01\x11\0\0\0\0\0\0\xf8\x3f"s, "\x08\x02\x11\0\0\0\0\0\0\0\0"s},
        // Messages as values.
        {"\x0a\x01x\x12\x02\x08\x01", "\x0a\x01y\x12\x02\x08\x02"},
        // A zero key, a zero value, and both, which an encoder has omitted.
        {"\x10\x05", "\x08\x01", "\x08\x02\x10\x06"},
        {"", "\x08\x02\x10\x06"},
    };
    for (const std::vector<std::string>& entries : maps) {
        std::string forward;
        std::string backward;
        for (const std::string& entry : entries) {
            forward += makeDelimitedField(3, entry);
            backward.insert(0, makeDelimitedField(3, entry));
        }
        EXPECT_EQ(diffPayloads("\x08\x07" + forward, "\x08\x07" + backward), "")
            << base::toHex(base::asBytes(forward));
    }
}

TEST(PayloadComparison, KeepsTheOrderOfOtherRepeatedFields) {
    const std::pair<std::string, std::string> lists[] = {
        {"a", "b"},
        {"a", "\xff\xfe"},
        // No value, a third field, equal keys, a repeated value, and a message as the key.
        {"\x08\x01", "\x08\x02"},
        {"\x08\x01\x10\x01\x18\x01", "\x08\x02\x10\x01"},
        {"\x08\x01\x10\x01", "\x08\x01\x10\x02"},
        {"\x08\x01\x10\x01\x10\x02", "\x08\x02\x10\x01"},
        {"\x0a\x02\x08\x01\x10\x01", "\x0a\x02\x08\x02\x10\x01"},
    };
    for (const auto& [first, second] : lists) {
        const std::string a = makeDelimitedField(2, first);
        const std::string b = makeDelimitedField(2, second);
        const std::string text = diffPayloads("\x08\x07" + a + b, "\x08\x07" + b + a);
        EXPECT_TRUE(text.ends_with("\nThese lists differ only in order.")) << text;
    }
    // The order of different fields does not count.
    EXPECT_EQ(diffPayloads("\x08\x01\x08\x02\x10\x03", "\x08\x01\x10\x03\x08\x02"), "");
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

TEST(PayloadComparison, DistinguishesAGobMapFromASliceOfPairs) {
    // A map[int]int with two entries, alone and in a binary field of msgpack.
    const auto makeMap = [](const std::string& entries) {
        return parseHexState("0d7f040102ff800001040104000008ff800002" + entries);
    };
    const auto inMsgpack = [](const std::string& gob) {
        return "\x81\xa1m\xc4" + std::string(1, static_cast<char>(gob.size())) + gob;
    };
    EXPECT_EQ(diffPayloads(makeMap("02040608"), makeMap("06080204")), "");
    EXPECT_EQ(diffPayloads(inMsgpack(makeMap("02040608")), inMsgpack(makeMap("06080204"))), "");
    EXPECT_EQ(diffPayloads(makeMap("02040608"), makeMap("04020608")), "- (1): 2\n+ (2): 1");

    // A [][]int with the same numbers.
    const auto makeSlice = [](const std::string& pairs) {
        return parseHexState("0dff81020102ff820001ff8000000b7f020102ff8000010400000aff820002" +
                             pairs);
    };
    EXPECT_EQ(diffPayloads(makeSlice("020204020608"), makeSlice("020608020204")),
              formatReordering("[][0]", "[1,3]", "[3,1]"));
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
    const std::string reordered = R"({"b":[2,3],"a":1})";
    const std::string changed = R"({"b":[2,3],"a":9})";
    EXPECT_EQ(diffPayloads(inProtobuf(state), inProtobuf(reordered)), "");
    EXPECT_EQ(diffPayloads(inProtobuf(state), inProtobuf(changed)), "- 1.2.a: 1\n+ 1.2.a: 9");
    EXPECT_EQ(diffPayloads(inJson(state), inJson(reordered)), "");
    EXPECT_EQ(diffPayloads(inJson(state), inJson(changed)), "- data.user.a: 1\n+ data.user.a: 9");
}

TEST(PayloadComparison, ComparesOtherPayloadsAsBytes) {
    EXPECT_EQ(diffPayloads("[1]", "text"), "not structured");
    // The poller computes this checksum for a state that it drops.
    EXPECT_EQ(digestByValue(base::asBytes("text")), base::crc32(base::asBytes("text")));
    EXPECT_EQ(digestByValue({}), 0u);
}

TEST(PayloadComparison, FindsOneDifferenceAmongManyEntriesAndLimitsTheLines) {
    constexpr int kEntries = 20'000;
    const auto makeState = [](auto valueOf) {
        std::string text;
        for (int id = 0; id < kEntries; ++id) {
            text += (id == 0 ? "[" : ",") + (R"({"id":)" + std::to_string(id)) + R"(,"v":)" +
                    std::to_string(valueOf(id)) + '}';
        }
        return text + ']';
    };
    const std::string state = makeState([](int) { return 0; });
    EXPECT_EQ(diffPayloads(state, makeState([](int id) { return id == 77 ? 1 : 0; })),
              "- [id=77].v: 0\n+ [id=77].v: 1");
    const std::optional<PayloadDifferences> all =
        listDifferences(base::asBytes(state), base::asBytes(makeState([](int) { return 1; })), 100);
    ASSERT_TRUE(all);
    EXPECT_LT(all->entries.size(), 10u);
    EXPECT_EQ(all->entries.size() + all->omitted, std::size_t{kEntries});
}

}  // namespace
}  // namespace swimscope::payload
