#include "engine/session/live/monitor/address_lookup.h"

#include <memory>

#include <gtest/gtest.h>

#include "engine/apps/serf/serf_address_lookup.h"
#include "engine/apps/serf/serf_codec.h"
#include "engine/apps/serf/serf_state_codec.h"
#include "engine/session/limits.h"

namespace swimscope::session {
namespace {

using namespace std::chrono_literals;

const base::Endpoint kAgent{base::IpAddress::v4(10, 0, 0, 1), 7946};
const base::Endpoint kFailedAddress{base::IpAddress::v4(10, 0, 0, 5), 7946};
const base::Endpoint kSelf{base::IpAddress::v4(10, 0, 0, 9), 7946};
constexpr base::Instant kQueryTime = base::Instant{} + 1h;

/// Returns a status in which all `names` are dead. Only the last one has an address.
diagnosis::ClusterStatus makeDeadStatus(const std::vector<std::string>& names) {
    diagnosis::ClusterStatus status;
    for (const std::string& name : names) {
        diagnosis::NodeEvaluation member;
        member.nodeVerdict.verdict = diagnosis::Verdict::Dead;
        status.counts.add(member.nodeVerdict);
        status.members.append(
            {wire::Identity::create(
                 {name, name == names.back() ? kFailedAddress : base::Endpoint{}}),
             std::move(member)});
    }
    return status;
}

/// Returns an agent's view whose Serf state lists these names.
poller::MemberViewRef makeAgentView(const std::vector<std::string>& names) {
    apps::SerfPushPull state;
    state.queryLTime = 12;
    for (const std::string& name : names) {
        state.statusLTimes[name] = 3;
    }
    auto view = std::make_shared<poller::MemberView>();
    view->address = kAgent;
    view->userState = apps::encode(state);
    return view;
}

apps::SerfMemberAddress makeResponse(const std::string& name) {
    apps::SerfQueryResponse response;
    response.payload = {
        6,    0x83, 0xa4, 'N', 'a', 'm',  'e',  0xa1, static_cast<std::uint8_t>(name[0]),
        0xa4, 'A',  'd',  'd', 'r', 0xa4, 10,   0,    0,
        5,    0xa4, 'P',  'o', 'r', 't',  0xcd, 0x1f, 0x0a};
    return apps::decodeAddressResponse(apps::encode(response)).value();
}

TEST(AddressLookup, QueriesOnlyMembersWithoutAddressAtLimitedRate) {
    AddressLookup lookup(1);
    EXPECT_TRUE(lookup.update(makeDeadStatus({"b", "c", "placed"})));
    EXPECT_EQ(lookup.count(), 2u);
    EXPECT_TRUE(lookup.takeDueQueries(kQueryTime, kSelf).empty()) << "no agent has responded yet";
    lookup.setQueryTarget(makeAgentView({"b", "placed"}));
    const auto queries = lookup.takeDueQueries(kQueryTime, kSelf);
    ASSERT_EQ(queries.size(), 1u) << "an agent is queried only about nodes that it lists";
    EXPECT_EQ(queries[0].address, kAgent);
    lookup.update(makeDeadStatus({"b", "c", "placed"}));
    EXPECT_TRUE(lookup.takeDueQueries(kQueryTime + kLookupRetry - 1ms, kSelf).empty());
    EXPECT_EQ(lookup.takeDueQueries(kQueryTime + kLookupRetry, kSelf).size(), 1u);
}

TEST(AddressLookup, ReturnsAddressFromResponse) {
    AddressLookup lookup(1);
    lookup.update(makeDeadStatus({"b", "placed"}));
    const auto found = lookup.handleResponse(makeResponse("b"));
    ASSERT_TRUE(found);
    EXPECT_EQ(found->name, "b");
    EXPECT_EQ(found->address, kFailedAddress);
    EXPECT_FALSE(lookup.handleResponse(makeResponse("b"))) << "the address is already known";
    EXPECT_FALSE(lookup.handleResponse(makeResponse("x"))) << "the node is not being looked up";
}

TEST(AddressLookup, DoesNotQueryPlainCluster) {
    AddressLookup lookup(1);
    lookup.update(makeDeadStatus({"b", "placed"}));
    auto view = std::make_shared<poller::MemberView>();
    view->address = kAgent;
    lookup.setQueryTarget(view);
    EXPECT_TRUE(lookup.takeDueQueries(kQueryTime, kSelf).empty());
    EXPECT_FALSE(lookup.update(makeDeadStatus({"placed"})));
}

}  // namespace
}  // namespace swimscope::session
