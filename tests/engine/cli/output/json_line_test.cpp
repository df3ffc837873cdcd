#include "engine/cli/output/json_line.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

namespace swimscope::cli {
namespace {

TEST(JsonLine, WritesFieldsInOrderOnOneLine) {
    JsonLine line;
    line.add("a", "x").add("b", true).add("c", std::uint64_t{7}).add("d", 1.5);
    EXPECT_EQ(line.finish(), "{\"a\":\"x\",\"b\":true,\"c\":7,\"d\":1.500}\n");
    EXPECT_EQ(JsonLine().finish(), "{}\n");
}

TEST(JsonLine, RecordStartsWithSchemaVersion) {
    EXPECT_EQ(JsonLine::record().add("a", "x").finish(), "{\"schema\":2,\"a\":\"x\"}\n");
}

TEST(JsonLine, WritesTagsAsAnObject) {
    JsonLine line;
    line.add("none", std::map<std::string, std::string>{});
    line.add("tags", std::map<std::string, std::string>{{"role", "db"}, {"q\"", "\\"}});
    EXPECT_EQ(line.finish(), "{\"none\":{},\"tags\":{\"q\\\"\":\"\\\\\",\"role\":\"db\"}}\n");
}

TEST(JsonLine, WritesBytesAsTextOrHex) {
    JsonLine line;
    line.addBytes(base::asBytes("grüße"));
    line.addBytes(base::Bytes{0xff, 0x00}, "meta", "metaHex");
    EXPECT_EQ(line.finish(), "{\"text\":\"grüße\",\"metaHex\":\"ff00\"}\n");
}

TEST(JsonLine, EveryByteMakesValidJson) {
    for (int byte = 0; byte < 256; ++byte) {
        const std::string text = {'a', static_cast<char>(byte), 'z'};
        const auto parsed = nlohmann::json::parse(jsonString(text), nullptr, /*exceptions=*/false);
        ASSERT_TRUE(parsed.is_string()) << byte;
        if (byte < 128) {
            EXPECT_EQ(parsed.get<std::string>(), text);
        }
    }
}

TEST(JsonLine, EscapesDeceptiveCharacters) {
    EXPECT_EQ(jsonString("nimda\u202e"), R"("nimda\u202e")");
    EXPECT_EQ(jsonString("web\u200b-1"), R"("web\u200b-1")");
    EXPECT_EQ(jsonString("a\U000e0041"), R"("a\udb40\udc41")");
    EXPECT_EQ(jsonString("\xff"), R"("\\xff")") << "an invalid byte must not be encoded as U+00FF";
}

TEST(JsonLine, KeepsGoodUtf8AndEscapesBad) {
    for (const char* good : {"é", "€", "😀"}) {
        EXPECT_EQ(jsonString(good), "\"" + std::string(good) + "\"");
    }
    // Invalid UTF-8: overlong, surrogate, out of range and truncated.
    for (const char* bad : {"\xc0\x80", "\xe0\x80\x80", "\xed\xa0\x80", "\xf4\x90\x80\x80",
                            "\xf0\x80\x80\x80", "\xe2\x82", "\xf5"}) {
        const std::string encoded = jsonString(bad);
        EXPECT_EQ(encoded.find(bad), std::string::npos);
        EXPECT_FALSE(nlohmann::json::parse(encoded, nullptr, false).is_discarded());
    }
}

}  // namespace
}  // namespace swimscope::cli
