#include "engine/app_protocols/payload_source.h"

#include <gtest/gtest.h>

namespace swimscope::app_protocols {
namespace {

using SourceSyntax = PayloadSource::Syntax;

PayloadSource openHexPayload(const char* hex) {
    return toReadableSource(encodePayload({SourceSyntax::Hex, hex}).bytes);
}

TEST(PayloadSource, EncodesJsonAsMsgpackAfterTheTypeByte) {
    const PayloadSource source{
        SourceSyntax::Msgpack,
        R"({"b": [1, -1, 200, 1.0, 18446744073709551615], "a": [true, null]})", 0};
    EXPECT_EQ(base::toHex(encodePayload(source).bytes),
              "0082a1629501ffccc8cb3ff0000000000000cfffffffffffffffffa16192c3c0");
}

TEST(PayloadSource, LocatesInvalidInput) {
    const auto error = [](SourceSyntax syntax, const std::string& text) {
        return encodePayload({syntax, text}).error.english();
    };
    EXPECT_EQ(error(SourceSyntax::Json, "{\n\"节点\": x}"), "Invalid JSON at line 2, column 7");
    EXPECT_EQ(error(SourceSyntax::Json, "[1"),
              "Invalid JSON at line 1, column 3: unexpected end of input");
    EXPECT_EQ(error(SourceSyntax::Msgpack, "\"\xff\""), "Invalid JSON at line 1, column 2");
    EXPECT_EQ(error(SourceSyntax::Msgpack, "[18446744073709551616]"),
              "Invalid integer at line 1, column 2: expected at most 64 bits");
    EXPECT_EQ(error(SourceSyntax::Msgpack, std::string(100'000, '[')),
              "Invalid JSON: too many values or nested levels");
    EXPECT_EQ(encodePayload({SourceSyntax::Hex, "01 2 03"}).errorOffset, 3u);
    EXPECT_EQ(encodePayload({SourceSyntax::Hex, "01 0x"}).errorOffset, 4u);
}

TEST(PayloadSource, KeepsTheNumberTypesOfMsgpack) {
    const char* hex = "0183a169d100c8a175ccc8a166cb4000000000000000";
    const PayloadSource source = openHexPayload(hex);
    EXPECT_EQ(source.text, R"({"i":200,"u":200,"f":2.0})");
    EXPECT_EQ(base::toHex(encodePayload(source).bytes), hex);
}

TEST(PayloadSource, OpensHexIfJsonWouldChangeAValueOrAType) {
    for (const char* hex : {
             "91 c40161",              // bin
             "91 a1ff",                // bytes in a string
             "91 d6ff00000001",        // timestamp
             "91 ca3f800000",          // float32
             "91 cb7ff8000000000000",  // NaN
             "81 0102",                // integer key
             "92 d100c8 ccc8",         // signed and unsigned
         }) {
        EXPECT_EQ(openHexPayload(hex).syntax, SourceSyntax::Hex) << hex;
    }
}

}  // namespace
}  // namespace swimscope::app_protocols
