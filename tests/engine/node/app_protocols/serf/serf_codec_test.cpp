#include "engine/node/app_protocols/serf/serf_codec.h"

#include "engine/node/app_protocols/serf/serf_query_tracker.h"
#include "tests/engine/node/app_protocols/vectors.h"
#include "tests/support/serf_messages.h"

namespace swimscope::app_protocols {
namespace {

SerfQuery uptimeQuery() {
    SerfQuery query;
    query.ltime = 9;
    query.id = 3000000000;
    query.addr = {10, 0, 0, 1};
    query.port = 7946;
    query.sourceNode = "node-a";
    query.filters = {encodeNodeFilter({"node-a", "node-b"}), encodeTagFilter("^web$", "role")};
    query.flags = kSerfFlagAck;
    query.relayFactor = 2;
    query.timeoutNs = 15'000'000'000;
    query.name = "uptime";
    query.payload = {'p'};
    return query;
}

class SerfCodec : public ::testing::TestWithParam<const char*> {
protected:
    base::Bytes vector(const std::string& name) { return serfVectors(GetParam())[name]; }
    /// Returns true if Swimscope's encoder should reproduce the test vectors of the library version
    /// under test byte for byte. The two tested versions differ only in how they encode signed
    /// integers above 127, and Swimscope follows the older one.
    bool hasSameEncoding() const { return GetParam() == std::string("v0.2.2"); }
};
INSTANTIATE_TEST_SUITE_P(BothGenerations, SerfCodec, ::testing::Values("head", "v0.2.2"),
                         [](const auto& generation) {
                             return std::string(generation.param) == "head" ? "Head" : "Old";
                         });

TEST_P(SerfCodec, Intents) {
    EXPECT_EQ(encode(SerfJoin{17, "node-a"}), vector("join-intent"));
    EXPECT_EQ(encode(SerfLeave{300, "node-a", false}), vector("leave-intent"));
    EXPECT_EQ(encode(SerfLeave{300, "node-a", true}), vector("leave-intent-prune"));
    const auto join = decodeSerfJoin(messageBody(vector("join-intent")));
    ASSERT_TRUE(join);
    EXPECT_EQ(join->ltime, 17u);
    EXPECT_EQ(join->node, "node-a");
    const auto leave = decodeSerfLeave(messageBody(vector("leave-intent-prune")));
    ASSERT_TRUE(leave);
    EXPECT_EQ(leave->ltime, 300u);
    EXPECT_TRUE(leave->prune);
}

TEST_P(SerfCodec, UserEvents) {
    EXPECT_EQ(encode(SerfUserEvent{5, "deploy", base::toBytes(std::string_view("v1.2.3")), true}),
              vector("user-event"));
    EXPECT_EQ(encode(SerfUserEvent{1099511627776, "x", {}, false}),
              vector("user-event-nil-payload"));
    const auto event = decodeSerfUserEvent(messageBody(vector("user-event")));
    ASSERT_TRUE(event);
    EXPECT_EQ(event->name, "deploy");
    EXPECT_EQ(base::asText(event->payload), "v1.2.3");
    EXPECT_TRUE(event->coalesce);
}

TEST_P(SerfCodec, Queries) {
    EXPECT_EQ(encodeNodeFilter({"node-a", "node-b"}), vector("filter-node"));
    EXPECT_EQ(encodeTagFilter("^web$", "role"), vector("filter-tag"));
    if (hasSameEncoding()) {
        EXPECT_EQ(encode(uptimeQuery()), vector("query"));
    }
    const auto query = decodeSerfQuery(messageBody(vector("query")));
    ASSERT_TRUE(query) << query.error();
    EXPECT_EQ(query->id, 3000000000u);
    EXPECT_EQ(query->timeoutNs, 15'000'000'000);
    EXPECT_EQ(encode(*query), encode(uptimeQuery()));
    const auto ping = decodeSerfQuery(messageBody(vector("query-internal-ping")));
    ASSERT_TRUE(ping);
    EXPECT_EQ(ping->name, "_serf_ping");
    EXPECT_TRUE(ping->filters.empty());
}

TEST_P(SerfCodec, Responses) {
    const SerfQueryResponse result{9, 3000000000, "node-b", 0,
                                   base::toBytes(std::string_view("42s"))};
    EXPECT_EQ(encode(result), vector("query-response"));
    EXPECT_EQ(encode(SerfQueryResponse{9, 3000000000, "node-b", kSerfFlagAck, {}}),
              vector("query-ack"));
    const auto ack = decodeSerfQueryResponse(messageBody(vector("query-ack")));
    ASSERT_TRUE(ack);
    EXPECT_EQ(ack->flags, kSerfFlagAck);
    EXPECT_EQ(ack->from, "node-b");
}

TEST_P(SerfCodec, Relays) {
    const auto relay = decodeSerfRelay(messageBody(vector("relay")));
    ASSERT_TRUE(relay);
    EXPECT_EQ(relay->destAddr, (base::Bytes{10, 0, 0, 1}));
    EXPECT_EQ(relay->destPort, 7946);
    EXPECT_EQ(relay->destName, "node-a");
    EXPECT_EQ(relay->inner, vector("query-ack"));
    if (hasSameEncoding()) {
        EXPECT_EQ(encode(*relay), vector("relay"));
    }
}

TEST_P(SerfCodec, RejectsTruncatedMessages) {
    for (const char* name : {"join-intent", "leave-intent", "user-event", "query", "query-ack"}) {
        const base::Bytes whole = vector(name);
        for (std::size_t size = 1; size < whole.size(); ++size) {
            const auto body = base::BytesView(whole).first(size).subspan(1);
            EXPECT_FALSE(decodeSerfJoin(body));
            EXPECT_FALSE(decodeSerfLeave(body));
            EXPECT_FALSE(decodeSerfUserEvent(body));
            EXPECT_FALSE(decodeSerfQuery(body));
            EXPECT_FALSE(decodeSerfQueryResponse(body));
        }
    }
}

/// Returns the Serf messages in a capture of a live agent's decoded UDP packets. Each is a user
/// message (type 08), sent alone or as the last part of a compound message.
std::vector<base::Bytes> capturedSerfMessages(const std::string& file) {
    std::vector<base::Bytes> messages;
    const auto contents = vectorFile(file);
    for (const auto& capture : contents["captures"]) {
        if (!capture.contains("peeled_hex") || capture["transport"] != "udp") {
            continue;
        }
        const auto& peeled = capture["peeled_hex"];
        for (const auto& hex : peeled.is_array() ? peeled : nlohmann::json::array({peeled})) {
            const base::Bytes message = bytesFromHex(hex);
            if (!message.empty() && message[0] == 8) {
                messages.emplace_back(message.begin() + 1, message.end());
            }
        }
    }
    return messages;
}

TEST(SerfCaptures, CapturedMessagesRoundTrip) {
    std::map<std::uint8_t, int> seen;
    for (const char* file : {"captures_serf.json", "captures_serf_encrypted.json"}) {
        for (const base::Bytes& message : capturedSerfMessages(file)) {
            ++seen[message[0]];
            const auto body = messageBody(message);
            base::Bytes reencoded;
            switch (static_cast<SerfType>(message[0])) {
                case SerfType::Leave:
                    reencoded = encode(*decodeSerfLeave(body));
                    break;
                case SerfType::Join:
                    reencoded = encode(*decodeSerfJoin(body));
                    break;
                case SerfType::UserEvent:
                    reencoded = encode(*decodeSerfUserEvent(body));
                    break;
                case SerfType::Query:
                    reencoded = encode(*decodeSerfQuery(body));
                    break;
                case SerfType::QueryResponse:
                    reencoded = encode(*decodeSerfQueryResponse(body));
                    break;
                case SerfType::Relay:
                    reencoded = encode(*decodeSerfRelay(body));
                    break;
                default:
                    FAIL() << int(message[0]);
            }
            EXPECT_EQ(base::toHex(reencoded), base::toHex(message));
        }
    }
    for (const SerfType type : {SerfType::Leave, SerfType::Join, SerfType::UserEvent,
                                SerfType::Query, SerfType::QueryResponse}) {
        EXPECT_GT(seen[static_cast<std::uint8_t>(type)], 0) << int(type);
    }
}

TEST(SerfCaptures, TypesHaveNames) {
    EXPECT_STREQ(serfTypeName(4), "query");
    EXPECT_STREQ(serfTypeName(99), "unknown");
}

}  // namespace
}  // namespace swimscope::app_protocols
