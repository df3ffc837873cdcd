#include "engine/common/json/json.h"

#include <gtest/gtest.h>

namespace swimscope::json {
namespace {

std::string quote(std::string_view text) {
    return write(makeString(text));
}

std::string rewrite(std::string_view document, Layout layout = Layout::Compact) {
    const std::optional<Value> value = parse(document, 32);
    return value ? write(*value, layout) : "rejected";
}

TEST(Json, KeepsKeyOrderAndDigits) {
    const char* text = R"({"z":[1.500,-2,1E+3,123456789012345678901234],"a":{"":null},"z":true})";
    EXPECT_EQ(rewrite(text), text);
}

TEST(Json, IndentsUpToALimit) {
    EXPECT_EQ(rewrite(R"({"a":[1,{}],"b":[]})", Layout::Indented),
              "{\n  \"a\": [\n    1,\n    {}\n  ],\n  \"b\": []\n}");
    const std::string deep = rewrite(std::string(30, '[') + std::string(30, ']'), Layout::Indented);
    EXPECT_NE(deep.find(std::string(24, ' ')), deep.npos);
    EXPECT_EQ(deep.find(std::string(25, ' ')), deep.npos);
}

TEST(Json, FollowsPaths) {
    const Value value = *parse(R"({"a":{"n":1,"n":2,"f":2.5,"s":"3"},"list":[1]})", 2);
    EXPECT_EQ(value.at("a/n").toInteger(), 2);
    EXPECT_FALSE(value.at("a/f").toInteger());
    EXPECT_FALSE(value.at("a/s").toInteger());
    for (const char* missing : {"b", "a/n/x", "list/"}) {
        EXPECT_EQ(value.at(missing).type, Type::Null) << missing;
    }
}

TEST(Json, RejectsMalformedAndDeepDocuments) {
    for (const char* text : {"", "[1,]", "{}x", "[01]", "[1e999]", "\xff", "[\"\\\xff\"]"}) {
        EXPECT_EQ(rewrite(text), "rejected") << text;
    }
    EXPECT_FALSE(parse(std::string_view("{}\0x", 4), 1));
    EXPECT_TRUE(parse("[{}]", 2));
    EXPECT_FALSE(parse("[{}]", 1));
    EXPECT_FALSE(parse(std::string(100'000, '[') + std::string(100'000, ']'), 1024));
}

TEST(Json, ParsesInvalidUtf8InStrings) {
    EXPECT_EQ(rewrite("{\"\xfe\":\"a\xff\"}"), R"({"\\xfe":"a\\xff"})");
}

TEST(Json, EveryByteMakesValidJson) {
    for (int byte = 0; byte < 256; ++byte) {
        const std::string text = {'a', static_cast<char>(byte), 'z'};
        const auto parsed = parse(quote(text), 0);
        ASSERT_TRUE(parsed) << byte;
        if (byte < 128) {
            EXPECT_EQ(parsed->text, text);
        }
    }
}

TEST(Json, EscapesDeceptiveCharacters) {
    EXPECT_EQ(quote("nimda\u202e"), R"("nimda\u202e")");
    EXPECT_EQ(quote("web\u200b-1"), R"("web\u200b-1")");
    EXPECT_EQ(quote("a\U000e0041"), R"("a\udb40\udc41")");
    EXPECT_EQ(quote("\u04411"), R"("\u04411")") << "a Cyrillic letter in a Latin name";
    EXPECT_EQ(quote("\x1b\x7f\u009b"), R"("\u001b\u007f\u009b")");
    EXPECT_EQ(quote("\xff"), R"("\\xff")") << "an invalid byte must not be encoded as U+00FF";
}

TEST(Json, KeepsGoodUtf8AndEscapesBad) {
    for (const char* good : {"é", "€", "😀"}) {
        EXPECT_EQ(quote(good), "\"" + std::string(good) + "\"");
    }
    // Invalid UTF-8: overlong, surrogate, out of range and truncated.
    for (const char* bad : {"\xc0\x80", "\xe0\x80\x80", "\xed\xa0\x80", "\xf4\x90\x80\x80",
                            "\xf0\x80\x80\x80", "\xe2\x82", "\xf5"}) {
        const std::string encoded = quote(bad);
        EXPECT_EQ(encoded.find(bad), std::string::npos);
        EXPECT_TRUE(parse(encoded, 0));
    }
}

}  // namespace
}  // namespace swimscope::json
