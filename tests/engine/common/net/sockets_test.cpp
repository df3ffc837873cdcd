#include "engine/common/net/sockets.h"

#include <gtest/gtest.h>

#include "engine/common/net/bound_socket.h"
#include "engine/common/net/limits.h"
#include "tests/engine/common/net/run_until.h"

namespace swimscope::net {
namespace {

struct SocketsTest : testing::Test {
    Loop loop;
};

TEST_F(SocketsTest, BindsTcpAndUdpToSamePort) {
    const auto sockets = Sockets::bind(loop, kAnyLoopbackPort);
    ASSERT_TRUE(sockets);
    const BoundSocket& bound = (*sockets)->boundSockets().front();
    EXPECT_NE((*sockets)->localEndpoint().port, 0);
    EXPECT_EQ(bound.acceptor.local_endpoint().port(), bound.udp.local_endpoint().port());
}

TEST_F(SocketsTest, LaterAddressesShareFirstPort) {
    const base::Endpoint addresses[] = {{base::IpAddress::v4(127, 0, 0, 1), 0},
                                        {base::IpAddress::v4(127, 0, 0, 9), 0},
                                        {*base::IpAddress::parse("::1"), 0}};
    const auto sockets = Sockets::bind(loop, addresses);
    ASSERT_TRUE(sockets) << sockets.error();
    const auto& bound = (*sockets)->boundSockets();
    ASSERT_EQ(bound.size(), 3u);
    EXPECT_EQ(bound[1].local.toString(), "127.0.0.9:" + std::to_string(bound[0].local.port));
    EXPECT_EQ(bound[2].local.toString(), "[::1]:" + std::to_string(bound[0].local.port));
}

TEST_F(SocketsTest, FailsIfAnyAddressFails) {
    const auto first = Sockets::bind(loop, kAnyLoopbackPort);
    ASSERT_TRUE(first);
    const base::Endpoint addresses[] = {{base::IpAddress::v4(127, 0, 0, 9), 0},
                                        (*first)->localEndpoint()};
    const auto second = Sockets::bind(loop, addresses);
    ASSERT_FALSE(second);
    EXPECT_EQ(second.error().text, "Cannot listen on " + (*first)->localEndpoint().toString() +
                                       ": address already in use");
    EXPECT_FALSE(Sockets::bind(loop, std::span<const base::Endpoint>{}));
}

TEST_F(SocketsTest, RequestsLargeReceiveBuffer) {
    const auto sockets = Sockets::bind(loop, kAnyLoopbackPort);
    ASSERT_TRUE(sockets);
    asio::socket_base::receive_buffer_size size;
    (*sockets)->boundSockets().front().udp.get_option(size);
    EXPECT_GE(size.value(), kUdpKernelBufferMin);
}

}  // namespace
}  // namespace swimscope::net
