#include "engine/common/net/tcp_stream.h"

#include <array>
#include <optional>

#include <asio/read.hpp>
#include <asio/write.hpp>
#include <gtest/gtest.h>

#include "engine/common/net/limits.h"
#include "tests/engine/common/net/run_until.h"

namespace swimscope::net {
namespace {

using asio::ip::tcp;

/// Connects a TcpStream to a plain socket.
struct TcpStreamTest : testing::Test, TcpStream::Owner {
    void streamOpened(TcpStream&) override { opened = true; }
    void streamData(TcpStream&, base::BytesView bytes) override { received += base::asText(bytes); }
    void streamEnded(TcpStream&) override { ended = true; }
    void streamFailed(TcpStream& stream, const io::NetworkError& error) override {
        EXPECT_TRUE(stream.isClosed());
        failure = error.reason;
    }
    void streamClosed(TcpStream&) override { ++closeCount; }
    void streamPaused(TcpStream&) override {}
    bool admitRead(TcpStream&) override { return true; }
    std::span<std::uint8_t> readBuffer() override { return buffer; }

    std::shared_ptr<TcpStream> dialPeer() {
        auto stream =
            std::make_shared<TcpStream>(*this, io::ExchangeId{1}, tcp::socket(loop.context()));
        stream->dial(acceptor.local_endpoint(), std::chrono::seconds(60));
        acceptor.accept(peer);
        return stream;
    }
    std::string readAtPeer(std::size_t size) {
        std::string text(size, 0);
        asio::error_code error;
        text.resize(asio::read(peer, asio::buffer(text), error));
        return text;
    }

    Loop loop;
    tcp::acceptor acceptor{loop.context(), tcp::endpoint(asio::ip::address_v4::loopback(), 0)};
    tcp::socket peer{loop.context()};
    std::array<std::uint8_t, 16> buffer{};
    bool opened = false;
    bool ended = false;
    int closeCount = 0;
    std::string received;
    std::optional<std::string> failure;
};

TEST_F(TcpStreamTest, ReadsBeyondBufferSizeUntilEof) {
    const auto stream = dialPeer();
    const std::string text(1000, 'x');
    asio::write(peer, asio::buffer(text));
    peer.shutdown(tcp::socket::shutdown_send);
    ASSERT_TRUE(runUntil(loop, [&] { return ended; }));
    EXPECT_TRUE(opened);
    EXPECT_EQ(received, text);
    stream->append(base::toBytes("answer"));
    stream->close();
    ASSERT_TRUE(runUntil(loop, [&] { return closeCount == 1; }));
    EXPECT_EQ(readAtPeer(100), "answer");
    EXPECT_FALSE(failure);
}

TEST_F(TcpStreamTest, WaitsForPeerBeforeClosing) {
    const auto stream = dialPeer();
    stream->append(base::toBytes("all"));
    stream->close();
    stream->append(base::toBytes("dropped"));
    ASSERT_TRUE(runUntil(loop, [&] { return peer.available() == 3; }));
    EXPECT_EQ(closeCount, 0);
    peer.close();
    EXPECT_TRUE(runUntil(loop, [&] { return closeCount == 1; }));
}

TEST_F(TcpStreamTest, FlushesQueueIfPeerHalfClosesAfterClose) {
    // The response exceeds the kernel's buffers, so a part is still queued when the EOF arrives.
    constexpr std::size_t kResponse = 32u << 20;
    const auto stream = dialPeer();
    ASSERT_TRUE(runUntil(loop, [&] { return opened; }));
    stream->append(base::Bytes(kResponse, 0));
    stream->close();
    peer.shutdown(tcp::socket::shutdown_send);
    base::Bytes response(kResponse + 1, 0);
    std::optional<std::size_t> size;
    asio::async_read(peer, asio::buffer(response),
                     [&](const asio::error_code&, std::size_t count) { size = count; });
    ASSERT_TRUE(runUntil(loop, [&] { return size.has_value() && closeCount == 1; }));
    EXPECT_EQ(*size, kResponse);
}

TEST_F(TcpStreamTest, CloseAbortsDialWithEmptyQueue) {
    const auto stream = dialPeer();
    stream->close();
    EXPECT_EQ(closeCount, 1);
    EXPECT_TRUE(stream->isClosed());
}

TEST_F(TcpStreamTest, ReportsFailureAsynchronously) {
    const auto stream = dialPeer();
    stream->append(base::Bytes(kMaxQueuedPerStream + 1, 0));
    EXPECT_FALSE(failure);
    ASSERT_TRUE(runUntil(loop, [&] { return failure.has_value(); }));
    EXPECT_EQ(*failure, "send queue full (the peer is reading too slowly)");
    EXPECT_EQ(closeCount, 1);
}

TEST_F(TcpStreamTest, NoCallbacksAfterClose) {
    const auto stream = dialPeer();
    ASSERT_TRUE(runUntil(loop, [&] { return opened; }));
    stream->closeNow();
    stream->closeNow();
    asio::error_code ignored;
    asio::write(peer, asio::buffer("late", 4), ignored);
    loop.context().poll();
    EXPECT_EQ(closeCount, 1);
    EXPECT_EQ(received, "");
    EXPECT_FALSE(failure);
}

}  // namespace
}  // namespace swimscope::net
