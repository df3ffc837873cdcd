#include "engine/apps/user_state.h"

#include <gtest/gtest.h>

#include "engine/apps/serf/serf_state_codec.h"
#include "tests/support/alertmanager_state.h"
#include "tests/support/ring_state.h"
#include "tests/support/vectors.h"

namespace swimscope::apps {
namespace {

using namespace std::chrono_literals;

base::Bytes serfState() {
    SerfPushPull state;
    state.ltime = 7;
    state.eventLTime = 3;
    state.queryLTime = 1;
    state.statusLTimes = {{"a", 2}, {"b", 5}};
    state.leftMembers = {"b"};
    state.events.resize(4);
    state.events[1] = SerfEventSlot{1, {{"deploy", base::toBytes("v41")}}};
    state.events[2] = SerfEventSlot{2, {{"deploy", base::toBytes("v42")}}};
    return encode(state);
}

TEST(UserState, DetectsSerfState) {
    const UserState state = decodeUserState(serfState());
    EXPECT_EQ(userStateName(state), "serf");
    const auto& serf = std::get<SerfPushPull>(state);
    EXPECT_EQ(serf.ltime, 7u);
}

TEST(UserState, SortsEventsNewestFirst) {
    const UserState state = decodeUserState(serfState(), "serf");
    const auto events = recentUserEvents(std::get<SerfPushPull>(state));
    ASSERT_EQ(events.size(), 2u);
    EXPECT_EQ(events[0].ltime, 2u);
    EXPECT_EQ(base::asText(events[0].events[0].payload), "v42");
}

TEST(UserState, DecodesAlertmanagerState) {
    const auto end = base::WallTime(1700000000s);
    const UserState state = decodeUserState(test::AlertmanagerBuilder()
                                                .silence("id-1", "maintenance", end)
                                                .notification("{}:{job=\"web\"}", "team", end)
                                                .build());
    EXPECT_EQ(userStateName(state), "alertmanager");
    const auto& alertmanager = std::get<AlertmanagerState>(state);
    ASSERT_EQ(alertmanager.silences.size(), 1u);
    EXPECT_EQ(alertmanager.product, "Alertmanager");
    EXPECT_EQ(alertmanager.silences[0].comment, "maintenance");
    EXPECT_EQ(alertmanager.silences[0].endsAt, end);
    ASSERT_EQ(alertmanager.notifications.size(), 1u);
    EXPECT_EQ(alertmanager.notifications[0].receiver, "team");
    EXPECT_TRUE(alertmanager.undecoded.empty());
}

TEST(UserState, DecodesCapturedStates) {
    std::size_t read = 0;
    for (const auto& entry : test::loadCases("captures_alertmanager.json")) {
        if (entry.contains("user_state_hex")) {
            const base::Bytes bytes = test::hexBytes(entry.at("user_state_hex"));
            EXPECT_EQ(userStateName(decodeUserState(bytes)), "alertmanager");
            ++read;
        }
    }
    EXPECT_GE(read, 2u);
}

TEST(UserState, IgnoresUnknownState) {
    EXPECT_EQ(userStateName(decodeUserState({})), "");
    EXPECT_EQ(userStateName(decodeUserState(base::toBytes("hello"))), "");
    EXPECT_EQ(userStateName(decodeUserState(base::Bytes{2, 0xff, 0xff})), "");
    EXPECT_EQ(userStateName(decodeUserState(serfState(), "alertmanager")), "");
    EXPECT_EQ(userStateName(decodeUserState(serfState(), "plain")), "");
}

TEST(UserState, ListsMalformedPart) {
    const UserState state =
        decodeUserState(test::encodeFullState({{"sil", base::Bytes{9, 1}}, {"nfl", {}}}));
    EXPECT_EQ(std::get<AlertmanagerState>(state).undecoded,
              (std::vector<UndecodedPart>{{"sil", 2}}));
}

TEST(UserState, DecodesGrafanaOrganizations) {
    const auto end = base::WallTime(1700000000s);
    const auto data = [&](const char* id) {
        const auto encoded = test::AlertmanagerBuilder().silence(id, "maintenance", end).build();
        return apps::decodeFullState(encoded)->back().data;
    };
    const UserState state = decodeUserState(test::encodeFullState({{"notificationlog:1", {}},
                                                                   {"silences:1", data("one")},
                                                                   {"flushlog:1", {1, 2, 3}},
                                                                   {"silences:7", data("two")}}));
    EXPECT_EQ(userStateName(state), "alertmanager");
    const auto& grafana = std::get<AlertmanagerState>(state);
    EXPECT_EQ(grafana.product, "Grafana");
    EXPECT_EQ(grafana.organizations, (std::vector<std::string>{"1", "7"}));
    ASSERT_EQ(grafana.silences.size(), 2u);
    EXPECT_EQ(grafana.silences[0].organization, "1");
    EXPECT_EQ(grafana.silences[1].id, "two");
    EXPECT_EQ(grafana.silences[1].organization, "7");
    EXPECT_EQ(grafana.undecoded, (std::vector<UndecodedPart>{{"flushlog:1", 3}}));
}

TEST(UserState, DecodesDskitRingsAndListsOtherParts) {
    const UserState state =
        decodeUserState(test::RingBuilder("collectors/ring")
                            .instance("ingester-0", "10.0.0.1:9095", 0, "eu-a")
                            .instance("ingester-1", "10.0.0.2:9095", 1, "")
                            .addOtherKey("partition-ring", "partitionRingDesc", 7)
                            .build());
    EXPECT_EQ(userStateName(state), "dskit");
    const auto& decoded = std::get<RingState>(state);
    ASSERT_EQ(decoded.rings.size(), 1u);
    EXPECT_EQ(decoded.rings[0].key, "collectors/ring");
    ASSERT_EQ(decoded.rings[0].instances.size(), 2u);
    EXPECT_EQ(decoded.rings[0].instances[0].id, "ingester-0");
    EXPECT_EQ(decoded.rings[0].instances[0].state, "ACTIVE");
    EXPECT_EQ(decoded.rings[0].instances[0].zone, "eu-a");
    EXPECT_EQ(decoded.rings[0].instances[1].state, "LEAVING");
    EXPECT_EQ(decoded.undecoded, (std::vector<UndecodedPart>{{"partition-ring", 7}}));
}

TEST(UserState, LimitsIdentifiersInEveryApplication) {
    const std::string huge(257, '1');
    const auto countRings = [](const std::string& key, const std::string& id,
                               const std::string& address, const std::string& zone) {
        const UserState state =
            decodeUserState(test::RingBuilder(key).instance(id, address, 0, zone).build());
        return std::holds_alternative<RingState>(state) ? std::get<RingState>(state).rings.size()
                                                        : 0;
    };
    EXPECT_EQ(countRings("r", "i", "a", "z"), 1u);
    EXPECT_EQ(countRings(huge, "i", "a", "z"), 0u);
    EXPECT_EQ(countRings("r", huge, "a", "z"), 0u);
    EXPECT_EQ(countRings("r", "i", huge, "z"), 0u);
    EXPECT_EQ(countRings("r", "i", "a", huge), 0u);
    EXPECT_EQ(userStateName(decodeUserState(test::encodeFullState({{"silences:" + huge, {}}}))),
              "");
}

TEST(UserState, LimitsTheDecodedSizeOfASilence) {
    const auto decode = [](std::size_t matchers) {
        AlertmanagerState state;
        state.silences.emplace_back().id = std::string(1000, 'x');
        state.silences.back().matchers.assign(matchers, {"", "=", ""});
        return std::get<AlertmanagerState>(decodeUserState(encodeUserState(state)));
    };
    const AlertmanagerState large = decode(1000);
    ASSERT_EQ(large.silences.size(), 1u);
    EXPECT_EQ(large.silences[0].id.size(), 256u);
    EXPECT_EQ(large.silences[0].matchers.size(), 64u);
    EXPECT_EQ(decode(600'000).undecoded.size(), 1u);
}

TEST(UserState, ListsMalformedRing) {
    const UserState state =
        decodeUserState(test::RingBuilder("r").addOtherKey("broken", apps::kRingCodec, 9).build());
    EXPECT_EQ(std::get<RingState>(state).undecoded, (std::vector<UndecodedPart>{{"broken", 9}}));
}

TEST(UserState, ListsUndecodedPartsForAllProducts) {
    const auto undecoded = [](const base::Bytes& bytes) {
        return undecodedParts(decodeUserState(bytes), bytes);
    };
    EXPECT_EQ(undecoded(test::encodeFullState({{"sil", base::Bytes{9, 1}}, {"nfl", {}}})),
              (std::vector<UndecodedPart>{{"sil", 2}}));
    EXPECT_EQ(undecoded(base::toBytes("hello")), (std::vector<UndecodedPart>{{"", 5}}));
    EXPECT_TRUE(undecoded(serfState()).empty());
    EXPECT_TRUE(undecoded({}).empty());
}

}  // namespace
}  // namespace swimscope::apps
