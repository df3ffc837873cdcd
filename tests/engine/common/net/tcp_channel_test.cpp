#include "engine/common/net/tcp_channel.h"

#include <algorithm>
#include <map>
#include <optional>

#include <asio/read.hpp>
#include <asio/write.hpp>
#include <gtest/gtest.h>

#include "engine/common/net/asio_address.h"
#include "engine/common/net/limits.h"
#include "tests/engine/common/net/run_until.h"
#include "tests/support/descriptor_limit.h"

namespace swimscope::net {
namespace {

std::vector<asio::ip::tcp::acceptor> asList(asio::ip::tcp::acceptor acceptor) {
    std::vector<asio::ip::tcp::acceptor> list;
    list.push_back(std::move(acceptor));
    return list;
}

using asio::ip::tcp;
using io::ExchangeId;

struct Stream {
    bool opened = false;
    bool accepted = false;
    bool paused = false;
    bool ended = false;
    std::optional<std::string> failure;
    base::Bytes bytes;
};

struct StreamInbox final : TcpChannel::Owner {
    bool canAccept() override {
        ++acceptChecks;
        return !isBusy;
    }
    void onStreamOpened(ExchangeId id) override { streams[id].opened = true; }
    void onStreamAccepted(ExchangeId id, const base::Endpoint& peer) override {
        streams[id].accepted = true;
        from = peer;
        last = id;
    }
    void onStreamData(ExchangeId id, base::BytesView bytes) override {
        base::Bytes& all = streams[id].bytes;
        // Without optimization, insert() copies single bytes, which is too slow with a sanitizer.
        all.resize(all.size() + bytes.size());
        std::ranges::copy(bytes, all.end() - std::ssize(bytes));
    }
    void onStreamPaused(ExchangeId id) override { streams[id].paused = true; }
    void onStreamEnded(ExchangeId id) override { streams[id].ended = true; }
    void onStreamFailed(ExchangeId id, const io::NetworkError& error) override {
        streams[id].failure = error.reason;
    }

    std::map<ExchangeId, Stream> streams;
    bool isBusy = false;
    int acceptChecks = 0;
    ExchangeId last;
    base::Endpoint from;
};

struct TcpChannelTest : testing::Test {
    TcpChannelTest() : serverAcceptor(listening()), at(fromAsio(serverAcceptor.local_endpoint())) {}

    tcp::acceptor listening() {
        return tcp::acceptor(loop.context(), tcp::endpoint(asio::ip::address_v4::loopback(), 0));
    }
    void connect() {
        server.start();
        client.open(kFirst, at, std::chrono::seconds(60));
        ASSERT_TRUE(runUntil(loop, [&] {
            return clientInbox.streams[kFirst].opened && serverInbox.last.value != 0;
        }));
    }
    Stream& atServer() { return serverInbox.streams[serverInbox.last]; }
    Stream& atClient() { return clientInbox.streams[kFirst]; }

