#include "engine/apps/message_kind.h"

#include "engine/apps/alertmanager/alertmanager.h"
#include "engine/apps/serf/serf_codec.h"
#include "engine/apps/serf/serf_key_codec.h"
#include "tests/engine/apps/vectors.h"
#include "tests/support/alertmanager_state.h"
#include "tests/support/serf_messages.h"

namespace swimscope::apps {
namespace {

TEST(MessageKind, DescribesContentTypes) {
    EXPECT_EQ(describeContentType("text/plain"), "text");
    EXPECT_EQ(describeContentType("application/json"), "JSON");
    EXPECT_EQ(describeContentType(""), "bytes");
    EXPECT_EQ(describeContentType("image/png"), "image/png");
}

TEST(MessageKind, RecognizesKnownApplications) {
    const auto contents = vectorFile("captures_alertmanager.json");
    for (const auto& vector : contents["vectors"]) {
        if (vector["name"] == "part-silence") {
            EXPECT_EQ(describeRawMessage(bytesFromHex(vector["part_hex"])), "Alertmanager silence");
        }
    }
    EXPECT_EQ(describeRawMessage(bytesFromHex("0a036e666c")), "Alertmanager notification log");
    EXPECT_EQ(describeRawMessage(test::encodePart({"silences:1", {}})), "Grafana silence");
    auto serf = serfVectors("head");
    EXPECT_EQ(describeRawMessage(serf["query"]), "Serf query");
    EXPECT_EQ(describeRawMessage(serf["join-intent"]), "Serf join intent");
    EXPECT_EQ(describeRawMessage(serf["relay"]), "Serf relay");
}

TEST(MessageKind, FallsBackToTextOrBytes) {
    EXPECT_EQ(describeRawMessage(base::asBytes("hello")), "text");
    EXPECT_EQ(describeRawMessage(base::Bytes{0x00, 0x80 + 1}), "bytes");
    EXPECT_EQ(describeRawMessage(base::Bytes{0xff, 0xfe}), "bytes");
}

TEST(MessageKind, DetectsMessagesWithKeys) {
    SerfQuery query;
    query.name = "_serf_use-key";
    EXPECT_TRUE(containsKeys(encode(query)));
    query.name = "uptime";
    EXPECT_FALSE(containsKeys(encode(query)));
    SerfQueryResponse response;
    response.payload = encode(SerfKeyResponse{true, "", {"a"}, "a"});
    EXPECT_TRUE(containsKeys(encode(response)));
    EXPECT_TRUE(containsKeys(encode(SerfRelay{{10, 0, 0, 1}, 1, "", "n", encode(response)})));
    EXPECT_FALSE(containsKeys(base::asBytes("hello")));
    EXPECT_FALSE(containsKeys({}));
    EXPECT_TRUE(containsKeys(base::Bytes{7, 0x81, 0xa3, 'K', 'e', 'y', 0xa1, 'k'}));
    EXPECT_FALSE(containsKeys(base::Bytes{7, 0x81, 0xa1, 'a', 0x01}));
}

}  // namespace
}  // namespace swimscope::apps
