#include <gtest/gtest.h>

#include "engine/common/base/random.h"
#include "engine/common/base/redactor.h"
#include "engine/payload/limits.h"
#include "engine/payload/payload.h"
#include "engine/payload/payload_source.h"

namespace swimscope::payload {
namespace {

std::string showFields(base::BytesView payload) {
    return json::write(decodePayloadTree(payload).value);
}

std::string wrapInJson(base::BytesView content) {
    return "[\"" + base::toBase64(content) + "\"]";
}

std::string showBase64(std::string_view content) {
    return showFields(base::asBytes(wrapInJson(base::asBytes(content))));
}

std::string showHexPayload(const char* hex) {
    return showFields(encodePayload({PayloadSource::Syntax::Hex, hex})->bytes);
}

base::Bytes parseTreeHex(const std::string& hex) {
    return encodePayload({PayloadSource::Syntax::Hex, hex})->bytes;
}

/// Returns the payload in hex, or the error.
std::string sendText(const std::string& text, const SourceOptions& options = {}) {
    const auto source = readPayloadSource(text, options);
    if (!source) {
        return source.error().text.english();
    }
    const auto encoded = encodePayload(*source);
    return encoded ? base::toHex(encoded->bytes) : encoded.error().text.english();
}

/// Replaces `from` in the editor's text, and returns the payload or the error.
std::string editTree(std::string_view payload, std::string_view from, std::string_view to) {
    PayloadSource source = indentSource(toJsonSource(base::asBytes(payload)).value());
    source.text.replace(source.text.find(from), from.size(), to);
    const auto encoded = encodePayload(source);
    return encoded ? std::string(base::asText(encoded->bytes)) : encoded.error().text.english();
}

TEST(PayloadTree, CopiedTextAndPreviewsRestoreEveryType) {
    const std::pair<std::string, std::string> payloads[] = {
        {"0182a14d8107a26f6ba24950c4040a000001",
         R"(type(1,msgpack({"M":{7:"ok"},"IP":bytes(hex("0a000001"))})))"},
        {"94d100c8ccc8cc0505", "msgpack([int(200),200,uint(5),5])"},
        {"94ca3fc00000ca7f7fffffca15ae43fdcbfff0000000000000",
         R"(msgpack([float32(1.5),float32(3.4028235e+38),float32(7.038530691851209e-26),float64("-Infinity")]))"},
        {"93a1ffc40161d505ff00", R"(msgpack([string(hex("ff")),bytes("a"),ext(5,hex("ff00"))]))"},
        {"83c40161c0c3c0a1ffc0", R"(msgpack({bytes("a"):null,true:null,string("\xff"):null}))"},
        {"92d6ff6b3b5fb9af010000000ee2cd56b9075bca000000",
         R"(msgpack([time("2027-01-04T09:00:41Z"),string(time("2027-01-04T09:00:41.123456+00:00"))]))"},
        {"91a45c783431", R"(msgpack(["\\x41"]))"},
        {"080112077b2261223a317d", R"(protobuf({"1":1,"2":bytes({"a":1})}))"},
        {"5b2265794a68496a6f786651225d", R"(json([unpaddedBase64({"a":1})]))"},
        {"5b22ff225d", R"(json([string(hex("ff"))]))"},
        {"0a7b2261223a317d", R"(type(10,json({"a":1})))"},
        {"91c4030a5b5d", R"(msgpack([bytes("\n[]")]))"},
        {"686578282230302229", R"x(text("hex(\"00\")"))x"},
        {"ff00fe", R"(hex("ff00fe"))"},
        {"0168656c6c6f", R"(type(1,text("hello")))"},
        {"7b2261223a20317d", R"({"a": 1})"}};
    for (const auto& [hex, text] : payloads) {
        const base::Bytes bytes = parseTreeHex(hex);
        EXPECT_EQ(toSelfContainedText(bytes), text);
        EXPECT_EQ(sendText(text), hex);
        EXPECT_EQ(sendText(text, {.sample = bytes}), hex);
        EXPECT_EQ(sendText(previewPayloadTree(bytes, 500).english()), hex);
    }
}

TEST(PayloadTree, CopiedTextIsNeverMisread) {
    for (const char* payload :
         {"hello", "msgpack([1])", "{7:1}", "[INFO] Starting…", "f(x)", "\xff\xfe"}) {
        EXPECT_EQ(sendText(toSelfContainedText(base::asBytes(payload))),
                  base::toHex(base::asBytes(payload)));
    }
    EXPECT_EQ(toSelfContainedText(base::asBytes("[INFO] Starting…")), "[INFO] Starting…");
    EXPECT_EQ(sendText("hex(1)", {PayloadSource::Syntax::Text}), "686578283129");
}

TEST(PayloadTree, RefusesTextThatCouldSendSomethingElse) {
    const std::pair<std::string, std::string> errors[] = {
        {R"({"a":bytes("x")})", "names no format"},
        {"type(1,[1])", "names no format"},
        {"type(256,json([1]))", "line 1, column 6"},
        {R"({"a":"b… · msgpack)", "shortened"},
        {R"({"a":"b... · msgpack)", "shortened"},
        {R"({"a":tr…)", "shortened"},
        {R"({"a":1} · msg…)", "shortened"},
        {R"({"a":1} ·…)", "shortened"},
        {R"({"a":1}…)", "shortened"},
        {R"({"a":1,} · msgpack)", "line 1, column 8"},
        {R"(msgpack(["****************"]))", "masked"},
        {R"(msgpack([bytes(gob({}))]))", "without the types"},
        {"msgpack([\nbytes(protobuf({\"x\":1}))])", "(line 2, column 17)"},
        {R"(msgpack([time("2027-02-30T00:00:00Z")]))", "a time such as"},
        {R"(msgpack([time("2027-01-04T09:30:00Z+01:00")]))", "a time such as"},
        {R"(msgpack([time("2027-01-04T09:30 UTC+01:00")]))", "a time such as"},
        {R"(msgpack([time("2027-01-04T09:30Z")]))", "a time such as"},
        {R"(msgpack([time("2027-01-04T09:30:00+0100")]))", "a time such as"},
        {R"(msgpack([time("2027-01-04T09:30:00")]))", "a time such as"},
        {R"(msgpack([binary("a")]))", "expected bytes"},
        {"json([base64([base64([base64([base64([base64([base64([base64([base64([base64([])])])])])]"
         ")])])])])",
         "levels"}};
    for (const auto& [text, error] : errors) {
        EXPECT_NE(sendText(text).find(error), std::string::npos) << text << ": " << sendText(text);
    }
    EXPECT_TRUE(
        sendText("msgpack([])", {PayloadSource::Syntax::Json}).starts_with("Invalid format"));
    EXPECT_TRUE(sendText("type(1,json([]))", {.typeByte = 2}).starts_with("Invalid type byte"));
}

TEST(PayloadTree, AnEditChangesOnlyItsFieldAndTheEnclosingLengths) {
    using namespace std::string_literals;
    const auto makePayload = [](const std::string& room) {
        const std::string json =
            "{ \"s\" : \"\\u003c\\/\",\t\"n\":[-0, 1.50 ], \"room\":\"" + room + "\"}\n";
        const std::string protobuf = "\x08\x01\x12"s + static_cast<char>(json.size()) + json;
        const std::string msgpack = "\xde\x00\x02\xd9\x01n\xcd\x00\x01\xa1p\xc5\x00"s +
                                    static_cast<char>(protobuf.size()) + protobuf;
        return " [ 1e3 ,\"" + base::toBase64(base::asBytes(msgpack)) + "\"]";
    };
    EXPECT_EQ(editTree(makePayload("blue"), "blue", "yellow"), makePayload("yellow"));
}

TEST(PayloadTree, ElementsKeepTheirBytesWhenOthersAreAddedOrRemoved) {
    EXPECT_EQ(editTree("\x93\xd0\x01\xd0\x02\xd0\x03", "1,", ""), "\x92\xd0\x02\xd0\x03");
    EXPECT_EQ(editTree("\x92\xd0\x01\xd0\x02", "1,", "7,1,"), "\x93\x07\xd0\x01\xd0\x02");
    EXPECT_EQ(editTree(R"(["\u0061", "\u0062"])", "\"a\",", "1,\"a\","),
              R"([1, "\u0061", "\u0062"])");
}

TEST(PayloadTree, EditsNestedGobWithTheTypesOfItsField) {
    const std::string head =
        "91c4281fff8103010105506f696e7401ff82000102010158010400010159010400000007ff8201";
    const base::Bytes edited =
        base::toBytes(editTree(base::asText(parseTreeHex(head + "2c014200")), "22", "1"));
    EXPECT_EQ(base::toHex(edited), head + "02014200");
}

TEST(PayloadTree, AnEditOfGobLeavesTheDefinitionsOfInterfacesInPlace) {
    // Go's encoding of E{Op: []any{Put{K: "blue", V: P{X: 1}}, P{X: 2}}, N: 3}.
    const std::string payload(base::asText(parseTreeHex(
        "1c7f030101014501ff8000010201024f7001ff820001014e01040000001cff810201010e5b5d696e74657266"
        "616365207b7d01ff8200011000002aff800102086d61696e2e507574ff830301010350757401ff8400010201"
        "014b010c0001015601100000003eff84230104626c756501066d61696e2e50ff85030101015001ff86000101"
        "010158010400000007ff860301020000066d61696e2e50ff8603010400010600")));
    std::string expected = payload;
    expected.replace(expected.find("blue"), 4, "pink");
    EXPECT_EQ(editTree(payload, "blue", "pink"), expected);

    // The removed element contained the definition that the remaining one needs.
    PayloadSource source = toJsonSource(base::asBytes(payload)).value();
    source.text = R"({"Op":[{"type":"main.P","value":{"X":2}}],"N":3})";
    EXPECT_EQ(showFields(encodePayload(source)->bytes), source.text);
}

TEST(PayloadTree, ASampleSuppliesTheTypesOfTheOuterForm) {
    EXPECT_EQ(sendText(R"({"7":"0x0a000002"})", {.sample = parseTreeHex("018107c4040a000001")}),
              "018107c4040a000002");
}

TEST(PayloadTree, ShowsTheContentOfBase64) {
    EXPECT_EQ(showBase64("*2\r\n$3\r\nGET\r\n$1\r\na\r\n"),
              R"([base64("*2\r\n$3\r\nGET\r\n$1\r\na\r\n")])");
    EXPECT_EQ(showBase64(R"({"a":1})"), R"([base64({"a":1})])");
    EXPECT_EQ(showBase64("\x81\xa5topic\xa7sensors"), R"([base64(msgpack({"topic":"sensors"}))])");
    EXPECT_EQ(showBase64(wrapInJson(base::asBytes("two levels deep"))),
              R"([base64([base64("two levels deep")])])");
}

TEST(PayloadTree, PreviewEscapesAByteOnce) {
    const std::string payload = wrapInJson(base::asBytes("0\x07sensors/room-12/temperature \xff"));
    EXPECT_EQ(previewPayloadTree(base::asBytes(payload), 200).english(),
              R"([base64("0\x07sensors/room-12/temperature \xff")] · JSON)");
}

TEST(PayloadTree, APreviewOfBinaryDataIsSentExactlyOrNotAtAll) {
    for (const std::string hex : {"ffff4d657461205c7834312022000aff", "ff00fe01fd02fc03fb04fa05"}) {
        const base::Bytes bytes = parseTreeHex(hex);
        EXPECT_EQ(sendText(previewPayloadTree(bytes, 200).english()), hex);
        const std::string shortened = previewPayloadTree(bytes, 20).english();
        EXPECT_FALSE(readPayloadSource(shortened)) << shortened;
    }
}

TEST(PayloadTree, LeavesWordsHashesAndIdsAlone) {
    std::string text =
        R"(["YWJj","internationalization","paymentservice04","01JH8ZK3T9ABCDEFGHJKMNPQRS",)"
        R"("d41d8cd98f00b204e9800998ecf8427e","CgtoZWxsbyB3b3JsZBABGAI=")";
    base::Random random(1);
    for (int i = 0; i < 2000; ++i) {
        base::Bytes hash(i % 2 == 0 ? 16 : 32);
        random.fill(hash);
        text += ",\"" + base::toBase64(hash) + '"';
    }
    text += ']';
    EXPECT_EQ(showFields(base::asBytes(text)), text);
}

TEST(PayloadTree, ShowsBinaryFieldsAndTimes) {
    EXPECT_EQ(showHexPayload("93 c40a 30080003612f62686921 c4040a000001 a77b2261223a317d"),
              R"([bytes("0\x08\x00\x03a/bhi!"),bytes(hex("0a000001")),string({"a":1})])");
    // The first time is the result of Time.MarshalBinary().
    EXPECT_EQ(showHexPayload("92 af 010000000ee2cd56b9075bca0001e0 d6ff6b3b5fb9"),
              R"([string(time("2027-01-04T17:00:41.123456+08:00")),time("2027-01-04T09:00:41Z")])");
}

TEST(PayloadTree, ShareOneBudget) {
    // Each byte of the innermost array becomes "false,".
    base::Bytes payload = base::toBytes("\xdc\x03\xe8" + std::string(1000, '\xc2'));
    for (int level = 0; level < 12; ++level) {
        payload = base::toBytes(wrapInJson(payload));
        const std::string shown = showFields(payload);
        EXPECT_LE(shown.size(), findDecodingBudget(payload.size()));
        EXPECT_EQ(shown.find("false") != std::string::npos, level < 4) << level;
    }
}

TEST(PayloadTree, NeverRevealAKnownKey) {
    const base::Bytes key = base::toBytes("nested field key");
    base::registerKeys({&key, 1});
    const std::string inner = wrapInJson(base::asBytes("x=" + base::toBase64(key)));
    const std::string payload = wrapInJson(base::asBytes(inner));
    ASSERT_FALSE(base::containsKnownKey(payload));
    EXPECT_TRUE(containsKnownKeyInFields(base::asBytes(payload)));
    EXPECT_FALSE(base::containsKnownKey(showFields(base::asBytes(payload))));
    PayloadSource source = toJsonSource(base::asBytes(payload)).value();
    EXPECT_FALSE(base::containsKnownKey(source.text));
    // The sample supplies the key of an unedited field.
    source.text.insert(1, "1,");
    EXPECT_EQ(base::asText(encodePayload(source)->bytes), "[1," + payload.substr(1));
    source.text.replace(source.text.find("x="), 1, "y");
    EXPECT_TRUE(encodePayload(source).error().text.english().starts_with("Cannot send a masked"));
    EXPECT_TRUE(
        sendText(toSelfContainedText(base::asBytes(payload))).starts_with("Cannot send a masked"));
    EXPECT_FALSE(
        containsKnownKeyInFields(base::asBytes(wrapInJson(base::asBytes("another sentence")))));
}

}  // namespace
}  // namespace swimscope::payload
