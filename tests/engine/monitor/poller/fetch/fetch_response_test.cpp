#include "engine/monitor/poller/fetch/fetch_response.h"

#include <gtest/gtest.h>

#include "engine/monitor/poller/limits.h"
#include "engine/node/wire/message_codec.h"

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
    ViewBudget budget;
    const FetchResponse response = parseFetchResponse(
        body({node("d", 3), node("b", 1), node("c", 2), node("a", 0), node("e", 77)}, 5, "hello",
             5),
        identities, budget, 7946);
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
    ViewBudget budget;
    const FetchResponse response = parseFetchResponse(
        body({node("a", 0, 1), node("b", 0, 9), node("a", 2, 3)}, 3), identities, budget, 7946);
    ASSERT_EQ(response.rows.size(), 2u);
    EXPECT_EQ(response.rows[0].incarnation, 3u);
    EXPECT_EQ(response.rows[1].incarnation, 9u);
}

TEST(FetchResponse, ReportsMissingData) {
    IdentityCache identities;
    ViewBudget budget;
    const FetchResponse rows =
        parseFetchResponse(body({node("a", 0)}, 1000000), identities, budget, 7946);
    EXPECT_TRUE(rows.partial);
    EXPECT_EQ(rows.reason, "999999 of 1000000 member list entries are missing");
    const FetchResponse state =
        parseFetchResponse(body({node("a", 0)}, 1, "hel", 5), identities, budget, 7946);
    EXPECT_TRUE(state.partial);
    EXPECT_EQ(state.reason, "the application state is truncated");
    EXPECT_EQ(base::asText(state.userState), "hel");
}

TEST(FetchResponse, EnforcesRowLimit) {
    IdentityCache identities;
    ViewBudget budget;
    base::Bytes bytes =
        wire::encoded(wire::PushPullHeader{static_cast<std::int64_t>(kMaxRows) + 10, 0, false});
    bytes.erase(bytes.begin());
    for (std::size_t i = 0; i < kMaxRows + 10; ++i) {
        wire::encode(node("n" + std::to_string(i), 0), bytes);
    }
    const FetchResponse response = parseFetchResponse(bytes, identities, budget, 7946);
    EXPECT_EQ(response.rows.size(), kMaxRows);
    EXPECT_TRUE(response.partial);
    EXPECT_NE(response.reason.find("only the first"), std::string::npos);
}

TEST(FetchResponse, SkipsOnlyOversizedRows) {
    IdentityCache identities;
    ViewBudget budget;
    const std::string longest(kMaxNameBytes, 'n');
    const std::string oversizedName(3'000'000, 'n');
    wire::PushNodeState oversizedMeta = node("t", 0);
    const base::Bytes meta(kMaxMetaBytes + 1);
    oversizedMeta.meta = meta;
    const FetchResponse response = parseFetchResponse(
        body({node(oversizedName, 0), oversizedMeta, node(longest, 0), node("z", 0)}, 4),
        identities, budget, 7946);
    ASSERT_EQ(response.rows.size(), 2u);
    EXPECT_EQ(response.rows[0].name(), longest);
    EXPECT_TRUE(response.partial);
    EXPECT_EQ(response.reason, "2 nodes are omitted because their names or metadata are too long");
}

TEST(FetchResponse, EmptyInputIsPartial) {
    IdentityCache identities;
    ViewBudget budget;
    EXPECT_TRUE(parseFetchResponse({}, identities, budget, 7946).rows.empty());
    EXPECT_TRUE(parseFetchResponse({}, identities, budget, 7946).partial);
}

TEST(FetchResponse, ReportsSizeAndChecksumOfAStateOverTheBudget) {
    IdentityCache identities;
    ViewBudget budget(100);
    const FetchResponse response =
        parseFetchResponse(body({node("a", 0)}, 1, "123456789", 9), identities, budget, 7946);
    EXPECT_EQ(response.rows.size(), 1u);
    EXPECT_TRUE(response.userState.empty());
    EXPECT_TRUE(response.partial);
    EXPECT_EQ(response.reason.text(),
              "the application state (9 bytes, CRC-32 cbf43926) exceeds the memory limit");
    EXPECT_EQ(response.omitted.digest, 0xcbf43926);
    EXPECT_FALSE(parseFetchResponse(body({node("a", 0)}, 1, "123456789", 9), identities, budget,
                                    7946, /*isOnDemand=*/true)
                     .partial);
}

TEST(FetchResponse, LargeStatesLeaveRoomForSmallOnesAndReturnTheirMemory) {
    IdentityCache identities;
    ViewBudget budget(1'000'000);
    const auto parse = [&](std::size_t size) {
        return parseFetchResponse(
            body({node("a", 0)}, 1, std::string(size, 'x'), static_cast<std::int64_t>(size)),
            identities, budget, 7946);
    };
    std::vector<FetchResponse> retained;
    std::size_t retainedBytes = 0;
    for (int i = 0; i < 100; ++i) {
        retainedBytes += retained.emplace_back(parse(40'000)).userState.size();
    }
    EXPECT_LT(retainedBytes, 500'000u);
    EXPECT_TRUE(parse(40'000).partial);
    EXPECT_FALSE(parse(1'000).partial);
    retained.clear();
    EXPECT_FALSE(parse(40'000).partial);
}

TEST(FetchResponse, InventedMembersStayWithinTheBudget) {
    constexpr std::size_t kBudget = 8u << 20;
    IdentityCache identities;
    ViewBudget budget(kBudget);
    const base::Bytes meta(kMaxMetaBytes, 1);
    std::vector<FetchResponse> retained;
    std::size_t retainedBytes = 0;
    for (int peer = 0; peer < 20; ++peer) {
        base::Bytes bytes = body({}, 1000);
        for (int i = 0; i < 1000; ++i) {
            const std::string name = std::to_string(peer) + "-" + std::to_string(i);
            wire::encode(wire::PushNodeState{name, kAddress, 7946, meta, 1, 0, {}}, bytes);
        }
        retained.push_back(parseFetchResponse(bytes, identities, budget, 7946));
        retainedBytes += retained.back().rows.size() * meta.size();
    }
    EXPECT_LT(retainedBytes, kBudget + kMaxSharedIdentityBytes);
    EXPECT_EQ(retained.back().reason.text(),
              "999 of 1000 member list entries exceed the memory limit");
}

}  // namespace
}  // namespace swimscope::poller
