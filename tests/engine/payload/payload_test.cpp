#include "engine/payload/payload.h"

#include <gtest/gtest.h>

#include "engine/common/base/redactor.h"
#include "engine/node/app_protocols/display_tags.h"
#include "engine/node/app_protocols/serf/serf_codec.h"

namespace swimscope::payload {
namespace {

base::Bytes parseHex(std::string_view hex) {
    base::Bytes bytes;
    EXPECT_TRUE(base::fromHex(hex, bytes));
    return bytes;
}

std::string previewHex(std::string_view hex) {
    return previewPayload(parseHex(hex), 200).english();
}

TEST(Payload, BinaryPreviewOmitsPrintablePartOfKey) {
    const std::string key = "ff736563726574fe736563726574fdfc";
    base::registerKeys(std::vector<base::Bytes>{parseHex(key)});
    EXPECT_TRUE(previewHex("c1c1" + key).ends_with("|..****************|"));
}

TEST(Payload, DecodesEachFormatAfterATypeByte) {
    for (const int type : {0, 1, 7, 10}) {
        base::Bytes bytes = parseHex("82a34b6579a5636f6c6f72a556616c7565a3726564");
        bytes.insert(bytes.begin(), static_cast<std::uint8_t>(type));
        EXPECT_EQ(previewPayload(bytes, 200).english(), R"({"Key":"color","Value":"red"} · type )" +
                                                            std::to_string(type) +
                                                            " + msgpack (guess)");
    }
    EXPECT_EQ(previewHex("017b226b6579223a22636f6c6f72227d"),
              R"-({"key":"color"} · type 1 + JSON (guess))-");
    EXPECT_EQ(previewHex("00 0801"), R"-({"1":1} · type 0 + protobuf (guess))-");
    EXPECT_EQ(previewHex("01 68656c6c6f"), "hello · type 1 + text (guess)");
    EXPECT_EQ(decodePayload(base::asBytes(R"(d{"a":1})")).typeByte, 'd');
}

TEST(Payload, DecodesProtobufWithoutASchema) {
    EXPECT_EQ(previewHex("0a05636f6c6f7212037265641a026e31"),
              R"-({"1":"color","2":"red","3":"n1"} · protobuf (guess))-");
    // A message of Docker's NetworkDB.
    EXPECT_EQ(
        previewHex("0801121e080110241a0c316131366263336663323138220a66726f6e74656e643238"),
        R"-({"1":1,"2":{"1":1,"2":36,"3":"1a16bc3fc218","4":"frontend28"}} · protobuf (guess))-");
    EXPECT_EQ(previewHex("0801 0802 1202ffff"),
              R"-({"1":[1,2],"2:bytes":"ffff"} · protobuf (guess))-");
}

TEST(Payload, WholeFloatDiffersFromInteger) {
    EXPECT_EQ(previewHex("93 01 cb3ff0000000000000 ca3f800000"), "[1,1.0,1.0] · msgpack");
}

TEST(Payload, FormatMustConsumeTheWholePayload) {
    for (const char* hex : {"81a16101ff", "0a05636f", "7b7d00ff", "ff7b2261223a"}) {
        EXPECT_FALSE(decodePayload(parseHex(hex)).isStructured()) << hex;
    }
}

TEST(Payload, ScalarsAndPrintableTextAreText) {
    // "(1" and "hi" are also protobuf messages with one varint.
    for (const char* text : {"42", "\"quoted\"", "true", "(1", "hi"}) {
        EXPECT_EQ(decodePayload(base::asBytes(text)).format, DecodedPayload::Format::Text) << text;
    }
    EXPECT_EQ(previewHex("cdffff"), "cd ff ff");
}

TEST(Payload, PreviewEscapesLineBreaksAndTabs) {
    EXPECT_EQ(previewPayload(base::asBytes("\thi\n"), 200).english(), R"(\thi\n)");
}

TEST(Payload, BinaryPreviewShowsEmbeddedText) {
    EXPECT_EQ(previewHex("ffff 4d657461 ff"), "ff ff 4d 65 74 61 ff |..Meta.|");
}

TEST(Payload, ShortPreviewDoesNotDecodeALargePayload) {
    base::Bytes array = parseHex("dc1000");
    array.resize(array.size() + 0x1000);
    EXPECT_TRUE(previewPayload(array, 200).english().starts_with("[0,0"));
    array = parseHex("dcffff");
    array.resize(array.size() + 0xffff);
    EXPECT_TRUE(previewPayload(array, 200).english().starts_with("dc ff ff 00"));
}

TEST(Payload, ShortPreviewIsTheStartOfALongOne) {
    for (const char* hex : {"94009201029093919103a16104", "83a16192c001a16281a163c403000102a16480",
                            "08010802080312050a03616263", "5b302c5b312c5b5d5d2c7b2261223a327d5d"}) {
        const base::Bytes bytes = parseHex(hex);
        const std::string whole = previewPayloadTree(bytes, 1000).english();
        const std::string line = whole.substr(0, whole.find(" · "));
        ASSERT_TRUE(line.starts_with('[') || line.starts_with('{')) << whole;
        for (std::size_t length = 1; length < line.size(); ++length) {
            EXPECT_EQ(previewPayloadTree(bytes, length).english(),
                      line.substr(0, length) + "…" + whole.substr(line.size()));
        }
    }
}

TEST(Payload, ShortPreviewChecksTheValuesThatItOmits) {
    // The last element is a map with an array as its key.
    EXPECT_FALSE(previewPayloadTree(parseHex("95000000008190c0"), 2).english().contains("msgpack"));
    EXPECT_TRUE(previewPayloadTree(parseHex("95000000008100c0"), 2).english().contains("msgpack"));
}

TEST(Payload, NeverShowsKeys) {
    app_protocols::SerfQuery query;
    query.name = "_serf_install-key";
    query.payload = base::toBytes("0123456789abcdef");
    EXPECT_EQ(previewPayload(encode(query), 200).english(), "gossip keys (redacted)");
    EXPECT_FALSE(decodePayload(encode(query)).isStructured());
}

TEST(Payload, MetadataCanHaveATypeByte) {
    EXPECT_EQ(app_protocols::readDisplayTags(base::asBytes("\x01{\"zone\":\"a\"}")),
              (app_protocols::Tags{{"zone", "a"}}));
}

}  // namespace
}  // namespace swimscope::payload
