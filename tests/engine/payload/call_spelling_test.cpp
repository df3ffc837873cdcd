#include <string>
#include <string_view>
#include <utility>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "engine/payload/payload.h"
#include "engine/payload/payload_source.h"

namespace swimscope::payload {
namespace {

/// Returns the bytes that `send` would send, or its error.
std::string sendTypedInput(const std::string& text, const SourceOptions& options = {}) {
    const auto source = readPayloadSource(text, options);
    if (!source) {
        return source.error().text.english();
    }
    const auto encoded = encodePayload(*source);
    return encoded ? std::string(base::asText(encoded->bytes)) : encoded.error().text.english();
}

void expectRefusedUnlessText(const std::string& text, const std::string& reason) {
    EXPECT_THAT(sendTypedInput(text), testing::AllOf(testing::HasSubstr(reason),
                                                     testing::EndsWith("select the text format")))
        << text;
    EXPECT_EQ(sendTypedInput(text, {.syntax = PayloadSource::Syntax::Text}), text);
    EXPECT_EQ(sendTypedInput(toSelfContainedText(base::asBytes(text))), text);
}

/// Encodes `text` with `width` bytes per character.
std::string encodeWideText(std::u16string_view text, std::size_t width, bool isBigEndian) {
    std::string bytes;
    for (const std::uint32_t unit : text) {
        for (std::size_t i = 0; i < width; ++i) {
            bytes += static_cast<char>(unit >> (8 * (isBigEndian ? width - 1 - i : i)));
        }
    }
    return bytes;
}

TEST(CallSpelling, RefusesAKnownCallInAnotherSpelling) {
    const std::pair<std::string, std::string> calls[] = {
        {R"(JSON({"a":1}))", "json"},
        {R"(msgPack({"a":1}))", "msgpack"},
        {R"(msg_pack([1]))", "msgpack"},
        {" msgpack (\n[1])\n", "msgpack"},
        {"msgpack\uff08[1]\uff09", "msgpack"},
        {"\uff47\uff4f\uff42\uff08\uff5b\uff5d\uff09", "gob"},
        {"\u00a0protobuf({})", "protobuf"},
        {"\ufeffText(\u201ca\u201d)", "text"},
        {"HEX(00ff)", "hex"},
        {"Type(1, json([1]))", "type"},
        {"type(1, Json([1]))", "json"},
        {R"({"a": Bytes("x")})", "bytes"},
        {R"(json([unpaddedbase64("x")]))", "unpaddedBase64"},
        {"msgpack([bytes(msgPack([1]))])", "msgpack"},
        {"msgpack([Float32(1.5)])", "float32"}};
    for (const auto& [text, name] : calls) {
        expectRefusedUnlessText(text, "expected \"" + name + "(\"");
    }
}

TEST(CallSpelling, LocatesTheCallAlsoIfAFormatIsSelected) {
    EXPECT_EQ(sendTypedInput("[1,\n Time (\"a\")]", {.syntax = PayloadSource::Syntax::Msgpack}),
              R"(Invalid spelling at line 2, column 2: expected "time(" in ASCII, without spaces)");
}

TEST(CallSpelling, RefusesAFieldAsTheWholePayload) {
    for (const std::string text :
         {R"(base64("SET a 1"))", R"(bytes(hex("00ff")))", R"(string({"a":1}))", R"(ext(5, "a"))",
          R"(time("2027-01-04T09:30:00Z"))", "uint(5)"}) {
        expectRefusedUnlessText(text, text.substr(0, text.find('(')) + "(…) is only a field");
    }
}

TEST(CallSpelling, RefusesOnlyNotationInAWideEncoding) {
    for (const std::size_t width : {2u, 4u}) {
        for (const bool isBigEndian : {false, true}) {
            for (const std::u16string_view text :
                 {u"\ufeffmsgpack({\"a\":\"\U0001f600\"})\r\n", u"json([1])",
                  u"\ufeffJSON\uff08[1]\uff09", u"\ufeff{\"a\":bytes(\"x\")}",
                  u"\ufeff[1] \u00b7 msgpack", u"base64(\"a\")"}) {
                expectRefusedUnlessText(encodeWideText(text, width, isBigEndian), "in UTF-8");
            }
            for (const std::u16string_view text : {u"\ufeff{\"a\":1}", u"\ufeffSET(a,1)"}) {
                const std::string bytes = encodeWideText(text, width, isBigEndian);
                EXPECT_EQ(sendTypedInput(bytes), bytes);
            }
        }
    }
}

TEST(CallSpelling, SendsOtherTextUnchanged) {
    for (const std::string text :
         {"SET(a,1)", R"(SET("a"))", "TYPE(key)", "Time (UTC) is 5", "time(now)", "Text (2 pages)",
          "JSON (RFC 8259)", R"(json {"a":1})", R"(subtype(1, "a"))", R"(see JSON({"a":1}))",
          R"x({"note":"JSON([1])"})x", R"([INFO] Text("a"))", "\x81\xa4json\xa3([1"}) {
        EXPECT_EQ(sendTypedInput(text), text);
    }
}

}  // namespace
}  // namespace swimscope::payload