    static constexpr ExchangeId kFirst{1};
    Loop loop;
    tcp::acceptor serverAcceptor;
    base::Endpoint at;
    StreamInbox serverInbox;
    StreamInbox clientInbox;
    TcpChannel server{loop, asList(std::move(serverAcceptor)), serverInbox};
    TcpChannel client{loop, {}, clientInbox};
};

base::Bytes pattern(std::size_t size) {
    base::Bytes bytes(size);
    for (std::size_t i = 0; i < size; ++i) {
        bytes[i] = static_cast<std::uint8_t>(i * 31 + i / 251);
    }
    return bytes;
}

TEST_F(TcpChannelTest, RecognizesOwnOutboundAddress) {
    connect();
    ASSERT_TRUE(serverInbox.from.port != 0);
    EXPECT_TRUE(client.hasOutboundStream(serverInbox.from));
    EXPECT_FALSE(server.hasOutboundStream(serverInbox.from))
        << "the server accepted this connection";
    EXPECT_FALSE(client.hasOutboundStream(at));
}

TEST_F(TcpChannelTest, TransfersBothWaysWithEvenInboundIds) {
    connect();
    EXPECT_EQ(serverInbox.last.value % 2, 0u);
    client.send(kFirst, base::toBytes("question"));
    ASSERT_TRUE(runUntil(loop, [&] { return base::asText(atServer().bytes) == "question"; }));
    server.send(serverInbox.last, base::toBytes("answer"));
    EXPECT_TRUE(runUntil(loop, [&] { return base::asText(atClient().bytes) == "answer"; }));
}

TEST_F(TcpChannelTest, BuffersDataBeforeOpen) {
    server.start();
    client.open(kFirst, at, std::chrono::seconds(60));
    client.send(kFirst, base::toBytes("early "));
    client.send(kFirst, base::toBytes("bird"));
    EXPECT_TRUE(runUntil(loop, [&] { return base::asText(atServer().bytes) == "early bird"; }));
}

TEST_F(TcpChannelTest, FlushesBeforeClose) {
    const base::Bytes large = pattern(5 << 20);
    connect();
    client.send(kFirst, large);
    client.close(kFirst);
    EXPECT_FALSE(client.isIdle());
    ASSERT_TRUE(runUntil(loop, [&] { return atServer().ended; }));
    EXPECT_TRUE(atServer().bytes == large);
    EXPECT_FALSE(atServer().failure);
    server.close(serverInbox.last);
    EXPECT_TRUE(runUntil(loop, [&] { return client.isIdle() && server.isIdle(); }));
    EXPECT_FALSE(atClient().ended) << "a closed stream receives no input";
}

TEST_F(TcpChannelTest, PeerCanWriteAfterHalfClose) {
    connect();
    server.send(serverInbox.last, base::toBytes("bye"));
    server.close(serverInbox.last);
    ASSERT_TRUE(runUntil(loop, [&] { return atClient().ended; }));
    EXPECT_EQ(base::asText(atClient().bytes), "bye");
    // The server has closed its side. It must discard bytes that arrive afterward instead of
    // resetting the connection.
    client.send(kFirst, base::toBytes("late"));
    client.close(kFirst);
    EXPECT_TRUE(runUntil(loop, [&] { return client.isIdle() && server.isIdle(); }));
    EXPECT_FALSE(atClient().failure);
}

TEST_F(TcpChannelTest, LingerTimesOut) {
    connect();
    client.close(kFirst);
    // The server never closes its side, so the client becomes idle only when its linger timeout
    // expires.
    EXPECT_TRUE(runUntil(loop, [&] { return client.isIdle(); }));
}

TEST_F(TcpChannelTest, ReportsDialFailure) {
    tcp::acceptor closed = listening();
    const base::Endpoint unreachable = fromAsio(closed.local_endpoint());
    closed.close();
    client.open(kFirst, unreachable, std::chrono::seconds(60));
    client.open({3}, {base::IpAddress(), 1}, std::chrono::seconds(60));
    ASSERT_TRUE(runUntil(
        loop, [&] { return atClient().failure && clientInbox.streams[ExchangeId{3}].failure; }));
    EXPECT_EQ(*atClient().failure, "Connection refused");
    EXPECT_TRUE(client.isIdle());
}

TEST_F(TcpChannelTest, DialTimesOut) {
    // Use a listener with a full backlog, so that further connection attempts neither succeed nor
    // fail.
    tcp::acceptor stalled(loop.context(), tcp::v4());
    stalled.bind({asio::ip::address_v4::loopback(), 0});
    stalled.listen(0);
    const base::Endpoint to = fromAsio(stalled.local_endpoint());
    for (std::uint64_t id = 1; id <= 9; id += 2) {
        client.open({id}, to, std::chrono::milliseconds(100));
    }
    ASSERT_TRUE(runUntil(loop, [&] { return clientInbox.streams[ExchangeId{9}].failure; }));
    EXPECT_EQ(*clientInbox.streams[ExchangeId{9}].failure, "Connection timed out");
}

TEST_F(TcpChannelTest, FailsStreamWithSlowReader) {
    connect();
    client.send(kFirst, base::Bytes(kMaxQueuedPerStream, 0));
    client.send(kFirst, base::Bytes(kMaxQueuedPerStream, 0));
    ASSERT_TRUE(runUntil(loop, [&] { return atClient().failure; }));
    EXPECT_EQ(*atClient().failure, "send queue full (the peer is reading too slowly)");
}

TEST_F(TcpChannelTest, SentBytesDoNotCountTowardQueueLimit) {
    constexpr std::size_t kSize = 1u << 20;
    connect();
    for (std::size_t sent = 0; sent <= kMaxQueuedPerStream; sent += kSize) {
        client.send(kFirst, base::Bytes(kSize, 0));
        ASSERT_TRUE(
            runUntil(loop, [&] { return atServer().bytes.size() == kSize || atClient().failure; }));
        ASSERT_EQ(atClient().failure, std::nullopt);
        atServer().bytes.clear();
    }
}

TEST_F(TcpChannelTest, ReportsPeerResetAsFailure) {
    tcp::socket abrupt(loop.context());
    server.start();
    abrupt.connect(tcp::endpoint(*toAsio(at.ip), at.port));
    ASSERT_TRUE(runUntil(loop, [&] { return serverInbox.last.value != 0; }));
    abrupt.set_option(asio::socket_base::linger(true, 0));
    abrupt.close();
    EXPECT_TRUE(runUntil(loop, [&] { return atServer().failure; }));
    EXPECT_TRUE(server.isIdle());
}

TEST_F(TcpChannelTest, ConnectionWaitsAtLimit) {
    test::raiseDescriptorLimit();
    server.start();
    std::vector<tcp::socket> peers;
    while (peers.size() < kMaxInboundConnections) {
        peers.emplace_back(loop.context()).connect({*toAsio(at.ip), at.port});
        ASSERT_TRUE(runUntil(loop, [&] { return serverInbox.streams.size() == peers.size(); }));
    }
    peers.emplace_back(loop.context()).connect({*toAsio(at.ip), at.port});
    peers.back().send(asio::buffer("late", 4));
    peers.back().close();
    // This close follows the late connection, so the channel has seen both when it is reported.
    peers[kMaxInboundConnections - 1].close();
    ASSERT_TRUE(runUntil(loop, [&] { return atServer().ended; }));
    EXPECT_EQ(serverInbox.streams.size(), kMaxInboundConnections);
    server.close(serverInbox.last);
    EXPECT_TRUE(runUntil(loop, [&] { return base::asText(atServer().bytes) == "late"; }));
}

TEST_F(TcpChannelTest, ConnectionWaitsForBusyOwner) {
    serverInbox.isBusy = true;
    server.start();
    client.open(kFirst, at, std::chrono::seconds(60));
    client.send(kFirst, base::toBytes("kept"));
    client.close(kFirst);
    ASSERT_TRUE(runUntil(loop, [&] { return serverInbox.acceptChecks >= 3; }));
    EXPECT_TRUE(serverInbox.streams.empty());
    serverInbox.isBusy = false;
    EXPECT_TRUE(runUntil(loop, [&] { return base::asText(atServer().bytes) == "kept"; }));
}

TEST_F(TcpChannelTest, SenderThatIsTooLateGetsAnError) {
    connect();
    server.close(serverInbox.last);
    ASSERT_TRUE(runUntil(loop, [&] { return atClient().failure || atClient().ended; }));
    EXPECT_TRUE(atClient().failure);
}

TEST_F(TcpChannelTest, ReadsLargeMessagesInTurn) {
    constexpr std::size_t kStreams = 13;
    constexpr std::size_t kSize = kInboundReadBudget / 7;
    server.start();
    for (std::uint64_t i = 0; i < kStreams; ++i) {
        client.open({2 * i + 1}, at, std::chrono::seconds(60));
    }
    ASSERT_TRUE(runUntil(loop, [&] { return serverInbox.streams.size() == kStreams; }));
    for (std::uint64_t i = 0; i < kStreams; ++i) {
        client.send({2 * i + 1}, base::Bytes(kSize, 0));
    }
    std::size_t complete = 0;
    std::size_t peak = 0;
    ASSERT_TRUE(runUntil(loop, [&] {
        std::size_t buffered = 0;
        for (auto& [id, stream] : serverInbox.streams) {
            buffered += stream.bytes.size();
            if (stream.bytes.size() == kSize) {
                ++complete;
                stream.bytes = base::Bytes();
                server.close(id);
            }
        }
        peak = std::max(peak, buffered);
        return complete == kStreams;
    }));
    EXPECT_LE(peak,
              kInboundReadBudget + kStreams * (kInboundReadAllowance + kReceiveBuffer) + kSize);
}

TEST_F(TcpChannelTest, StalledStreamsDelayOnlyLargeOnesWhichResumeInOrder) {
    server.start();
    std::uint64_t opened = 0;
    const auto send = [&](std::size_t size) {
        const ExchangeId id{2 * opened++ + 1};
        client.open(id, at, std::chrono::seconds(60));
        client.send(id, base::Bytes(size, 0));
        EXPECT_TRUE(runUntil(loop, [&] {
            return serverInbox.streams.size() == opened &&
                   (atServer().paused || atServer().bytes.size() == size);
        }));
        return serverInbox.last;
    };
    constexpr std::size_t kLarge = 1u << 20;
    auto& streams = serverInbox.streams;
    send(kInboundReadBudget / 2);
    send(kInboundReadBudget / 2 - 1);
    const ExchangeId stalled = send(kLarge);
    const ExchangeId first = send(kLarge);
    const ExchangeId second = send(kLarge);
    EXPECT_TRUE(streams[first].paused);
    EXPECT_FALSE(streams[send(100)].paused);
    EXPECT_FALSE(streams[send(kInboundReadAllowance)].paused);
    server.close(stalled);
    ASSERT_TRUE(runUntil(loop, [&] { return streams[first].bytes.size() == kLarge; }));
    EXPECT_LT(streams[second].bytes.size(), kLarge);
    server.close(first);
    EXPECT_TRUE(runUntil(loop, [&] { return streams[second].bytes.size() == kLarge; }));
}

TEST_F(TcpChannelTest, PausedStreamResumesWhileClosedStreamFlushes) {
    constexpr std::size_t kLarge = 1u << 20;
    server.start();
    base::Bytes bytes(kInboundReadBudget + kLarge, 0);
    tcp::socket slowReader(loop.context());
    slowReader.connect({*toAsio(at.ip), at.port});
    asio::async_write(slowReader, asio::buffer(bytes), [](const asio::error_code&, std::size_t) {});
    ASSERT_TRUE(runUntil(loop, [&] { return atServer().bytes.size() == bytes.size(); }));
    const ExchangeId flushing = serverInbox.last;
    client.open(kFirst, at, std::chrono::seconds(60));
    client.send(kFirst, base::Bytes(kLarge, 0));
    ASSERT_TRUE(runUntil(loop, [&] { return atServer().paused; }));

    // The response exceeds the kernel's buffers, so the socket stays open until the peer reads.
    constexpr std::size_t kResponse = 32u << 20;
    server.send(flushing, base::Bytes(kResponse, 0));
    server.close(flushing);
    ASSERT_TRUE(runUntil(loop, [&] { return atServer().bytes.size() == kLarge; }));
    std::optional<std::size_t> received;
    asio::async_read(slowReader, asio::buffer(bytes),
                     [&](const asio::error_code&, std::size_t size) { received = size; });
    ASSERT_TRUE(runUntil(loop, [&] { return received.has_value(); }));
    EXPECT_EQ(*received, kResponse);
}

TEST_F(TcpChannelTest, DestructionCancelsPendingWork) {
    connect();
    {
        StreamInbox inbox;
        TcpChannel shortLived(loop, asList(listening()), inbox);
        shortLived.start();
        shortLived.open({1}, at, std::chrono::seconds(60));
        shortLived.send({1}, pattern(100));
    }
    client.send(kFirst, base::toBytes("still here"));
    EXPECT_TRUE(runUntil(loop, [&] {
        for (auto& [id, stream] : serverInbox.streams) {
            if (base::asText(stream.bytes) == "still here") {
                return true;
            }
        }
        return false;
    }));
}

}  // namespace
}  // namespace swimscope::net
