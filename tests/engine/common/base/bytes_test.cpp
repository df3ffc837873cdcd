#include "engine/common/base/bytes.h"

#include <gtest/gtest.h>

namespace swimscope::base {
namespace {

TEST(Bytes, ConvertsBetweenTextAndBytes) {
    const std::string text = "node-a";
    EXPECT_EQ(asText(asBytes(text)), text);
    EXPECT_EQ(toBytes(text), toBytes(asBytes(text)));
    EXPECT_TRUE(equal(toBytes("ab"), asBytes("ab")));
    EXPECT_FALSE(equal(toBytes("ab"), asBytes("abc")));
    EXPECT_TRUE(equal({}, {}));
}

TEST(Bytes, WritesLowercaseHexAndReadsEitherCase) {
    EXPECT_EQ(toHex(Bytes{0x00, 0x1f, 0xff}), "001fff");
    Bytes out;
    ASSERT_TRUE(fromHex("00 1F:fF", out));
    EXPECT_EQ(out, (Bytes{0x00, 0x1f, 0xff}));
    EXPECT_TRUE(fromHex("", out));
    EXPECT_TRUE(out.empty());
}

TEST(Bytes, InvalidHexClearsOutput) {
    Bytes out{1};
    EXPECT_FALSE(fromHex("abc", out));
    EXPECT_TRUE(out.empty());
    EXPECT_FALSE(fromHex("aa0x", out));
    EXPECT_TRUE(out.empty());
}

TEST(Bytes, Base64MatchesRfcExamples) {
    const std::pair<const char*, const char*> cases[] = {{"", ""},
                                                         {"f", "Zg=="},
                                                         {"fo", "Zm8="},
                                                         {"foo", "Zm9v"},
                                                         {"foob", "Zm9vYg=="},
                                                         {"fooba", "Zm9vYmE="},
                                                         {"foobar", "Zm9vYmFy"}};
    for (const auto& [plain, coded] : cases) {
        EXPECT_EQ(toBase64(asBytes(plain)), coded);
        Bytes out;
        ASSERT_TRUE(fromBase64(coded, out)) << coded;
        EXPECT_EQ(out, toBytes(plain));
    }
}

TEST(Bytes, Base64AcceptsMissingPaddingAndWhitespace) {
    Bytes out;
    ASSERT_TRUE(fromBase64(" Zm9vYg\n", out));
    EXPECT_EQ(out, toBytes("foob"));
}

TEST(Bytes, InvalidBase64ClearsOutput) {
    for (const char* text : {"Z", "Zg=", "Zg===", "Z g=", "Zm9*", "=", "Zm9v===="}) {
        Bytes out{1};
        EXPECT_FALSE(fromBase64(text, out)) << text;
        EXPECT_TRUE(out.empty());
    }
}

TEST(Bytes, Base64RoundTripsAllByteValues) {
    Bytes all(256);
    for (std::size_t i = 0; i < all.size(); ++i) {
        all[i] = static_cast<std::uint8_t>(i);
    }
    Bytes back;
    ASSERT_TRUE(fromBase64(toBase64(all), back));
    EXPECT_EQ(back, all);
}

TEST(Bytes, ValidUtf8IsPrintable) {
    EXPECT_TRUE(isPrintableUtf8(asBytes("")));
    EXPECT_TRUE(isPrintableUtf8(asBytes("plain\ttext\n")));
    EXPECT_TRUE(
        isPrintableUtf8(asBytes("n\xc3\xb6"
                                "de \xe4\xb8\xad \xf0\x9f\x90\x9f")));
}

TEST(Bytes, ControlsAndInvalidUtf8AreNotPrintable) {
    for (const std::string_view text :
         {std::string_view("a\0b", 3), std::string_view("\x1b[0m"), std::string_view("\x7f"),
          std::string_view("\xc2\x85"), std::string_view("\xff"), std::string_view("\xc3"),
          std::string_view("\xc0\x80"), std::string_view("\xe0\x80\x80"),
          std::string_view("\xed\xa0\x80"), std::string_view("\xf4\x90\x80\x80"),
          std::string_view("\xf0\x80\x80\x80"), std::string_view("\x80"),
          std::string_view("\xe4\xb8")}) {
        EXPECT_FALSE(isPrintableUtf8(asBytes(text))) << toHex(asBytes(text));
    }
}

TEST(Bytes, EscapesAmbiguousNames) {
    EXPECT_EQ(printableName("db 1"), "db 1");
    EXPECT_EQ(printableName("db-1 "), "db-1\\x20");
    EXPECT_EQ(printableName(" db-1"), "\\x20db-1");
    EXPECT_EQ(printableName(" "), "\\x20");
    EXPECT_EQ(printableName("db\t1\n"), "db\\x091\\x0a");
    EXPECT_EQ(printableName("\u0455"
                            "1"),
              "\\xd1\\x951")
        << "a Cyrillic letter";
    EXPECT_EQ(printableName("web-\u0430"), "web-\\xd0\\xb0");
    EXPECT_EQ(printableName(""), "(no name)");
}

TEST(Bytes, KeepsNonLatinNames) {
    for (const char* good : {"\u0441\u0435\u0440\u0432\u0435\u0440-1", "caf\u00e9", "\u8282\u70b9",
                             "\u03b2\u03b7\u03c4\u03b1"}) {
        EXPECT_EQ(printableName(good), good);
    }
}

TEST(Bytes, EscapesDeceptiveCharacters) {
    for (const char* good :
         {"", "web-1", "gr\u00fc\u00dfe", "\u8282\u70b9", "\u3000", "\U0001f41f"}) {
        EXPECT_EQ(printable(good), good);
    }
    EXPECT_EQ(printable("nimda\u202e"), "nimda\\xe2\\x80\\xae");
    EXPECT_EQ(printable("web\u200b-1"), "web\\xe2\\x80\\x8b-1");
    EXPECT_EQ(printable("\xff\u8282\xe4"), "\\xff\u8282\\xe4");
    EXPECT_EQ(printable("e\u0302\u0301"), "e\u0302\u0301");
    EXPECT_EQ(printable("e\u0302\u0301\u0300"), "e\u0302\u0301\\xcc\\x80");
    EXPECT_EQ(printable("\x1b[1m\n\u0085"), "\\x1b[1m\\x0a\\xc2\\x85");
    for (const char* hidden :
         {"\u00a0", "\u00ad", "\u2066", "\ufeff", "\U000e0041", "\U0010ffff"}) {
        EXPECT_EQ(printable(hidden).substr(0, 2), "\\x") << hidden;
        EXPECT_EQ(printable(printable(hidden)), printable(hidden));
    }
}

TEST(Bytes, TruncatesAtCharacterBoundary) {
    EXPECT_EQ(truncateText("short", 5), "short");
    EXPECT_EQ(truncateText("longer", 4), "long...");
    EXPECT_EQ(truncateText("ab\xe4\xb8\xad", 4), "ab...");
    // Invalid UTF-8 has no character boundary to cut at. The search for one must give up after a
    // few bytes instead of discarding the whole text.
    EXPECT_EQ(truncateText(std::string(20, '\x80'), 10).size(), 10u);
}

}  // namespace
}  // namespace swimscope::base
