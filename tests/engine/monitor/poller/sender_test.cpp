#include "engine/monitor/poller/sender.h"

#include <gtest/gtest.h>

#include "engine/node/wire/message_codec.h"
#include "engine/node/wire/stream_codec.h"

namespace swimscope::poller {
namespace {

const base::Endpoint kPeer{base::IpAddress::v4(10, 0, 0, 1), 7946};
const io::ContactPolicy kNoSeeds;

TEST(Sender, EncodesEmptyPushPull) {
    wire::Security plain;
    const PeerSecurity peers(plain);
    Sender sender(peers, kNoSeeds, /*seed=*/1);
    const auto id = sender.open(kPeer, std::chrono::seconds(1));
    sender.sendLabel(id);
    sender.sendEmptyPushPull(id, peers.forRequests({}));
    std::vector<io::Action> actions;
    sender.takeActions(actions);
    ASSERT_EQ(actions.size(), 2u);
    const auto& sent = std::get<io::SendOnStream>(actions[1]);
    EXPECT_EQ(base::toHex(sent.bytes),
              "0683a44a6f696ec2a54e6f64657300ac557365725374617465"
              "4c656e00");
}

TEST(Sender, SendsLabelHeaderFirst) {
    wire::Security labeled;
    labeled.label = "eu";
    const PeerSecurity peers(labeled);
    Sender sender(peers, kNoSeeds, /*seed=*/1);
    const auto id = sender.open(kPeer, std::chrono::seconds(1));
    sender.sendLabel(id);
    std::vector<io::Action> actions;
    sender.takeActions(actions);
    ASSERT_EQ(actions.size(), 2u);
    EXPECT_EQ(base::toHex(std::get<io::SendOnStream>(actions[1]).bytes), "f4026575");
}

TEST(Sender, IncrementsSeqNoAndCountsTraffic) {
    wire::Security plain;
    const PeerSecurity peers(plain);
    Sender sender(peers, kNoSeeds, /*seed=*/7);
    const std::uint32_t first = sender.nextSeqNo();
    EXPECT_NE(first, 0u);
    EXPECT_EQ(sender.nextSeqNo(), first + 1);
    sender.sendPing(kPeer, first, "a");
    sender.sendIndirectPing(kPeer, first + 1, kPeer, "b");
    EXPECT_EQ(sender.packetsSent(), 2u);
    std::vector<io::Action> actions;
    sender.takeActions(actions);
    ASSERT_EQ(actions.size(), 2u);
    EXPECT_EQ(std::get<io::SendDatagram>(actions[0]).bytes.size() +
                  std::get<io::SendDatagram>(actions[1]).bytes.size(),
              sender.bytesSent());
}

TEST(Sender, PingCanSetReplyAddress) {
    wire::Security plain;
    const PeerSecurity peers(plain);
    Sender sender(peers, kNoSeeds, /*seed=*/1);
    const base::Endpoint other{base::IpAddress::v4(10, 0, 0, 2), 7947};
    sender.sendPingWithReplyAddress(kPeer, 5, "b", other, "a");
    std::vector<io::Action> actions;
    sender.takeActions(actions);
    ASSERT_EQ(actions.size(), 1u);
    const auto& sent = std::get<io::SendDatagram>(actions[0]);
    EXPECT_EQ(sent.to, kPeer);
    wire::Scratch scratch;
    const auto ping = wire::decodePing(base::BytesView(sent.bytes).subspan(1), scratch);
    ASSERT_TRUE(ping);
    EXPECT_EQ(ping->seqNo, 5u);
    EXPECT_EQ(ping->node, "b");
    EXPECT_TRUE(other.ip.equalsBytes(ping->sourceAddr));
    EXPECT_EQ(ping->sourcePort, 7947);
    EXPECT_EQ(ping->sourceNode, "a");
}

TEST(Sender, EnforcesTheContactPolicyForEveryRequest) {
    wire::Security plain;
    const PeerSecurity peers(plain);
    Sender sender(peers, kNoSeeds, /*seed=*/1);
    const base::Endpoint service{base::IpAddress::v4(127, 0, 0, 1), 11211};
    sender.sendPing(service, 1, "a");
    sender.sendPaddedPing(service, 2, "a", 500);
    sender.sendIndirectPing(service, 3, kPeer, "a");
    sender.sendIndirectPing(kPeer, 4, service, "a");
    sender.sendPingWithReplyAddress(kPeer, 5, "a", service, "b");
    sender.sendUserPacket(service, {});
    sender.open(service, std::chrono::seconds(1));
    std::vector<io::Action> actions;
    sender.takeActions(actions);
    EXPECT_TRUE(actions.empty());

    const std::string name = "\r\nflush_all\r\n";
    sender.sendPing(kPeer, 1, name);
    sender.sendPaddedPing(kPeer, 2, name, 500);
    sender.sendIndirectPing(kPeer, 3, kPeer, name);
    sender.sendPingWithReplyAddress(kPeer, 4, name, kPeer, name);
    sender.sendStreamPing({1}, kPeer, 5, name, plain);
    sender.takeActions(actions);
    ASSERT_EQ(actions.size(), 5u);
    for (const io::Action& action : actions) {
        const auto* packet = std::get_if<io::SendDatagram>(&action);
        const base::Bytes& bytes =
            packet ? packet->bytes : std::get<io::SendOnStream>(action).bytes;
        EXPECT_EQ(base::asText(bytes).find("flush_all"), std::string::npos);
    }
}

TEST(Sender, EncodesEndpointCheckBytes) {
    wire::Security plain;
    const PeerSecurity peers(plain);
    Sender sender(peers, kNoSeeds, /*seed=*/1);
    sender.sendDskitStreamType({1});
    sender.sendLineTerminators({1});
    sender.sendTlsHello({1});
    sender.sendLabelPrefix({1});
    sender.sendLabelSuffix({1});
    std::vector<io::Action> actions;
    sender.takeActions(actions);
    ASSERT_EQ(actions.size(), 5u);
    EXPECT_EQ(base::toHex(std::get<io::SendOnStream>(actions[0]).bytes), "02");
    EXPECT_EQ(base::toHex(std::get<io::SendOnStream>(actions[1]).bytes), "0d0a0d0a");
    EXPECT_EQ(base::toHex(std::get<io::SendOnStream>(actions[3]).bytes), "f4");
    EXPECT_EQ(base::toHex(std::get<io::SendOnStream>(actions[4]).bytes), "0101");
    const base::Bytes& hello = std::get<io::SendOnStream>(actions[2]).bytes;
    ASSERT_GT(hello.size(), 9u);
    EXPECT_EQ(hello[0], 0x16);
    EXPECT_EQ(hello.size(), 5u + hello[4]) << "TLS record length";
    EXPECT_EQ(hello.size(), 9u + hello[8]) << "TLS handshake message length";
}

}  // namespace
}  // namespace swimscope::poller
