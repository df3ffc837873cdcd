#include "engine/node/app_protocols/serf/serf_address_lookup.h"

#include "engine/node/app_protocols/serf/serf_codec.h"
#include "engine/node/app_protocols/tags.h"
#include "tests/engine/node/app_protocols/vectors.h"

namespace swimscope::app_protocols {
namespace {

/// Encodes an agent's query response with the given payload.
base::Bytes makeQueryResponse(base::Bytes payload) {
    SerfQueryResponse response;
    response.from = "a";
    response.payload = std::move(payload);
    return encode(response);
}

TEST(SerfAddressLookup, QueryIsNotBroadcast) {
    const base::Endpoint localAddress{base::IpAddress::v4(10, 0, 0, 9), 7946};
    const base::Bytes request =
        encodeAddressQuery("node-b", /*queryLTime=*/12, /*id=*/7, localAddress);
    ASSERT_EQ(request.front(), static_cast<std::uint8_t>(SerfType::Query));
    const auto query = decodeSerfQuery(messageBody(request));
    ASSERT_TRUE(query);
    EXPECT_EQ(query->name, "_serf_conflict");
    EXPECT_EQ(base::asText(query->payload), "node-b");
    EXPECT_EQ(query->ltime, 12u);
    EXPECT_EQ(query->flags, kSerfFlagNoBroadcast) << "agents would rebroadcast the query";
    EXPECT_NE(query->sourceNode, "") << "an agent with RequireNodeNames could not respond";
    EXPECT_EQ(query->port, 7946);
    EXPECT_EQ(query->addr.size(), 4u);
}

TEST(SerfAddressLookup, DecodesCapturedResponses) {
    for (const char* generation : {"v0.2.2", "head"}) {
        const auto vectors = serfVectors(generation);
        const auto lookup =
            decodeAddressResponse(makeQueryResponse(vectors.at("conflict-response")));
        ASSERT_TRUE(lookup) << generation;
        EXPECT_EQ(lookup->name, "node-b");
        EXPECT_EQ(lookup->address.toString(), "10.0.0.2:7946");
        EXPECT_TRUE(isTagMap(lookup->meta));
        EXPECT_FALSE(lookup->isLeaving);
        EXPECT_FALSE(
            decodeAddressResponse(makeQueryResponse(vectors.at("conflict-response-unknown"))))
            << generation;
    }
}

TEST(SerfAddressLookup, AgentSideRoundTrips) {
    const base::Endpoint address{base::IpAddress::v4(10, 0, 0, 2), 7946};
    const auto query = decodeAddressQuery(encodeAddressQuery("node-b", 12, 7, address));
    ASSERT_TRUE(query);
    const base::Bytes response = encodeAddressResponse(*query, "node-b", address);
    const auto member = decodeAddressResponse(response);
    ASSERT_TRUE(member);
    EXPECT_EQ(member->name, "node-b");
    EXPECT_EQ(member->address, address);
    EXPECT_FALSE(decodeAddressQuery(response));
}

TEST(SerfAddressLookup, RejectsInvalidResponses) {
    base::Bytes lookup = serfVectors("head").at("conflict-response");
    EXPECT_FALSE(decodeAddressResponse(lookup)) << "not wrapped in a query response";
    EXPECT_FALSE(decodeAddressResponse({}));
    EXPECT_FALSE(decodeAddressResponse(makeQueryResponse({})));
    for (; !lookup.empty(); lookup.pop_back()) {
        base::Bytes cut = lookup;
        cut.pop_back();
        EXPECT_FALSE(decodeAddressResponse(makeQueryResponse(cut))) << cut.size() << " bytes";
    }
}

}  // namespace
}  // namespace swimscope::app_protocols
