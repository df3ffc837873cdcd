#include "engine/node/app_protocols/serf/serf_query_tracker.h"

#include <gtest/gtest.h>

#include "engine/node/app_protocols/limits.h"
#include "engine/node/app_protocols/serf/serf_codec.h"
#include "engine/node/app_protocols/serf/serf_key_codec.h"
#include "tests/engine/node/app_protocols/serf/serf_agent.h"

namespace swimscope::app_protocols {
namespace {

struct SentQuery : testing::Test {
    base::Result<swim::Broadcast> start(const UserQuery& query) {
        auto broadcast = agent.serf.startQuery(agent.now, query, {42, kQuerySource, {"a", "b"}});
        if (broadcast) {
            message = *decodeSerfQuery(base::BytesView(broadcast->bytes).subspan(1));
        }
        return broadcast;
    }
    AppOutput reply(const std::string& node, std::uint32_t flags, base::Bytes payload = {}) {
        return agent.receive(
            encode(SerfQueryResponse{message.ltime, message.id, node, flags, std::move(payload)}));
    }

    TestAgent agent;
    SerfQuery message;
};

TEST_F(SentQuery, ReportsEachReplyOnceAndMissingNodesAtTimeout) {
    const auto broadcast = start({.name = "load", .timeout = 2s});
    ASSERT_TRUE(broadcast);
    EXPECT_TRUE(agent.receive(broadcast->bytes).events.empty()) << "a copy was gossiped back";
    agent.now += 30ms;
    const QueryResponse ack = filterEvents<QueryResponse>(reply("a", kSerfFlagAck)).at(0);
    EXPECT_TRUE(ack.isAck);
    EXPECT_EQ(ack.id, 42u);
    EXPECT_EQ(ack.elapsed, 30ms);
    EXPECT_TRUE(reply("a", kSerfFlagAck).events.empty());

    agent.now = *agent.serf.deadline();
    const QueryFinished finished = filterEvents<QueryFinished>(agent.expire()).at(0);
    EXPECT_EQ(finished.ackOnly, std::vector<std::string>{"a"});
    EXPECT_EQ(finished.noReply, std::vector<std::string>{"b"});
    EXPECT_TRUE(reply("b", 0).events.empty());
    EXPECT_FALSE(agent.serf.deadline());
}

TEST_F(SentQuery, FinishesWhenAllExpectedNodesHaveResponded) {
    ASSERT_TRUE(start({"load"}));
    EXPECT_EQ(filterEvents<QueryResponse>(reply("a", 0, {1})).at(0).payload, base::Bytes{1});
    EXPECT_TRUE(filterEvents<QueryFinished>(reply("other", 0)).empty());
    EXPECT_EQ(filterEvents<QueryFinished>(reply("b", 0)).at(0).responses, 3u);
}

TEST_F(SentQuery, QueryAndLeaveDoNotDelayEachOther) {
    ASSERT_TRUE(start({.name = "load", .timeout = 2s}));
    agent.serf.beginLeave(agent.now, /*hasReachablePeers=*/true);
    EXPECT_EQ(agent.serf.deadline(), agent.now);
    EXPECT_FALSE(agent.expire().commands.empty());
    EXPECT_EQ(agent.serf.deadline(), agent.now + 2s);
}

TEST_F(SentQuery, RefusesInvalidQueries) {
    EXPECT_FALSE(start({"_serf_remove-key"}));
    EXPECT_FALSE(start({""}));
    EXPECT_FALSE(start({"load", base::Bytes(kQueryLimit)}));
    EXPECT_FALSE(start({.name = "load", .timeout = 0s}));
    EXPECT_FALSE(agent.serf.deadline());
}

TEST_F(SentQuery, TagFilterMatchesTheExactValue) {
    ASSERT_TRUE(start({.name = "load", .tags = {{"version", "1.2"}}}));
    EXPECT_EQ(message.filters, std::vector<base::Bytes>{encodeTagFilter("^1\\.2$", "version")});
}

TEST_F(SentQuery, WithholdsKeys) {
    ASSERT_TRUE(start({"load"}));
    const base::Bytes keys = encode(SerfKeyResponse{true, "", {"secret"}, "secret"});
    EXPECT_TRUE(filterEvents<QueryResponse>(reply("a", 0, keys)).at(0).payload.empty());
}

TEST_F(SentQuery, LimitsRespondersAndOpenQueries) {
    for (std::size_t i = 0; i < kMaxOpenQueries; ++i) {
        ASSERT_TRUE(start({"load"}));
    }
    EXPECT_FALSE(start({"load"}));
    for (std::size_t i = 0; i < kMaxUnexpectedResponders; ++i) {
        ASSERT_FALSE(reply(std::to_string(i), 0).events.empty());
    }
    EXPECT_TRUE(reply("excess", 0).events.empty());
    EXPECT_FALSE(reply("a", 0).events.empty());
}

}  // namespace
}  // namespace swimscope::app_protocols
