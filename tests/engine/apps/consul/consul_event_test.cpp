#include "engine/apps/consul/consul_event.h"

#include <gtest/gtest.h>

#include "engine/apps/serf/serf_codec.h"
#include "engine/apps/serf/serf_state_codec.h"
#include "engine/apps/user_state.h"
#include "tests/engine/apps/serf/serf_agent.h"

namespace swimscope::apps {
namespace {

TEST(ConsulEvent, EncodesNameAndPayload) {
    const SerfSlotEvent event = encodeConsulEvent("i", "go", base::asBytes("x"));
    EXPECT_EQ(event.name, "consul:event:go");
    EXPECT_EQ(base::toHex(event.payload), "84a24944a169a16ea2676fa170a178a17601");
}

TEST(ConsulEvent, IdHasTheUuidFormat) {
    base::Random random(1);
    const std::string id = makeConsulEventId(random);
    ASSERT_EQ(id.size(), 36U);
    EXPECT_EQ((std::string{id[8], id[13], id[18], id[23]}), "----");
    EXPECT_NE(id, makeConsulEventId(random));
}

TEST(ConsulEvent, DecodesFiltersAndSkipsUnknownFields) {
    base::Bytes payload;
    ASSERT_TRUE(base::fromHex("84a16ea2676fa26e66a177a27366a173a17a01", payload));
    const UserEvent event = decodeConsulEvent({"consul:event:go", payload});
    ASSERT_TRUE(event.consul);
    EXPECT_EQ(event.name, "go");
    EXPECT_TRUE(event.payload.empty());
    EXPECT_EQ(event.consul->formatFilters(), "-node=w -service=s");
}

TEST(ConsulEvent, LeavesOtherAndTruncatedEventsUnchanged) {
    const SerfSlotEvent valid = encodeConsulEvent("i", "go", base::asBytes("x"));
    EXPECT_FALSE(decodeConsulEvent({"go", valid.payload}).consul);
    for (base::Bytes payload = valid.payload; !payload.empty();) {
        payload.pop_back();
        const UserEvent event = decodeConsulEvent({valid.name, payload});
        EXPECT_EQ(event.name, valid.name);
        EXPECT_EQ(event.payload, payload);
    }
}

TEST(ConsulEvent, IsDecodedFromGossipAndFromPushPullState) {
    const SerfSlotEvent sent = encodeConsulEvent("i", "deploy", base::asBytes("v1"));
    const base::Bytes message = encode(SerfUserEvent{5, sent.name, sent.payload, false});
    TestAgent first;
    TestAgent second;
    const auto gossiped = filterEvents<UserEvent>(first.receive(message));
    EXPECT_EQ(first.gossip(), std::vector<base::Bytes>{message});
    SerfPushPull remote;
    remote.events.push_back(SerfEventSlot{5, {sent}});
    const base::Bytes state = encode(remote);
    second.serf.mergeRemoteState(state, /*join=*/true);
    for (const auto& events : {gossiped, filterEvents<UserEvent>(second.expire())}) {
        ASSERT_EQ(events.size(), 1U);
        EXPECT_EQ(events[0].name, "deploy");
        EXPECT_EQ(base::asText(events[0].payload), "v1");
    }
    const auto polled = recentUserEvents(std::get<SerfPushPull>(decodeUserState(state)));
    EXPECT_EQ(polled.at(0).events.at(0).name, "deploy");
}

}  // namespace
}  // namespace swimscope::apps
