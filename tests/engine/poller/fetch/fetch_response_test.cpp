#include "engine/poller/fetch/fetch_response.h"

#include <gtest/gtest.h>

#include "engine/poller/limits.h"
#include "engine/wire/message_codec.h"

namespace swimscope::poller {
namespace {

const base::Bytes kAddress = {10, 0, 0, 1};

wire::PushNodeState node(std::string_view name, std::int64_t state, std::uint32_t incarnation = 1) {
    return {name, kAddress, 7946, {}, incarnation, state, {}};
}

/// Builds a push/pull body whose header announces `claimed` nodes and `stateLength` bytes of user
/// state.
base::Bytes body(const std::vector<wire::PushNodeState>& nodes, std::int64_t claimed,
                 std::string_view state = {}, std::int64_t stateLength = 0) {
    base::Bytes out = wire::encoded(wire::PushPullHeader{claimed, stateLength, false});
    for (const auto& entry : nodes) {
        wire::encode(entry, out);
    }
    const auto bytes = base::asBytes(state);
    out.insert(out.end(), bytes.begin(), bytes.end());
    out.erase(out.begin());
    return out;
}

TEST(FetchResponse, SortsRowsByNameAndMapsStates) {
    IdentityCache identities;
    const FetchResponse response = parseFetchResponse(
        body({node("d", 3), node("b", 1), node("c", 2), node("a", 0), node("e", 77)}, 5, "hello",
             5),
        identities, 7946);
    ASSERT_EQ(response.rows.size(), 5u);
    const wire::NodeState states[] = {wire::NodeState::Alive, wire::NodeState::Suspect,
                                      wire::NodeState::Dead, wire::NodeState::Left,
                                      wire::NodeState::Unknown};
    for (std::size_t i = 0; i < 5; ++i) {
        EXPECT_EQ(response.rows[i].name(), std::string(1, static_cast<char>('a' + i)));
        EXPECT_EQ(response.rows[i].state, states[i]);
    }
    EXPECT_EQ(base::asText(response.userState), "hello");
    EXPECT_FALSE(response.partial) << response.reason;
}

TEST(FetchResponse, LastDuplicateNameWins) {
    IdentityCache identities;
    const FetchResponse response = parseFetchResponse(
        body({node("a", 0, 1), node("b", 0, 9), node("a", 2, 3)}, 3), identities, 7946);
    ASSERT_EQ(response.rows.size(), 2u);
    EXPECT_EQ(response.rows[0].incarnation, 3u);
    EXPECT_EQ(response.rows[1].incarnation, 9u);
}

TEST(FetchResponse, ReportsMissingData) {
    IdentityCache identities;
    const FetchResponse rows = parseFetchResponse(body({node("a", 0)}, 1000000), identities, 7946);
    EXPECT_TRUE(rows.partial);
    EXPECT_EQ(rows.reason, "999999 of 1000000 member list entries are missing");
    const FetchResponse state =
        parseFetchResponse(body({node("a", 0)}, 1, "hel", 5), identities, 7946);
    EXPECT_TRUE(state.partial);
    EXPECT_EQ(state.reason, "the application state is truncated");
    EXPECT_EQ(base::asText(state.userState), "hel");
}

TEST(FetchResponse, EnforcesRowLimit) {
    IdentityCache identities;
    base::Bytes bytes =
        wire::encoded(wire::PushPullHeader{static_cast<std::int64_t>(kMaxRows) + 10, 0, false});
    bytes.erase(bytes.begin());
    for (std::size_t i = 0; i < kMaxRows + 10; ++i) {
        wire::encode(node("n" + std::to_string(i), 0), bytes);
    }
    const FetchResponse response = parseFetchResponse(bytes, identities, 7946);
    EXPECT_EQ(response.rows.size(), kMaxRows);
    EXPECT_TRUE(response.partial);
    EXPECT_NE(response.reason.find("only the first"), std::string::npos);
}

TEST(FetchResponse, SkipsOnlyOversizedRows) {
    IdentityCache identities;
    const std::string longest(kMaxNameBytes, 'n');
    const std::string oversizedName(3'000'000, 'n');
    wire::PushNodeState oversizedMeta = node("t", 0);
    const base::Bytes meta(kMaxMetaBytes + 1);
    oversizedMeta.meta = meta;
    const FetchResponse response = parseFetchResponse(
        body({node(oversizedName, 0), oversizedMeta, node(longest, 0), node("z", 0)}, 4),
        identities, 7946);
    ASSERT_EQ(response.rows.size(), 2u);
    EXPECT_EQ(response.rows[0].name(), longest);
    EXPECT_TRUE(response.partial);
    EXPECT_EQ(response.reason, "2 nodes are omitted because their names or metadata are too long");
}

TEST(FetchResponse, EmptyInputIsPartial) {
    IdentityCache identities;
    EXPECT_TRUE(parseFetchResponse({}, identities, 7946).rows.empty());
    EXPECT_TRUE(parseFetchResponse({}, identities, 7946).partial);
}

}  // namespace
}  // namespace swimscope::poller
