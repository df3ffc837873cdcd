#include "engine/programs/service/http_server.h"

#include <chrono>
#include <string>

#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/read.hpp>
#include <asio/write.hpp>
#include <gtest/gtest.h>

#include "engine/common/net/loop.h"
#include "tests/support/loopback_address.h"

namespace swimscope::service {
namespace {

class HttpServerTest : public testing::Test {
protected:
    void SetUp() override { ASSERT_TRUE(m_server.listen(anyEndpoint(1))); }

    static base::Endpoint anyEndpoint(int number) {
        return {*base::IpAddress::parse(test::loopbackHost(number)), 0};
    }
    static HttpResponse echoPath(const std::string& path) { return {.body = "path " + path}; }

    /// Returns the body of the response to GET /metrics, or "refused".
    std::string fetch(const base::Endpoint& address) {
        asio::ip::tcp::socket socket(m_loop.context());
        asio::error_code error;
        socket.connect({asio::ip::make_address(address.ip.toString()), address.port}, error);
        if (error) {
            return "refused";
        }
        const std::string request = "GET /metrics HTTP/1.1\r\nHost: localhost\r\n\r\n";
        asio::write(socket, asio::buffer(request));
        std::string response;
        bool isClosed = false;
        asio::async_read(socket, asio::dynamic_buffer(response),
                         [&isClosed](const asio::error_code&, std::size_t) { isClosed = true; });
        m_loop.runUntil([&isClosed] { return isClosed; }, std::chrono::seconds(30));
        const std::string separator = "\r\n\r\n";
        const std::size_t headerEnd = response.find(separator);
        return headerEnd == response.npos ? response
                                          : response.substr(headerEnd + separator.size());
    }

    net::Loop m_loop;
    HttpServer m_server{m_loop, echoPath};
};

TEST_F(HttpServerTest, RespondsOnlyAtTheLatestAddress) {
    const base::Endpoint first = m_server.address();
    ASSERT_TRUE(m_server.listen(first));
    EXPECT_EQ(fetch(first), "path /metrics");
    ASSERT_TRUE(m_server.listen(anyEndpoint(2)));
    EXPECT_EQ(fetch(m_server.address()), "path /metrics");
    EXPECT_EQ(fetch(first), "refused");
}

TEST_F(HttpServerTest, KeepsItsAddressAfterEachFailedMove) {
    HttpServer occupant(m_loop, echoPath);
    ASSERT_TRUE(occupant.listen(anyEndpoint(2)));
    const base::Endpoint previous = m_server.address();
    // A link-local address without a zone cannot be bound on any host.
    for (const base::Endpoint& unusable :
         {occupant.address(), *base::Endpoint::parse("[fe80::1]:80")}) {
        SCOPED_TRACE(unusable.toString());
        const base::Status status = m_server.listen(unusable);
        ASSERT_FALSE(status);
        EXPECT_TRUE(
            status.error().english().starts_with("Cannot listen on " + unusable.toString()));
        EXPECT_EQ(m_server.address(), previous);
        EXPECT_EQ(fetch(previous), "path /metrics");
    }
}

}  // namespace
}  // namespace swimscope::service
