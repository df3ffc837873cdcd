#include "engine/app_protocols/payload_source.h"

#include <gtest/gtest.h>

#include "engine/app_protocols/payload.h"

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

TEST(PayloadSource, RestoresTheBytesOfProtobuf) {
    for (const auto& [hex, text] : std::initializer_list<std::pair<std::string, std::string>>{
             {"09000000000000f83f15cdcccc3d", R"({"1:double":1.5,"2:float":0.1})"},
             {"0907000000000000001507000000", R"({"1:fixed64":7,"2:fixed32":7})"},
             {"08ffffffffffffffffff01", R"({"1":-1})"},
             {"100108021003", R"({"2":1,"1":2,"2":3})"},
             {"12060208010208021a00", R"({"2:delimited":[{"1":1},{"1":2}],"3":""})"},
             {"020801020802", R"([{"1":1},{"1":2}])"},
             // As a message, these bytes would lose the padding of their varint.
             {"0a03088100", R"({"1:bytes":"088100"})"}}) {
        const PayloadSource source = openHexPayload(hex.c_str());
        EXPECT_EQ(source.text, text);
        EXPECT_EQ(base::toHex(encodePayload(source).bytes), hex);
    }
}

TEST(PayloadSource, PrefersALengthPrefixToFieldsOutOfOrder) {
    // As a tag, the length 16 would start field 2, and field 1 would follow.
    EXPECT_TRUE(openHexPayload("10 0a0a0d616161616161616161 0801 1001").text.starts_with("[{"));
}

TEST(PayloadSource, WritesTheProtobufTypesThatCannotBeGuessed) {
    const PayloadSource source{SourceSyntax::Protobuf,
                               R"({"1:sint":-2,"2:packed":[1,300],"3":true,"4:fixed32":-1})"};
    EXPECT_EQ(base::toHex(encodePayload(source).bytes), "0803120301ac02180125ffffffff");
    for (const char* text :
         {R"({"1":1.5})", R"({"id":1})", R"({"0":1})", R"({"1:int":1})", R"({"1":[[1]]})", "[1]",
          R"({"1":null})", R"({"1:bytes":"f"})", R"({"1:float":1e39})", R"({"1:packed":1})"}) {
        EXPECT_FALSE(encodePayload({SourceSyntax::Protobuf, text}).error.empty()) << text;
    }
}

/// The struct Point{X: 22, Y: 33}.
const std::string kGobPointTypes =
    "1fff8103010105506f696e7401ff820001020101580104000101590104000000";
const std::string kGobPointValue = "07ff82012c014200";

TEST(PayloadSource, WritesGobWithTheTypesOfASample) {
    PayloadOptions options;
    ASSERT_TRUE(options.set("--sample", "05" + kGobPointTypes + kGobPointValue));
    EXPECT_EQ(base::toHex(*options.encode(R"({"Y":-1})")), "05" + kGobPointTypes + "05ff82020100");
    EXPECT_EQ(openHexPayload((kGobPointTypes + "05ff82020100").c_str()).text, R"({"X":0,"Y":-1})");
    for (const char* text : {R"({"Z":1})", R"({"X":1.5})", R"({"X":9223372036854775808})", "[]"}) {
        EXPECT_FALSE(options.encode(text)) << text;
    }
    EXPECT_FALSE(encodePayload({SourceSyntax::Gob, "{}"}).error.empty());
}

TEST(PayloadSource, NamesGobWithoutItsTypes) {
    const base::Bytes value = encodePayload({SourceSyntax::Hex, kGobPointValue}).bytes;
    EXPECT_EQ(decodePayload(value).describeFormat().english(),
              "gob without type definitions (guess)");
    EXPECT_EQ(toReadableSource(value).syntax, SourceSyntax::Hex);
}

TEST(PayloadSource, KeepsTheValuesOfEveryPayloadWithOneChangedByte) {
    for (const std::string& hex :
         {kGobPointTypes + kGobPointValue, std::string("0a0361626311000000000000f83f1a020801")}) {
        const base::Bytes original = encodePayload({SourceSyntax::Hex, hex}).bytes;
        for (std::size_t change = 0; change < 256 * original.size(); ++change) {
            base::Bytes bytes = original;
            bytes[change / 256] = static_cast<std::uint8_t>(change);
            const PayloadSource source = toReadableSource(bytes);
            const EncodedPayload encoded = encodePayload(source);
            if (source.syntax == SourceSyntax::Gob && encoded.error.empty()) {
                ASSERT_EQ(toReadableSource(encoded.bytes).text, source.text) << base::toHex(bytes);
            } else if (source.syntax == SourceSyntax::Protobuf) {
                ASSERT_EQ(encoded.bytes, bytes) << source.text;
            }
        }
    }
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
