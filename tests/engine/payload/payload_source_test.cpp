#include "engine/payload/payload_source.h"

#include <gtest/gtest.h>

#include "engine/payload/payload.h"
#include "engine/payload/payload_codec.h"

namespace swimscope::payload {
namespace {

using SourceSyntax = PayloadSource::Syntax;

PayloadSource toJsonOrHexSource(base::BytesView bytes) {
    return toOuterSource(bytes).value_or(toHexSource(bytes));
}

PayloadSource openHexPayload(const char* hex) {
    return toJsonOrHexSource(encodePayload({SourceSyntax::Hex, hex})->bytes);
}

/// Returns the payload in hex after its text was replaced, or the error.
std::string editHexPayload(const std::string& hex, const std::string& text) {
    PayloadSource source = openHexPayload(hex.c_str());
    source.text = text;
    const auto encoded = encodePayload(source);
    return encoded ? base::toHex(encoded->bytes) : encoded.error().text.english();
}

TEST(PayloadSource, EncodesJsonAsMsgpackAfterTheTypeByte) {
    const PayloadSource source{
        SourceSyntax::Msgpack,
        R"({"b": [1, -1, 200, 1.0, 18446744073709551615], "a": [true, null]})", 0};
    EXPECT_EQ(base::toHex(encodePayload(source)->bytes),
              "0082a1629501ffccc8cb3ff0000000000000cfffffffffffffffffa16192c3c0");
}

TEST(PayloadSource, EmptyInputNeverBecomesATypeByte) {
    for (const PayloadCodec& codec : listPayloadCodecs()) {
        const auto encoded = encodePayload({codec.syntax, "", 7});
        EXPECT_TRUE(!encoded || encoded->bytes.empty()) << codec.id;
    }
    EXPECT_TRUE(encodePayload({SourceSyntax::Hex, " \n", 7})->bytes.empty());
    EXPECT_EQ(encodePayload({SourceSyntax::Hex, "07"})->bytes, base::Bytes{7});
    EXPECT_EQ(encodePayload({SourceSyntax::Protobuf, "{}", 7})->bytes, base::Bytes{7});
}

TEST(PayloadSource, LocatesInvalidInput) {
    const auto error = [](SourceSyntax syntax, const std::string& text) {
        return encodePayload({syntax, text}).error().text.english();
    };
    EXPECT_EQ(error(SourceSyntax::Json, "{\n\"节点\": x}"),
              "Invalid JSON at line 2, column 7: expected a comma, or text in double quotes");
    EXPECT_EQ(error(SourceSyntax::Json, "[1"),
              "Invalid JSON at line 1, column 3: unexpected end of input");
    EXPECT_EQ(error(SourceSyntax::Msgpack, "\"\xff\""),
              R"(Invalid JSON at line 1, column 2: unexpected "\xff")");
    EXPECT_EQ(error(SourceSyntax::Msgpack, "[18446744073709551616]"),
              "Invalid value: expected an integer of at most 64 bits (line 1, column 2)");
    EXPECT_EQ(error(SourceSyntax::Msgpack, std::string(100'000, '[')),
              "Invalid JSON: too many values or nested levels");
    std::string manyValues(2 * json::kMaxValues, ',');
    for (std::size_t i = 0; i < manyValues.size(); i += 2) {
        manyValues[i] = '0';
    }
    EXPECT_EQ(readPayloadSource("msgpack([" + manyValues + "0])").error().text.english(),
              "Invalid JSON: too many values or nested levels");
    const std::string nested = R"({"1": "a\"]", "2": [{}, {"3:bytes": "f"}]})";
    EXPECT_EQ(encodePayload({SourceSyntax::Protobuf, nested}).error().offset, nested.find("\"3:"));
    EXPECT_EQ(encodePayload({SourceSyntax::Hex, "01 2 03"}).error().offset, 3u);
    EXPECT_EQ(encodePayload({SourceSyntax::Hex, "01 0x"}).error().offset, 4u);
}

TEST(PayloadSource, KeepsTheNumberTypesOfMsgpack) {
    const char* hex = "0183a169d100c8a175ccc8a166cb4000000000000000";
    const PayloadSource source = openHexPayload(hex);
    EXPECT_EQ(source.text, R"({"i":200,"u":200,"f":2.0})");
    EXPECT_EQ(base::toHex(encodePayload(source)->bytes), hex);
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
        EXPECT_EQ(base::toHex(encodePayload(source)->bytes), hex);
    }
}

TEST(PayloadSource, PrefersALengthPrefixToFieldsOutOfOrder) {
    // As a tag, the length 16 would start field 2, and field 1 would follow.
    EXPECT_TRUE(openHexPayload("10 0a0a0d616161616161616161 0801 1001").text.starts_with("[{"));
}

TEST(PayloadSource, WritesTheProtobufTypesThatCannotBeGuessed) {
    const PayloadSource source{SourceSyntax::Protobuf,
                               R"({"1:sint":-2,"2:packed":[1,300],"3":true,"4:fixed32":-1})"};
    EXPECT_EQ(base::toHex(encodePayload(source)->bytes), "0803120301ac02180125ffffffff");
    for (const char* text :
         {R"({"1":1.5})", R"({"id":1})", R"({"0":1})", R"({"1:int":1})", R"({"1":[[1]]})", "[1]",
          R"({"1":null})", R"({"1:bytes":"f"})", R"({"1:float":1e39})", R"({"1:packed":1})"}) {
        EXPECT_FALSE(encodePayload({SourceSyntax::Protobuf, text}).has_value()) << text;
    }
}

/// The struct Point{X: 22, Y: 33}.
const std::string kGobPointTypes =
    "1fff8103010105506f696e7401ff820001020101580104000101590104000000";
const std::string kGobPointValue = "07ff82012c014200";

TEST(PayloadSource, WritesGobWithTheTypesOfASample) {
    const std::string sample = "05" + kGobPointTypes + kGobPointValue;
    EXPECT_EQ(editHexPayload(sample, R"({"Y":-1})"), "05" + kGobPointTypes + "05ff82020100");
    EXPECT_EQ(openHexPayload((kGobPointTypes + "05ff82020100").c_str()).text, R"({"X":0,"Y":-1})");
    for (const char* text :
         {R"({"Y":1,"Z":1})", R"({"Y":1,"X":1.5})", R"({"Y":1,"X":9223372036854775808})"}) {
        EXPECT_TRUE(editHexPayload(sample, text).ends_with("(line 1, column 8)")) << text;
    }
    EXPECT_FALSE(encodePayload({SourceSyntax::Gob, "{}"}).has_value());
}

TEST(PayloadSource, NamesGobWithoutItsTypes) {
    const base::Bytes value = encodePayload({SourceSyntax::Hex, kGobPointValue})->bytes;
    EXPECT_EQ(decodePayload(value).describeFormat().english(),
              "gob without type definitions (guess)");
    EXPECT_EQ(toJsonOrHexSource(value).syntax, SourceSyntax::Hex);
}

TEST(PayloadSource, KeepsTheValuesOfEveryPayloadWithOneChangedByte) {
    for (const std::string& hex :
         {kGobPointTypes + kGobPointValue, std::string("0a0361626311000000000000f83f1a020801")}) {
        const base::Bytes original = encodePayload({SourceSyntax::Hex, hex})->bytes;
        for (std::size_t change = 0; change < 256 * original.size(); ++change) {
            base::Bytes bytes = original;
            bytes[change / 256] = static_cast<std::uint8_t>(change);
            const PayloadSource source = toJsonOrHexSource(bytes);
            const auto encoded = encodePayload(source);
            if (source.syntax == SourceSyntax::Gob && encoded) {
                ASSERT_EQ(toJsonOrHexSource(encoded->bytes).text, source.text)
                    << base::toHex(bytes);
            } else if (source.syntax == SourceSyntax::Protobuf) {
                ASSERT_EQ(encoded->bytes, bytes) << source.text;
            }
        }
    }
}

TEST(PayloadSource, KeepsTheMsgpackTypesThatJsonLacks) {
    EXPECT_EQ(editHexPayload("91 c40161", R"(["a","b"])"), "92c40161c40162");
    EXPECT_EQ(editHexPayload("91 a1ff", R"(["0xfe","0xff","a"])"), "93a1fea1ffa161");
    EXPECT_EQ(editHexPayload("91 a430786666", R"(["0xfe"])"), "91a430786665");
    EXPECT_EQ(editHexPayload("91 d6ff00000001", R"(["0xd6ff00000002"])"), "91d6ff00000002");
    EXPECT_EQ(editHexPayload("91 ca3f800000", "[2]"), "91ca40000000");
    EXPECT_EQ(editHexPayload("92 cb7ff8000000000000 01", "[null,2]"), "92cb7ff800000000000002");
    EXPECT_EQ(editHexPayload("81 0102", R"({"3":4,"1":2})"), "8203040102");
    // The remaining element does not take the types of the removed one.
    EXPECT_EQ(editHexPayload("92 81a176a161 81a176a1ff", R"([{"v":"0xff"}])"), "9181a176a1ff");
    EXPECT_EQ(editHexPayload("81 a161a1ff", R"({"b":"0xff"})"), "81a162a1ff");
    EXPECT_TRUE(editHexPayload("91 d6ff00000001", R"(["0xd6ff"])").starts_with("Invalid value"));
}

TEST(PayloadSource, KeepsTheTypeOfEachPositionOfAMsgpackStruct) {
    EXPECT_EQ(editHexPayload("93 d100c8 ccc8 01", "[200,200,2]"), "93d100c8ccc802");
    EXPECT_EQ(editHexPayload("92 a161 c40161", R"(["b","b"])"), "92a162c40162");
    EXPECT_EQ(editHexPayload("92 a1ff a430786666", R"(["0xff","0xff"])"), "92a1ffa430786666");
    EXPECT_EQ(editHexPayload("92 d100c8 ccc8", "[200]"), "91d100c8");
}

TEST(PayloadSource, KeepsEqualTextWithSeveralTypes) {
    EXPECT_EQ(editHexPayload("93 81a176d100c8 81a176ccc8 01", R"([{"v":200},{"v":200},2])"),
              "9381a176d100c881a176ccc802");
}

TEST(FieldNotation, WorksWithoutASample) {
    const auto encode = [](SourceSyntax syntax, const std::string& text) {
        return encodePayload({syntax, text})->bytes;
    };
    EXPECT_EQ(base::asText(encode(SourceSyntax::Json,
                                  R"x({"a": base64("\x00\"\r\n节"), "b": "bytes(\"x\")"})x")),
              R"x({"a": "ACINCuiKgg==", "b": "bytes(\"x\")"})x");
    EXPECT_EQ(
        base::toHex(encode(SourceSyntax::Msgpack, R"([bytes("\x00\xff"), "0xff", base64("a")])")),
        "93c40200ffa430786666a459513d3d");
    EXPECT_EQ(base::toHex(encode(SourceSyntax::Protobuf, R"({"1": [bytes("\xff"), bytes("")]})")),
              "0a01ff0a00");
}

TEST(FieldNotation, LocatesErrors) {
    const std::pair<std::string, std::size_t> inputs[] = {
        {R"([base64("\q")])", 9}, {R"([base64("\xf")])", 9}, {"[base64(\"a\nb\")]", 10},
        {R"([base64("a"])", 11},  {R"([base64(1)])", 8},     {R"({base64("a"): 1})", 1},
        {R"([base64("a)", 10},    {R"([1, bytes("a")])", 4}, {R"([base64("a"), x])", 14}};
    for (const auto& [text, offset] : inputs) {
        const auto encoded = encodePayload({SourceSyntax::Json, text});
        EXPECT_FALSE(encoded) << text;
        EXPECT_EQ(encoded.error().offset, offset) << text;
    }
}

PayloadSource openInEditor(const std::string& bytes) {
    return indentSource(toJsonSource(base::asBytes(bytes)).value());
}

TEST(FieldNotation, AnEditOfJsonChangesNothingElse) {
    const std::string head =
        R"({"n":1.50,"s":"\u003c \/","id":"01JH8ZK3T9ABCDEFGHJKMNPQRS","unpadded":"YSBsb25nZXIgc2VudGVuY2U","e":[],"Content":")";
    const auto makePayload = [&head](std::string_view command) {
        return head + base::toBase64(base::asBytes(command)) + "\"}\n";
    };
    PayloadSource source = openInEditor(makePayload("$3\r\nSET\r\n$1\r\na\r\n"));
    EXPECT_TRUE(source.text.ends_with(R"(  "e": [],
  "Content": base64("$3\r\nSET\r\n$1\r\na\r\n")
})")) << source.text;
    EXPECT_TRUE(encodePayload(source)->warning.empty());
    source.text.replace(source.text.find("SET"), 3, "APPEND");
    EXPECT_EQ(base::asText(encodePayload(source)->bytes),
              makePayload("$3\r\nAPPEND\r\n$1\r\na\r\n"));
    EXPECT_TRUE(encodePayload(source)->warning.english().starts_with(
        "The field \"Content\" had 16 bytes and now has 19."));
}

TEST(FieldNotation, IndentsReceivedJsonButNotTypedJson) {
    const PayloadSource source = openInEditor(R"({"a" : 1})");
    EXPECT_EQ(source.text, "{\n  \"a\": 1\n}");
    EXPECT_EQ(base::asText(encodePayload(source)->bytes), R"({"a" : 1})");
    EXPECT_EQ(indentSource({SourceSyntax::Json, "[1]"}).text, "[1]");
}

TEST(FieldNotation, EveryByteOfABinaryFieldSurvivesTheEditor) {
    for (int byte = 0; byte < 256; ++byte) {
        const std::string field = std::string("\xffsensors/kitchen") + static_cast<char>(byte);
        for (const std::string& payload :
             {"\x92\xc4\x11" + field + "\xa1x", "\x81\xa1k\xb1" + field, "\x12\x11" + field}) {
            const PayloadSource source = openInEditor(payload);
            ASSERT_NE(source.text.find("(\"\\xffsensors"), std::string::npos) << source.text;
            ASSERT_EQ(base::asText(encodePayload(source)->bytes), payload) << source.text;
        }
    }
}

TEST(PayloadSource, EveryOtherReadingHasTheSameBytes) {
    const auto listTexts = [](const char* hex, std::string_view cursor) {
        const base::Bytes bytes = encodePayload({SourceSyntax::Hex, hex})->bytes;
        const PayloadSource shown = toJsonOrHexSource(bytes);
        std::string texts;
        for (const auto& reading : listPayloadReadings(bytes, shown, shown.text.find(cursor))) {
            EXPECT_EQ(encodePayload(reading.source)->bytes, bytes) << reading.source.text;
            texts += reading.source.text;
        }
        return texts;
    };
    EXPECT_EQ(listTexts("0803 0805 1001", "5"), R"({"1:sint":[-2,-3],"2":1})");
    EXPECT_EQ(listTexts("1203 01ac02", "2"), R"({"2:packed":[1,300]})");
    EXPECT_EQ(listTexts("15 0000803f", "2"), R"({"2:fixed32":1065353216})");
    // Printable text wins the detection.
    EXPECT_EQ(listTexts("6869", ""), R"({"13":105})");
}

}  // namespace
}  // namespace swimscope::payload
