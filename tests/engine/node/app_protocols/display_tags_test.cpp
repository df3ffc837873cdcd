#include "engine/node/app_protocols/display_tags.h"

#include <gtest/gtest.h>

#include "engine/node/app_protocols/app_protocol.h"
#include "engine/node/app_protocols/limits.h"
#include "engine/node/app_protocols/tags.h"
#include "tests/support/sensor_schema.h"

namespace swimscope::app_protocols {
namespace {

Tags displayTagsOf(std::string_view meta) {
    return readDisplayTags(base::asBytes(meta));
}

TEST(DisplayTags, FlattensJson) {
    EXPECT_EQ(
        displayTagsOf(R"( {"zone": "a", "http": {"port": 80, "tls": true}, "ids": [1,{"x":2}]} )"),
        (Tags{
            {"zone", "a"}, {"http.port", "80"}, {"http.tls", "true"}, {"ids", R"([1,{"x":2}])"}}));
}

TEST(DisplayTags, FlattensMsgpack) {
    base::Bytes meta;
    ASSERT_TRUE(base::fromHex("82 a17a a161 a168 81 a170 50", meta));
    EXPECT_EQ(readDisplayTags(meta), (Tags{{"z", "a"}, {"h.p", "80"}}));
}

TEST(DisplayTags, NamedProtobufHasItsOmittedZeros) {
    const payload::SchemaRef schema = test::loadSensorSchema({"meta=Reading"});
    EXPECT_EQ(
        readDisplayTags(base::asBytes("\x0a\x01z"), schema),
        (Tags{
            {"room", "z"}, {"temp", "0"}, {"unit", "KELVIN"}, {"id", "0"}, {"is_stale", "false"}}));
    EXPECT_EQ(readDisplayTags({}, schema), Tags());
}

TEST(DisplayTags, DecodesEscapes) {
    EXPECT_EQ(displayTagsOf("{\"k\":\"\\\"\\n\\u003c\\u00e9\\ud83d\\ude00\"}"),
              (Tags{{"k", "\"\n<\xc3\xa9\xf0\x9f\x98\x80"}}));
}

TEST(DisplayTags, KeepsTags) {
    const Tags tags{{"role", "web"}};
    EXPECT_EQ(readDisplayTags(encodeTagMap(tags)), tags);
    EXPECT_EQ(displayTagsOf("role=web"), tags);
}

TEST(DisplayTags, PrefersJsonToTagText) {
    EXPECT_EQ(displayTagsOf(R"({"key":"YQ=="})"), (Tags{{"key", "YQ=="}}));
}

TEST(DisplayTags, DoesNotAffectTagsOfDiagnosis) {
    EXPECT_TRUE(readTags(base::asBytes(std::string_view(R"({"role":"consul"})"))).empty());
}

TEST(DisplayTags, RejectsMalformedJson) {
    for (const char* json :
         {R"({"a":1,})", R"({"a":1}x)", R"({"a":yes})", R"({"a":"\q"})", "[1]"}) {
        EXPECT_TRUE(displayTagsOf(json).empty()) << json;
    }
    const std::string_view valid = "{\"a\":{\"b\":[1,\"\\u00e9\\n\"]},\"c\":null}";
    for (std::size_t length = 0; length < valid.size(); ++length) {
        EXPECT_TRUE(displayTagsOf(valid.substr(0, length)).empty()) << length;
    }
}

TEST(DisplayTags, EnforcesLimits) {
    std::string nested = "1";
    for (std::size_t depth = 1; depth <= kMaxMetaDepth + 1; ++depth) {
        nested = "{\"a\":" + nested + "}";
        EXPECT_EQ(displayTagsOf(nested).empty(), depth > kMaxMetaDepth);
    }
    std::string members;
    for (std::size_t count = 1; count <= kMaxMetaFields + 1; ++count) {
        members += (count == 1 ? "\"" : ",\"") + std::to_string(count) + "\":0";
        EXPECT_EQ(displayTagsOf("{" + members + "}").size(), count > kMaxMetaFields ? 0 : count);
    }
    EXPECT_TRUE(displayTagsOf("{\"a\":\"" + std::string(kMaxMetaBytes, 'x') + "\"}").empty());
}

}  // namespace
}  // namespace swimscope::app_protocols
