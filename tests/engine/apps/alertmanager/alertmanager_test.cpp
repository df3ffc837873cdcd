#include "engine/apps/alertmanager/alertmanager.h"

#include <fstream>

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "tests/support/alertmanager_state.h"

namespace swimscope::apps {
namespace {

base::Bytes capturedAlertmanagerBytes(const std::string& name, const char* field) {
    std::ifstream file(std::string(SWIMSCOPE_VECTORS) + "/captures_alertmanager.json");
    const auto vectors = nlohmann::json::parse(file)["vectors"];
    base::Bytes bytes;
    for (const auto& vector : vectors) {
        if (vector["name"] == name) {
            EXPECT_TRUE(base::fromHex(vector[field].get<std::string>(), bytes));
        }
    }
    EXPECT_FALSE(bytes.empty());
    return bytes;
}

TEST(Alertmanager, DecodesCapturedSilence) {
    const auto part = decodePart(capturedAlertmanagerBytes("part-silence", "part_hex"));
    ASSERT_TRUE(part) << part.error();
    EXPECT_EQ(part->key, "sil");
    const auto silences = decodeSilences(part->data);
    ASSERT_TRUE(silences) << silences.error();
    ASSERT_EQ(silences->size(), 1u);
    const AlertmanagerSilence& silence = silences->front();
    EXPECT_EQ(silence.id, "b84c3e97-f93d-456d-8b08-371a97f35291");
    ASSERT_EQ(silence.matchers.size(), 1u);
    EXPECT_EQ(silence.matchers[0].name + silence.matchers[0].relation + silence.matchers[0].pattern,
              "a=b");
    EXPECT_EQ(silence.createdBy, "me");
    EXPECT_EQ(silence.comment, "hi");
    EXPECT_TRUE(silence.startsAt && silence.endsAt && silence.expiresAt);
}

TEST(Alertmanager, EncodedPartMatchesCapture) {
    const base::Bytes bytes = capturedAlertmanagerBytes("part-silence", "part_hex");
    const auto part = decodePart(bytes);
    ASSERT_TRUE(part);
    EXPECT_EQ(test::encodePart(*part), bytes);
}

TEST(Alertmanager, EmptyStateHasBothParts) {
    const base::Bytes bytes = capturedAlertmanagerBytes("full-state-empty", "user_state_hex");
    const auto parts = decodeFullState(bytes);
    ASSERT_TRUE(parts) << parts.error();
    ASSERT_EQ(parts->size(), 2u);
    EXPECT_EQ(parts->at(0).key, "nfl");
    EXPECT_EQ(parts->at(1).key, "sil");
    EXPECT_EQ(test::encodeFullState({{"nfl", {}}, {"sil", {}}}).size(), 14u);
}

TEST(Alertmanager, DecodesStateWithTwoSilences) {
    const auto parts =
        decodeFullState(capturedAlertmanagerBytes("full-state-two-silences", "user_state_hex"));
    ASSERT_TRUE(parts) << parts.error();
    const auto silences = decodeSilences(parts->back().data);
    ASSERT_TRUE(silences) << silences.error();
    EXPECT_EQ(silences->size(), 2u);
}

TEST(Alertmanager, DecodesNotification) {
    // One entry: group_key "g", receiver {"team", "web"}, firing [1, 2], resolved_alerts [3].
    base::Bytes data;
    ASSERT_TRUE(
        base::fromHex("19 0a17 0a0167 120b 0a047465616d 1203776562 3202 0102 3a01 03", data));
    const auto notifications = decodeNotifications(data);
    ASSERT_TRUE(notifications) << notifications.error();
    ASSERT_EQ(notifications->size(), 1u);
    EXPECT_EQ(notifications->front().groupKey, "g");
    EXPECT_EQ(notifications->front().receiver, "team");
    EXPECT_EQ(notifications->front().integration, "web");
    EXPECT_EQ(notifications->front().firing, 2u);
    EXPECT_EQ(notifications->front().resolved, 1u);
}

TEST(Alertmanager, ParsesOrganizationFromGrafanaKeys) {
    const auto standalone = parsePartKey("sil");
    ASSERT_TRUE(standalone);
    EXPECT_EQ(standalone->organization, "");
    const auto grafana = parsePartKey("notificationlog:17");
    ASSERT_TRUE(grafana);
    EXPECT_EQ(grafana->kind, AlertmanagerKey::Kind::Notifications);
    EXPECT_EQ(grafana->organization, "17");
    for (const char* key : {"", "silences", "silences:", "silences:x", "nfl:1"}) {
        EXPECT_FALSE(parsePartKey(key)) << key;
    }
}

TEST(Alertmanager, RespectsRecordLimit) {
    const base::Bytes empty(5, 0);
    EXPECT_EQ(decodeSilences(empty)->size(), 5u);
    EXPECT_EQ(decodeSilences(empty, /*limit=*/2)->size(), 2u);
}

TEST(Alertmanager, RejectsUnrelatedMessages) {
    EXPECT_FALSE(decodePart({}));
    EXPECT_FALSE(decodePart(base::asBytes("hello")));
    EXPECT_FALSE(decodePart(test::encodePart(AlertmanagerPart{"abc", {}})));
}

TEST(Alertmanager, RejectsTruncatedRecords) {
    EXPECT_FALSE(decodeSilences(base::Bytes{0x05, 0x0a}));
    EXPECT_FALSE(
        decodeSilences(base::Bytes{0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff}));
}

}  // namespace
}  // namespace swimscope::apps
