#include "engine/app_protocols/payload/nested_fields.h"

#include <gtest/gtest.h>

#include "engine/app_protocols/limits.h"
#include "engine/app_protocols/payload/payload_source.h"
#include "engine/base/random.h"
#include "engine/base/redactor.h"

namespace swimscope::app_protocols {
namespace {

std::string showFields(base::BytesView payload) {
    return json::write(decodeWithFields(payload).value);
}

std::string wrapInJson(base::BytesView content) {
    return "[\"" + base::toBase64(content) + "\"]";
}

std::string showBase64(std::string_view content) {
    return showFields(base::asBytes(wrapInJson(base::asBytes(content))));
}

std::string showHexPayload(const char* hex) {
    return showFields(encodePayload({PayloadSource::Syntax::Hex, hex}).bytes);
}

TEST(NestedFields, ShowsTheContentOfBase64) {
    EXPECT_EQ(showBase64("*2\r\n$3\r\nGET\r\n$1\r\na\r\n"),
              R"([base64("*2\r\n$3\r\nGET\r\n$1\r\na\r\n")])");
    EXPECT_EQ(showBase64(R"({"a":1})"), R"([base64({"a":1})])");
    EXPECT_EQ(showBase64("\x81\xa5topic\xa7sensors"), R"([base64(msgpack({"topic":"sensors"}))])");
    EXPECT_EQ(showBase64(wrapInJson(base::asBytes("two levels deep"))),
              R"([base64([base64("two levels deep")])])");
}

TEST(NestedFields, PreviewEscapesAByteOnce) {
    const std::string payload = wrapInJson(base::asBytes("0\x07sensors/room-12/temperature \xff"));
    EXPECT_EQ(previewWithFields(base::asBytes(payload), 200).english(),
              R"([base64("0\x07sensors/room-12/temperature \xff")])");
}

TEST(NestedFields, LeavesWordsHashesAndIdsAlone) {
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

TEST(NestedFields, ShowsBinaryFieldsAndTimes) {
    EXPECT_EQ(showHexPayload("93 c40a 30080003612f62686921 c4040a000001 a77b2261223a317d"),
              R"([bytes("0\x08\x00\x03a/bhi!"),"0x0a000001",bytes({"a":1})])");
    // The first time is the result of Time.MarshalBinary().
    EXPECT_EQ(showHexPayload("92 af 010000000ee2cd56b9075bca0001e0 d6ff6b3b5fb9"),
              R"([time("2027-01-04T17:00:41.123456+08:00"),time("2027-01-04T09:00:41Z")])");
}

TEST(NestedFields, ShareOneBudget) {
    // Each byte of the innermost array becomes "false,".
    base::Bytes payload = base::toBytes("\xdc\x03\xe8" + std::string(1000, '\xc2'));
    for (int level = 0; level < 12; ++level) {
        payload = base::toBytes(wrapInJson(payload));
        const std::string shown = showFields(payload);
        EXPECT_LE(shown.size(), findDecodingBudget(payload.size()));
        EXPECT_EQ(shown.find("false") != std::string::npos, level < 4) << level;
    }
}

TEST(NestedFields, NeverRevealAKnownKey) {
    const base::Bytes key = base::toBytes("nested field key");
    base::registerKeys({&key, 1});
    const std::string inner = wrapInJson(base::asBytes("x=" + base::toBase64(key)));
    const std::string payload = wrapInJson(base::asBytes(inner));
    ASSERT_FALSE(base::containsKnownKey(payload));
    EXPECT_TRUE(containsKnownKeyInFields(base::asBytes(payload)));
    EXPECT_FALSE(base::containsKnownKey(showFields(base::asBytes(payload))));
    EXPECT_EQ(exposeFields(*toJsonSource(base::asBytes(payload))).text, payload);
    EXPECT_FALSE(
        containsKnownKeyInFields(base::asBytes(wrapInJson(base::asBytes("another sentence")))));
}

}  // namespace
}  // namespace swimscope::app_protocols
