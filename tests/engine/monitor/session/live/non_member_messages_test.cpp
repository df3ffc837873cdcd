// Checks the messages that a session sends and samples without membership.

#include "tests/engine/monitor/session/live/two_clusters.h"

namespace swimscope::session {
namespace {

class NonMemberMessages : public testing::Test {
protected:
    void start(AccessMode mode) {
        program.start(laptop.cluster);
        laptop.settings.mode = mode;
        laptop.settings.seeds = {program.address.toString()};
        laptop.start();
        laptop.cluster.runFor(10s);
    }
    bool send(const std::string& text, bool isReliable) {
        return laptop
            .execute(SendCommand{
                .node = "program", .payload = base::toBytes(text), .reliable = isReliable})
            .ok;
    }

    Program program{"", ""};
    Laptop laptop;
};

TEST_F(NonMemberMessages, UseTheKeyAndTheLabel) {
    laptop.settings.keys = {base::Bytes(16, 7)};
    laptop.settings.label = "blue";
    program.security = *makeSecurity(laptop.settings);
    start(AccessMode::Observe);
    EXPECT_TRUE(send("tcp", /*isReliable=*/true));
    EXPECT_TRUE(send("udp", /*isReliable=*/false));
    EXPECT_FALSE(send(std::string(70'000, 'x'), /*isReliable=*/false));
    EXPECT_FALSE(laptop.execute(BroadcastCommand{base::toBytes("all")}).ok);
    EXPECT_FALSE(laptop.execute(SendCommand{"unlisted", base::toBytes("x")}).ok);
    EXPECT_EQ(program.messages, (std::vector<std::string>{"tcp", "udp"}));
    EXPECT_TRUE(program.peerNames.empty());
}

TEST_F(NonMemberMessages, AreSentWhileAJoinWaitsForConsent) {
    laptop.settings.acceptedRisks.clear();
    start(AccessMode::Join);
    EXPECT_FALSE(laptop.execute(BroadcastCommand{base::toBytes("all")}).ok);
    EXPECT_TRUE(send("tcp", /*isReliable=*/true));
    EXPECT_EQ(program.messages.size(), 1u);
    EXPECT_TRUE(program.peerNames.empty());
}

TEST_F(NonMemberMessages, AreNotLeftPendingByTheExit) {
    start(AccessMode::Observe);
    laptop.host.submit(SendCommand{"program", base::toBytes("x")});
    laptop.host.finish();
    const auto records = laptop.all<events::MessageRecord>();
    ASSERT_FALSE(records.empty());
    EXPECT_FALSE(records.back().isPending);
}

TEST_F(NonMemberMessages, NeverFallBackToPlaintext) {
    laptop.settings.keys = {base::Bytes(16, 7)};
    start(AccessMode::Observe);
    ASSERT_NE(laptop.host.status().find("program"), nullptr);
    EXPECT_FALSE(send("secret", /*isReliable=*/true));
    EXPECT_FALSE(send("secret", /*isReliable=*/false));
    EXPECT_TRUE(program.messages.empty());
}

TEST_F(NonMemberMessages, FailWithoutARouteAndOverUdpInTcpOnlyMode) {
    start(AccessMode::ObserveTcp);
    EXPECT_FALSE(send("udp", /*isReliable=*/false));
    laptop.host.setCutOff(true);
    EXPECT_FALSE(send("tcp", /*isReliable=*/true));
}

TEST_F(NonMemberMessages, DoNotDelayThePolls) {
    laptop.settings.rateLimit = 10'000;
    start(AccessMode::Observe);
    EXPECT_TRUE(send(std::string(1 << 20, 'x'), /*isReliable=*/true));
    laptop.host.records.clear();
    laptop.cluster.runFor(15s);
    EXPECT_TRUE(std::ranges::any_of(laptop.host.records, [](const events::EventRecord& record) {
        return std::get_if<poller::FetchSucceeded>(
                   std::get_if<poller::PollerEvent>(&record.event)) != nullptr;
    }));
}

TEST_F(NonMemberMessages, IncludeSampledBroadcastsWhoseCopiesAreGrouped) {
    laptop.settings.alwaysPing = true;
    start(AccessMode::Observe);
    for (const bool isMember : {false, true}) {
        laptop.host.records.clear();
        program.submit(laptop.cluster, swim::Broadcast{base::toBytes("one")});
        program.submit(laptop.cluster, swim::Broadcast{base::toBytes("two")});
        laptop.cluster.runFor(9s);
        const auto messages = laptop.all<events::MessageRecord>();
        ASSERT_GT(messages.size(), 2u);
        for (const events::MessageRecord& message : messages) {
            EXPECT_EQ(message.isSample, !isMember);
            EXPECT_EQ(message.origin(), "program");
            EXPECT_EQ(message.hasCallback, isMember);
            EXPECT_EQ(message.id == messages[0].id, message.payload == messages[0].payload);
        }
        laptop.execute(SetModeCommand{AccessMode::Join});
        laptop.cluster.runFor(20s);
    }
}

TEST(NonMemberMessage, IsRefusedForANameThatTwoClustersUse) {
    TwoClusters clusters(/*isSerf=*/false);
    Laptop& laptop = clusters.laptop;
    clusters.startRange(1, 3, 'a');
    clusters.start(4, 'a', "db");
    clusters.startRange(5, 6, 'b');
    clusters.start(7, 'b', "db");
    laptop.settings.mode = AccessMode::Observe;
    laptop.settings.seeds.push_back(ClusterAgent::addressOf(5).toString());
    laptop.start();
    laptop.cluster.runFor(20s);
    const swim::CommandResult result = laptop.execute(SendCommand{"db", base::toBytes("x")});
    EXPECT_FALSE(result.ok);
    EXPECT_EQ(result.text.text(),
              "Cannot send to db: the member lists have different addresses for this name");
    EXPECT_TRUE(laptop.execute(SendCommand{"n2", base::toBytes("x")}).ok);
}

}  // namespace
}  // namespace swimscope::session
