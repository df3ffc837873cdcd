#include "engine/session/live/ping_stand_in.h"

#include <array>

#include <gtest/gtest.h>

#include "engine/net/asio_address.h"
#include "engine/net/bound_socket.h"
#include "engine/net/sockets.h"
#include "engine/session/limits.h"
#include "engine/session/settings.h"
#include "engine/wire/message_codec.h"
#include "tests/support/packet_recorder.h"

namespace swimscope::session {
namespace {

/// A node whose engine thread does not run, with a peer that pings it.
struct BusyNode {
    explicit BusyNode(PingStandIn::Node node) {
        standIn = std::make_unique<PingStandIn>(
            loop, ours->bound().front().udp.native_handle(), std::move(node), security,
            [this](const base::Endpoint& from, base::BytesView bytes) {
                EXPECT_EQ(from, theirs->local());
                taken.push_back(base::toBytes(bytes));
                if (taken.size() == sent) {
                    loop.stop();
                }
            });
    }

    void send(const base::Bytes& message) {
        ++sent;
        const base::BytesView view(message);
        const base::Bytes packet = wire::encodePacket({&view, 1}, security, {});
        const auto address = net::toAsio(ours->local().ip);
        peer().send_to(asio::buffer(packet), {*address, ours->local().port});
    }
    void ping(std::uint32_t seqNo, std::string_view node, std::string_view from = {}) {
        wire::Ping ping;
        ping.seqNo = seqNo;
        ping.node = node;
        ping.sourceNode = from;
        send(wire::encoded(ping));
    }
    /// Waits for the next datagram to the peer.
    std::uint32_t ackedSeqNo() {
        std::array<std::uint8_t, 2048> buffer{};
        const std::size_t size = peer().receive(asio::buffer(buffer));
        const auto seen = test::decodePacket({buffer.begin(), buffer.begin() + size}, security);
        wire::Scratch scratch;
        const auto ack =
            wire::decodeAck(base::BytesView(seen.messages.at(0)).subspan(/*type=*/1), scratch);
        return ack ? ack->seqNo : 0;
    }
    asio::ip::udp::socket& peer() { return theirs->bound().front().udp; }

    net::Loop loop;
    const wire::Security security = *makeSecurity({base::Bytes(32, 'a')}, "label");
    const base::Endpoint anyPort{base::IpAddress::v4(127, 0, 0, 1), 0};
    const std::unique_ptr<net::Sockets> ours = *net::Sockets::bind(loop, anyPort);
    const std::unique_ptr<net::Sockets> theirs = *net::Sockets::bind(loop, anyPort);
    std::size_t sent = 0;
    std::vector<base::Bytes> taken;
    std::unique_ptr<PingStandIn> standIn;
};

TEST(PingStandIn, AnswersWhileTheEngineIsBusyAndHandsEverythingOn) {
    BusyNode node({"busy"});
    node.send({/*user=*/8, 'x'});
    node.ping(7, "busy");
    EXPECT_EQ(node.ackedSeqNo(), 7u);
    node.ping(8, "");
    EXPECT_EQ(node.ackedSeqNo(), 8u);
    node.loop.run();
    EXPECT_EQ(node.taken.size(), 3u);
}

TEST(PingStandIn, AfterARestItAnswersWhatHasComeMeanwhile) {
    BusyNode node({"busy"});
    for (std::uint32_t seqNo = 1; seqNo <= 3; ++seqNo) {
        node.standIn->rest(std::chrono::hours(1));
        node.ping(seqNo, "busy");
        node.standIn->rest(2 * kEngineLate);
        EXPECT_EQ(node.ackedSeqNo(), seqNo);
    }
    // Nor does a rest keep it from ending.
    node.standIn->rest(std::chrono::hours(1));
}

TEST(PingStandIn, AnswersOnlyThoseWhomTheNodeWouldAnswer) {
    BusyNode node({"busy", /*namesRequired=*/true});
    node.ping(1, "other", "peer");
    node.ping(2, "busy");
    node.ping(3, "busy", "peer");
    EXPECT_EQ(node.ackedSeqNo(), 3u);
}

}  // namespace
}  // namespace swimscope::session
