#include <gtest/gtest.h>

#include "engine/node/app_protocols/limits.h"
#include "engine/node/app_protocols/serf/serf_state_codec.h"
#include "tests/support/analyzer_fixture.h"
#include "tests/support/ring_state.h"

namespace swimscope::products {
namespace {

using namespace std::chrono_literals;
using Parts = std::vector<poller::UndecodedPart>;

base::Bytes makeSerfUserState() {
    app_protocols::SerfPushPull state;
    state.statusLTimes = {{"a", 2}, {"b", 5}};
    return app_protocols::encode(state);
}

std::string detectProductId(const base::Bytes& state) {
    return std::string(all().findProduct(test::decodeState(state)).traits().id);
}

TEST(StateDecoding, RequiresTheMandatoryFieldsOfAProduct) {
    EXPECT_EQ(detectProductId(makeSerfUserState()), "serf");
    EXPECT_EQ(detectProductId(test::AlertmanagerBuilder().build()), "alertmanager");
    EXPECT_EQ(detectProductId(test::RingBuilder("ring").build()), "dskit");
    // The last three start with Serf's type byte: an empty map, {color: red} and {LTime: 1}.
    for (const char* hex : {"", "68656c6c6f", "02ffff", "0a050a03616263", "0280",
                            "0281a5636f6c6f72a3726564", "0281a54c54696d6501"}) {
        base::Bytes state;
        ASSERT_TRUE(base::fromHex(hex, state));
        EXPECT_EQ(detectProductId(state), "plain") << hex;
    }
}

TEST(StateDecoding, ConfiguredApplicationExcludesOtherProductsExceptBeforeAJoin) {
    const auto view = test::ViewBuilder("a").state(makeSerfUserState()).build();
    EXPECT_TRUE(all().decodeState(*view, "serf"));
    EXPECT_FALSE(all().decodeState(*view, "alertmanager"));
    EXPECT_FALSE(all().decodeState(*view, "plain"));
    EXPECT_EQ(all().detectState(*Analyzer(all(), "plain").decodeState(view))->productId, "serf");
}

TEST(StateDecoding, ProductOfTheClusterSurvivesAnOutage) {
    test::AnalyzerFixture scenario;
    EXPECT_EQ(scenario.status().productId, "");
    scenario.pollRound({"a", "b"}, [](test::ViewBuilder& view) {
        for (const char* name : {"a", "b"}) {
            view.alive(name).tags({{"role", "node"}, {"dc", "dc1"}});
        }
        view.state(makeSerfUserState());
    });
    EXPECT_EQ(scenario.status().productId, "consul");
    scenario.feed(LocalNodeStarted{"self"});
    for (int minute = 0; minute < 15; ++minute) {
        scenario.wait(1min).feedNoResponse("a", poller::FetchError::Refused);
        scenario.feedNoResponse("b", poller::FetchError::Refused);
        scenario.feedView(test::ViewBuilder("self")
                              .alive("self")
                              .tags({{"swimscope", "1"}})
                              .state(makeSerfUserState()));
        EXPECT_EQ(scenario.status().productId, "consul") << minute;
        for (const PoolSummary& pool : scenario.status().pools) {
            EXPECT_EQ(pool.application, "Consul") << minute;
        }
    }
}

TEST(StateDecoding, OneBudgetCoversAllRecordsOfAResponse) {
    test::RingBuilder ring("ring");
    app_protocols::SerfPushPull serf;
    test::AlertmanagerBuilder alertmanager;
    for (int i = 0; i < 100; ++i) {
        ring.instance(std::to_string(i), "a", 0, "");
        serf.statusLTimes[std::to_string(i)] = 1;
        alertmanager.silence(std::to_string(i), "", {});
    }
    for (const base::Bytes& bytes :
         {ring.build(), app_protocols::encode(serf), alertmanager.build()}) {
        const auto view = test::ViewBuilder("a").state(bytes).build();
        EXPECT_FALSE(all().decodeState(*view)->isTruncated);
        const auto state = all().decodeState(*view, kDetectApplication, 5000);
        ASSERT_TRUE(state);
        EXPECT_TRUE(state->isTruncated);
        EXPECT_LT(state->byteSize(), 5000u);
        EXPECT_EQ(state->undecoded, (Parts{{"", bytes.size()}}));
    }
}

TEST(StateDecoding, DecodesGrafanaOrganizations) {
    const auto data = [](const char* id) {
        return test::AlertmanagerBuilder().silence(id, "maintenance", {}).silenceData();
    };
    const auto state = test::decodeState(test::encodeFullState({{"notificationlog:1", {}},
                                                                {"silences:1", data("one")},
                                                                {"flushlog:1", {1, 2, 3}},
                                                                {"silences:7", data("two")}}));
    ASSERT_TRUE(state);
    EXPECT_EQ(state->programName, "Grafana");
    EXPECT_EQ(listOrganizations(*state), (std::vector<std::string>{"1", "7"}));
    EXPECT_EQ(readSilence(state->records(kSilenceTable, "7").find("two").value()).comment,
              "maintenance");
    EXPECT_FALSE(state->records(kSilenceTable, "1").find("two"));
    EXPECT_EQ(state->undecoded, (Parts{{"flushlog:1", 3}}));
}

TEST(StateDecoding, ListsMalformedParts) {
    EXPECT_EQ(test::decodeState(test::encodeFullState({{"sil", {9, 1}}, {"nfl", {}}}))->undecoded,
              (Parts{{"sil", 2}}));
    const auto state = test::decodeState(test::RingBuilder("collectors/ring")
                                             .instance("ingester-1", "10.0.0.2:9095", 1, "eu-a")
                                             .addOtherKey("broken", kRingCodec, 9)
                                             .addOtherKey("other", "otherDesc", 7)
                                             .build());
    const RingInstance instance =
        readInstance(state->records(kRingTable, "collectors/ring").find("ingester-1").value());
    EXPECT_EQ(instance.state + ' ' + instance.zone, "LEAVING eu-a");
    EXPECT_EQ(state->undecoded, (Parts{{"broken", 9}, {"other", 7}}));
}

TEST(StateDecoding, LimitsIdentifiersInEveryApplication) {
    const std::string huge(257, '1');
    const auto countInstances = [](const std::string& key, const std::string& id,
                                   const std::string& address, const std::string& zone) {
        const auto state =
            test::decodeState(test::RingBuilder(key).instance(id, address, 0, zone).build());
        return state ? state->records(kRingTable, key).size() : 0;
    };
    EXPECT_EQ(countInstances("r", "i", "a", "z"), 1u);
    EXPECT_EQ(countInstances(huge, "i", "a", "z"), 0u);
    EXPECT_EQ(countInstances("r", huge, "a", "z"), 0u);
    EXPECT_EQ(countInstances("r", "i", huge, "z"), 0u);
    EXPECT_EQ(countInstances("r", "i", "a", huge), 0u);
    EXPECT_EQ(detectProductId(test::encodeFullState({{"silences:" + huge, {}}})), "plain");

    const std::string oversized(app_protocols::kMaxSerfNameBytes + 1, 'x');
    app_protocols::SerfPushPull serf;
    serf.leftMembers = {oversized, "n1"};
    serf.statusLTimes = {{oversized, 1}, {"n1", 2}};
    const auto state = test::decodeState(app_protocols::encode(serf));
    EXPECT_EQ(state->records("left").size(), 1u);
    EXPECT_EQ(state->records("status").size(), 1u);
}

TEST(StateDecoding, LimitsTheDecodedSizeOfASilence) {
    const auto decode = [](std::size_t matchers) {
        base::Bytes silence;
        test::appendProtoField(silence, 1, std::string(1000, 'x'));
        for (std::size_t i = 0; i < matchers; ++i) {
            test::appendProtoField(silence, 2, "");
        }
        base::Bytes record;
        test::appendProtoField(record, 1, silence);
        base::Bytes data;
        test::appendVarint(data, record.size());
        data.insert(data.end(), record.begin(), record.end());
        return test::decodeState(test::encodeFullState({{"sil", data}}));
    };
    const auto large = decode(1000);
    ASSERT_EQ(large->records(kSilenceTable).size(), 1u);
    const AlertmanagerSilence silence = readSilence(large->records(kSilenceTable)[0]);
    EXPECT_EQ(silence.id.size(), 256u);
    EXPECT_EQ(silence.matchers.size(), 64u);
    EXPECT_EQ(decode(600'000)->undecoded.size(), 1u);
}

}  // namespace
}  // namespace swimscope::products
