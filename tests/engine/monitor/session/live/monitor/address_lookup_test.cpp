#include "engine/monitor/session/live/monitor/address_lookup.h"

#include <memory>

#include <gtest/gtest.h>

#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/node/app_protocols/serf/serf_address_lookup.h"
#include "engine/node/app_protocols/serf/serf_codec.h"
#include "engine/node/app_protocols/serf/serf_state_codec.h"
#include "tests/support/product_state.h"

namespace swimscope::session {
namespace {

const base::Endpoint kAgent{base::IpAddress::v4(10, 0, 0, 1), 7946};
const base::Endpoint kFailedAddress{base::IpAddress::v4(10, 0, 0, 5), 7946};
const base::Endpoint kSelf{base::IpAddress::v4(10, 0, 0, 9), 7946};

/// Returns a status with one responding agent, whose view has this application state.
diagnosis::ClusterStatus makeAgentStatus(base::Bytes userState) {
    auto view = std::make_shared<poller::MemberView>();
    view->address = kAgent;
    view->userState = std::move(userState);
    diagnosis::ClusterStatus status;
    status.matrix.updateView(test::decodeView(view));
    status.matrix.setResponding(0, true);
    return status;
}

base::Bytes makeSerfStateListing(const std::string& name) {
    app_protocols::SerfPushPull state;
    state.queryLTime = 12;
    state.statusLTimes[name] = 3;
    return app_protocols::encode(state);
}

app_protocols::SerfMemberAddress makeResponse(const std::string& name) {
    app_protocols::SerfQueryResponse response;
    response.payload = {
        6,    0x83, 0xa4, 'N', 'a', 'm',  'e',  0xa1, static_cast<std::uint8_t>(name[0]),
        0xa4, 'A',  'd',  'd', 'r', 0xa4, 10,   0,    0,
        5,    0xa4, 'P',  'o', 'r', 't',  0xcd, 0x1f, 0x0a};
    return app_protocols::decodeAddressResponse(app_protocols::encode(response)).value();
}

TEST(AddressLookup, QueriesOnlyAgentThatListsTheNode) {
    AddressLookup lookup(1);
    EXPECT_FALSE(lookup.makeQuery("b", {}, kSelf)) << "no agent has responded yet";
    const auto status = makeAgentStatus(makeSerfStateListing("b"));
    EXPECT_FALSE(lookup.makeQuery("c", status, kSelf));
    const auto query = lookup.makeQuery("b", status, kSelf);
    ASSERT_TRUE(query);
    EXPECT_EQ(query->address, kAgent);
}

TEST(AddressLookup, ReturnsAddressFromResponse) {
    AddressLookup lookup(1);
    lookup.makeQuery("b", makeAgentStatus(makeSerfStateListing("b")), kSelf);
    const auto found = lookup.handleResponse(makeResponse("b"));
    ASSERT_TRUE(found);
    EXPECT_EQ(found->name, "b");
    EXPECT_EQ(found->address, kFailedAddress);
    EXPECT_FALSE(lookup.handleResponse(makeResponse("b"))) << "the address is already known";
    EXPECT_FALSE(lookup.handleResponse(makeResponse("x"))) << "the node is not being looked up";
}

TEST(AddressLookup, DoesNotQueryPlainCluster) {
    EXPECT_FALSE(AddressLookup(1).makeQuery("b", makeAgentStatus({}), kSelf));
}

}  // namespace
}  // namespace swimscope::session
