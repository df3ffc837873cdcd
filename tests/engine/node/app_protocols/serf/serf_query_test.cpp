#include "engine/node/app_protocols/serf/serf_query.h"

#include "engine/node/app_protocols/serf/serf_codec.h"
#include "engine/node/app_protocols/serf/serf_key_codec.h"
#include "engine/node/app_protocols/serf/serf_query_tracker.h"
#include "tests/engine/node/app_protocols/serf/serf_agent.h"
#include "tests/engine/node/app_protocols/vectors.h"
#include "tests/support/serf_messages.h"

namespace swimscope::app_protocols {
namespace {

SerfQuery queryWithFilters(std::vector<base::Bytes> filters) {
    SerfQuery query;
    query.filters = std::move(filters);
    return query;
}

bool tagSelects(std::string_view expression, std::string_view value) {
    return matchesFilters(queryWithFilters({encodeTagFilter(expression, "role")}), "us",
                          {{"role", std::string(value)}});
}

TEST(SerfQuery, MatchesWithoutFilters) {
    EXPECT_TRUE(matchesFilters(queryWithFilters({}), "us", {}));
}

TEST(SerfQuery, NodeFilterMatchesListedNodes) {
    EXPECT_TRUE(matchesFilters(queryWithFilters({encodeNodeFilter({"a", "us"})}), "us", {}));
    EXPECT_FALSE(matchesFilters(queryWithFilters({encodeNodeFilter({"a", "b"})}), "us", {}));
}

TEST(SerfQuery, AllFiltersMustMatch) {
    const auto query =
        queryWithFilters({encodeNodeFilter({"us"}), encodeTagFilter("^web$", "role")});
    EXPECT_TRUE(matchesFilters(query, "us", {{"role", "web"}}));
    EXPECT_FALSE(matchesFilters(query, "us", {{"role", "db"}}));
    EXPECT_FALSE(matchesFilters(query, "us", {}));
}

TEST(SerfQuery, SupportsLiteralTagFilters) {
    EXPECT_TRUE(tagSelects("web", "a web b"));
    EXPECT_TRUE(tagSelects("^web", "web1"));
    EXPECT_TRUE(tagSelects("web$", "myweb"));
    EXPECT_FALSE(tagSelects("^web$", "web1"));
    EXPECT_TRUE(tagSelects("", "anything"));
}

TEST(SerfQuery, RegexTagFiltersNeverMatch) {
    EXPECT_FALSE(tagSelects("w.b", "web"));
    EXPECT_FALSE(tagSelects("(a+)+$", "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"));
}

TEST(SerfQuery, AnAckIsAlsoSentThroughTheRequestedRelays) {
    TestAgent agent;
    agent.handle(swim::NodeJoined{TestAgent::member("y")});
    SerfQuery query;
    query.addr = {10, 0, 0, 1};
    query.port = 7946;
    query.flags = kSerfFlagAck;
    query.relayFactor = 1;
    const AppOutput out = agent.receive(encode(query));
    ASSERT_EQ(out.commands.size(), 2U);
    const base::Bytes& relayed = std::get<swim::SendBestEffort>(out.commands[1]).bytes;
    const auto direct = std::get<swim::SendToAddress>(out.commands[0]);
    const auto forwarded =
        std::get<swim::SendToAddress>(TestAgent().receive(relayed).commands.at(0));
    EXPECT_EQ(forwarded.to, kQuerySource);
    EXPECT_EQ(forwarded.bytes, direct.bytes);
}

TEST(SerfQuery, InvalidFiltersNeverMatch) {
    EXPECT_FALSE(matchesFilters(queryWithFilters({{}}), "us", {}));
    EXPECT_FALSE(matchesFilters(queryWithFilters({{7, 0x90}}), "us", {}));
    EXPECT_FALSE(matchesFilters(queryWithFilters({{0, 0x92, 0xa2, 'u', 's'}}), "us", {}));
}

}  // namespace
}  // namespace swimscope::app_protocols
