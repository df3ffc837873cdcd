#include "engine/monitor/events/payload_decoder.h"

#include <gtest/gtest.h>

#include "engine/node/app_protocols/serf/serf_codec.h"
#include "tests/support/alertmanager_state.h"

namespace swimscope::events {
namespace {

std::string decodeToText(base::BytesView bytes, std::string_view product = "plain") {
    const payload::DecodedPayload decoded = decodeMessage(bytes, product);
    return decoded.isStructured()
               ? decoded.describeFormat().english() + " " + json::write(decoded.value)
               : "not decoded";
}

TEST(PayloadDecoder, DecodesMsgpackAndSerfMessages) {
    EXPECT_EQ(decodeToText(base::Bytes{0x81, 0xa1, 'a', 1}), R"(msgpack {"a":1})");
    EXPECT_EQ(decodeToText(app_protocols::encode(app_protocols::SerfJoin{7, "n1"}), "consul"),
              R"(Serf join intent {"LTime":7,"Node":"n1"})");
    EXPECT_EQ(decodeToText(base::asBytes("hello")), "not decoded");
    EXPECT_EQ(decodeToText({}), "not decoded");
}

TEST(PayloadDecoder, DecodesAlertmanagerSilence) {
    base::Bytes silence;
    test::appendProtoField(silence, 1, "id-1");
    test::appendProtoField(silence, 9, "maintenance");
    base::Bytes record;
    test::appendProtoField(record, 1, silence);
    record.insert(record.begin(), static_cast<std::uint8_t>(record.size()));
    EXPECT_EQ(decodeToText(test::encodePart({"sil", record}), "alertmanager"),
              R"(Alertmanager silence {"key":"sil","data":[{"id":"id-1","matchers":[],)"
              R"("startsAt":"","endsAt":"","createdBy":"","comment":"maintenance",)"
              R"("updatedAt":"","expiresAt":""}]})");
}

TEST(PayloadDecoder, ShowsUndecodableDskitValueInHex) {
    base::Bytes pair;
    test::appendProtoField(pair, 1, "ring");
    test::appendProtoField(pair, 2, base::Bytes{0xff});
    test::appendProtoField(pair, 3, "ringDesc");
    EXPECT_EQ(decodeToText(pair, "dskit"),
              R"(dskit {"key":"ring","codec":"ringDesc","deleted":false,"value":"0xff"})");
}

TEST(PayloadDecoder, AppliesOnlyTheDecoderOfTheClustersProduct) {
    base::Bytes threeStrings;
    for (const int field : {1, 2, 3}) {
        test::appendProtoField(threeStrings, field, "sil");
    }
    const std::string guess = R"(protobuf (guess) {"1":"sil","2":"sil","3":"sil"})";
    EXPECT_EQ(decodeToText(threeStrings), guess);
    EXPECT_EQ(decodeToText(threeStrings, "serf"), guess);
    EXPECT_EQ(decodeToText(app_protocols::encode(app_protocols::SerfJoin{7, "n1"})),
              R"(type 1 + msgpack (guess) {"LTime":7,"Node":"n1"})");
}

TEST(PayloadDecoder, RefusesKeyQueries) {
    app_protocols::SerfQuery query;
    query.name = "_serf_install-key";
    EXPECT_EQ(decodeToText(app_protocols::encode(query), "serf"), "not decoded");
}

}  // namespace
}  // namespace swimscope::events
