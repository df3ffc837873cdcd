#include "engine/node/app_protocols/message_kind.h"

#include "engine/node/app_protocols/serf/serf_codec.h"
#include "engine/node/app_protocols/serf/serf_key_codec.h"
#include "engine/payload/gossip_keys.h"
#include "tests/engine/node/app_protocols/vectors.h"
#include "tests/support/serf_messages.h"

namespace swimscope::app_protocols {
namespace {

TEST(MessageKind, DescribesContentTypes) {
    EXPECT_EQ(describeContentType("text/plain"), "text");
    EXPECT_EQ(describeContentType("application/json"), "JSON");
    EXPECT_EQ(describeContentType(""), "bytes");
    EXPECT_EQ(describeContentType("image/png"), "image/png");
}

TEST(MessageKind, RecognizesSerfMessagesOfEveryVersion) {
    for (const char* version : {"head", "v0.2.2"}) {
        auto serf = serfVectors(version);
        for (const char* name : {"query", "join-intent", "relay"}) {
            EXPECT_TRUE(looksLikeSerfMessage(serf[name])) << version << ' ' << name;
        }
    }
}

TEST(MessageKind, TypeByteAndMsgpackMapAreNotEnoughForSerf) {
    // The map is {Key: color, Value: red}.
    base::Bytes message = bytesFromHex("0082a34b6579a5636f6c6f72a556616c7565a3726564");
    for (message[0] = 0; message[0] <= 10; ++message[0]) {
        EXPECT_FALSE(looksLikeSerfMessage(message)) << +message[0];
        EXPECT_FALSE(payload::containsKeys(message)) << +message[0];
    }
}

TEST(MessageKind, DetectsMessagesWithKeys) {
    SerfQuery query;
    query.name = "_serf_use-key";
    EXPECT_TRUE(payload::containsKeys(encode(query)));
    query.name = "uptime";
    EXPECT_FALSE(payload::containsKeys(encode(query)));
    SerfQueryResponse response;
    response.payload = encode(SerfKeyResponse{true, "", {"a"}, "a"});
    EXPECT_TRUE(payload::containsKeys(encode(response)));
    EXPECT_TRUE(
        payload::containsKeys(encode(SerfRelay{{10, 0, 0, 1}, 1, "", "n", encode(response)})));
    EXPECT_FALSE(payload::containsKeys(base::asBytes("hello")));
    EXPECT_FALSE(payload::containsKeys({}));
    EXPECT_TRUE(payload::containsKeys(base::Bytes{7, 0x81, 0xa3, 'K', 'e', 'y', 0xa1, 'k'}));
    EXPECT_FALSE(payload::containsKeys(base::Bytes{7, 0x81, 0xa1, 'a', 0x01}));
}

}  // namespace
}  // namespace swimscope::app_protocols
