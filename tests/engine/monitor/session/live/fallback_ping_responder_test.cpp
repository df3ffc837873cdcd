#include "engine/monitor/session/live/fallback_ping_responder.h"

#include <array>

#include <gtest/gtest.h>

#include "engine/common/net/asio_address.h"
#include "engine/common/net/bound_socket.h"
#include "engine/common/net/sockets.h"
#include "engine/monitor/session/limits.h"
#include "engine/monitor/session/settings/settings.h"
#include "engine/node/wire/message_codec.h"
#include "tests/support/packet_recorder.h"

namespace swimscope::session {
namespace {

/// A node whose engine thread does not run, and a peer that pings it.
struct BusyNode {
    explicit BusyNode(FallbackPingResponder::Node node) {
        responder = std::make_unique<FallbackPingResponder>(
            loop, localSockets->boundSockets().front().udp.native_handle(), std::move(node),
            security, [this](const base::Endpoint& from, base::BytesView bytes) {
                EXPECT_EQ(from, peerSockets->localEndpoint());
                forwarded.push_back(base::toBytes(bytes));
                if (forwarded.size() == sent) {
                    loop.stop();
                }
            });
    }

    void send(const base::Bytes& message) {
        ++sent;
        const base::BytesView view(message);
        const base::Bytes packet = wire::encodePacket({&view, 1}, security, {});
        const auto address = net::toAsio(localSockets->localEndpoint().ip);
        peer().send_to(asio::buffer(packet), {*address, localSockets->localEndpoint().port});
    }
    void ping(std::uint32_t seqNo, std::string_view node, std::string_view from = {}) {
        wire::Ping ping;
        ping.seqNo = seqNo;
        ping.node = node;
        ping.sourceNode = from;
        send(wire::encoded(ping));
    }
    /// Waits for the next packet to the peer and returns its ack sequence number.
    std::uint32_t ackedSeqNo() {
        std::array<std::uint8_t, 2048> buffer{};
        const std::size_t size = peer().receive(asio::buffer(buffer));
        const auto seen = test::decodePacket({buffer.begin(), buffer.begin() + size}, security);
        wire::Scratch scratch;
        const auto ack =
            wire::decodeAck(base::BytesView(seen.messages.at(0)).subspan(/*type=*/1), scratch);
        lastPayload = ack && ack->payload ? base::toBytes(*ack->payload) : base::Bytes();
        return ack ? ack->seqNo : 0;
    }
    asio::ip::udp::socket& peer() { return peerSockets->boundSockets().front().udp; }

    net::Loop loop;
    const wire::Security security = *makeSecurity({base::Bytes(32, 'a')}, "label");
    const base::Endpoint anyPort{base::IpAddress::v4(127, 0, 0, 1), 0};
    const std::unique_ptr<net::Sockets> localSockets = *net::Sockets::bind(loop, anyPort);
    const std::unique_ptr<net::Sockets> peerSockets = *net::Sockets::bind(loop, anyPort);
    std::size_t sent = 0;
    base::Bytes lastPayload;
    std::vector<base::Bytes> forwarded;
    std::unique_ptr<FallbackPingResponder> responder;
};

TEST(FallbackPingResponder, AcksCarryThePayloadOfTheNode) {
    BusyNode node({.name = "busy", .ackPayload = base::Bytes{'{', '}'}});
    node.ping(7, "busy");
    EXPECT_EQ(node.ackedSeqNo(), 7u);
    EXPECT_EQ(base::asText(node.lastPayload), "{}");
}

TEST(FallbackPingResponder, AcksPingsAndForwardsAllPackets) {
    BusyNode node({"busy"});
    node.send({/*user=*/8, 'x'});
    node.ping(7, "busy");
    EXPECT_EQ(node.ackedSeqNo(), 7u);
    node.ping(8, "");
    EXPECT_EQ(node.ackedSeqNo(), 8u);
    node.loop.run();
    EXPECT_EQ(node.forwarded.size(), 3u);
}

TEST(FallbackPingResponder, AcksQueuedPingsAfterSleep) {
    BusyNode node({"busy"});
    for (std::uint32_t seqNo = 1; seqNo <= 3; ++seqNo) {
        node.responder->sleepFor(std::chrono::hours(1));
        node.ping(seqNo, "busy");
        node.responder->sleepFor(2 * kEngineStallThreshold);
        EXPECT_EQ(node.ackedSeqNo(), seqNo);
    }
    // Leave the responder in a long sleep. The test would hang if the destructor waited for the
    // sleep to end.
    node.responder->sleepFor(std::chrono::hours(1));
}

TEST(FallbackPingResponder, IgnoresPingsForAnotherNode) {
    BusyNode node({"busy"});
    node.ping(1, "other", "peer");
    node.ping(2, "busy", "peer");
    EXPECT_EQ(node.ackedSeqNo(), 2u);
}

}  // namespace
}  // namespace swimscope::session
