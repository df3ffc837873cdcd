#include "engine/node/app_protocols/tags.h"

#include "engine/node/app_protocols/app_protocol.h"
#include "tests/engine/node/app_protocols/vectors.h"

namespace swimscope::app_protocols {
namespace {

TEST(Tags, TagMapMatchesSerfEncoding) {
    for (const char* generation : {"head", "v0.2.2"}) {
        auto vectors = serfVectors(generation);
        EXPECT_EQ(encodeTagMap({{"role", "web"}}), vectors["tags-role-dc"]);
        EXPECT_EQ(encodeTagMap({}), vectors["tags-empty"]);
        EXPECT_EQ(readTags(vectors["tags-role-dc"]), (Tags{{"role", "web"}}));
        EXPECT_EQ(readTags(vectors["tags-empty"]), Tags{});
        EXPECT_EQ(readTags(vectors["tags-proto2-role-only"]), Tags{});
    }
}

TEST(Tags, TruncatedMapYieldsLeadingTags) {
    base::Bytes meta = encodeTagMap({{"a", "1"}, {"b", "2"}});
    meta.pop_back();
    EXPECT_EQ(readTags(meta), (Tags{{"a", "1"}}));
}

TEST(Tags, LargeMapRoundTrips) {
    Tags tags;
    for (int i = 0; i < 20; ++i) {
        tags["tag" + std::to_string(i)] = "v";
    }
    EXPECT_EQ(readTags(encodeTagMap(tags)), tags);
}

TEST(Tags, PlainTextRoundTrips) {
    const auto meta = encodeTagText({{"dc", "lab"}, {"url", "a=b"}, {"z", ""}});
    ASSERT_TRUE(meta);
    EXPECT_EQ(base::asText(*meta), "dc=lab url=a=b z=");
    EXPECT_EQ(readTags(*meta), (Tags{{"dc", "lab"}, {"url", "a=b"}, {"z", ""}}));
}

TEST(Tags, RejectsTagsThatCannotBeEncodedAsText) {
    EXPECT_FALSE(encodeTagText({{"", "x"}}));
    EXPECT_FALSE(encodeTagText({{"a=b", "x"}}));
    EXPECT_FALSE(encodeTagText({{"a b", "x"}}));
    EXPECT_FALSE(encodeTagText({{"a", "x y"}}));
}

TEST(Tags, OtherMetadataHasNoTags) {
    EXPECT_TRUE(readTags({}).empty());
    EXPECT_TRUE(readTags(base::asBytes("hello")).empty());
    EXPECT_TRUE(readTags(base::asBytes("a=1 hello")).empty());
    EXPECT_TRUE(readTags(base::asBytes("=1")).empty());
    EXPECT_TRUE(readTags(base::Bytes{0x01, '=', 0x02}).empty());
}

TEST(Tags, EmptyMapIsNotDisplayed) {
    EXPECT_TRUE(displayableMeta(encodeTagMap({})).empty());
    const base::Bytes tagged = encodeTagMap({{"a", "1"}});
    EXPECT_TRUE(base::equal(displayableMeta(tagged), tagged));
    EXPECT_TRUE(base::equal(displayableMeta(base::asBytes("x")), base::asBytes("x")));
}

}  // namespace
}  // namespace swimscope::app_protocols
