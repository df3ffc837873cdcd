#include <gtest/gtest.h>

#include "tests/engine/session/lab/live_lab_harness.h"

namespace swimscope::session {
namespace {

class LiveLabActions : public testing::Test {
protected:
    void SetUp() override {
        ASSERT_EQ(lab.error, "");
        ASSERT_TRUE(lab.awaitConverged(3));
    }
    template <typename Predicate>
    bool awaitMessage(Predicate predicate) {
        return lab.awaitReport([&](const events::EventRecord& report) {
            const auto* event = std::get_if<apps::AppEvent>(&report.event);
            const auto* message = event ? std::get_if<apps::AppMessage>(event) : nullptr;
            return message && predicate(report.observer, base::asText(message->bytes));
        });
    }

    LiveLabHarness lab{liveLabSettings(3)};
};

TEST_F(LiveLabActions, AddedNodeJoinsCluster) {
    ASSERT_TRUE(lab.apply(sim::AddHost{"newcomer"}).ok);
    EXPECT_TRUE(lab.awaitConverged(4));
    EXPECT_EQ((*lab.lab->frame()->identities)[3].name, "newcomer");
    EXPECT_FALSE(lab.apply(sim::AddHost{"newcomer"}).ok);
}

TEST_F(LiveLabActions, BroadcastReachesAllPeers) {
    ASSERT_TRUE(lab.apply(sim::BroadcastText{1, base::toBytes("hello"), /*envelope=*/true}).ok);
    for (const events::ObserverId observer : {2u, 3u}) {
        EXPECT_TRUE(awaitMessage([observer](events::ObserverId by, std::string_view text) {
            return by == observer && text == "hello";
        }));
    }
}

TEST_F(LiveLabActions, SendsAMessageWithoutTheEnvelope) {
    ASSERT_TRUE(lab.apply(sim::SendText{1, 3, base::toBytes("raw"), /*reliable=*/true}).ok);
    EXPECT_TRUE(lab.awaitReport([](const events::EventRecord& report) {
        const auto* event = std::get_if<apps::AppEvent>(&report.event);
        const auto* message = event ? std::get_if<apps::AppMessage>(event) : nullptr;
        return message && !message->hasEnvelope && base::asText(message->bytes) == "raw";
    }));
}

TEST_F(LiveLabActions, MessageReachesRecipient) {
    ASSERT_TRUE(lab.apply(sim::SendText{1, 3, base::toBytes("psst"), /*reliable=*/true}).ok);
    EXPECT_TRUE(awaitMessage(
        [](events::ObserverId by, std::string_view text) { return by == 3 && text == "psst"; }));
}

TEST_F(LiveLabActions, MetadataUpdateReachesPeers) {
    ASSERT_TRUE(lab.apply(sim::SetMeta{2, base::toBytes("role=db")}).ok);
    EXPECT_TRUE(lab.awaitReport([](const events::EventRecord& report) {
        const auto* updated = LabHarness::find<swim::NodeUpdated>(report);
        return updated && report.observer == 3 && updated->member.name() == "n-0002";
    }));
}

TEST_F(LiveLabActions, AddingKeyKeepsUnencryptedClusterAlive) {
    EXPECT_TRUE(lab.apply(sim::RotateKey{1, sim::RotateKey::Step::Add, base::Bytes(16, 1)}).ok)
        << "the action is accepted even if the node rejects the key";
    EXPECT_TRUE(
        lab.eventually([](const LabFrame& frame) { return LiveLabHarness::allAlive(frame); }));
}

}  // namespace
}  // namespace swimscope::session
