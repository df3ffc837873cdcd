#include "engine/programs/service/http_server.h"

#include <array>
#include <deque>
#include <utility>

#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/steady_timer.hpp>
#include <asio/write.hpp>

#include "engine/common/net/asio_address.h"
#include "engine/common/net/open_socket.h"
#include "engine/programs/service/http_parser.h"
#include "engine/programs/service/limits.h"

namespace swimscope::service {

namespace {

using asio::ip::tcp;

/// Pause after a failed accept. Without a free file descriptor, an immediate retry would spin.
constexpr base::Duration kAcceptRetryDelay = std::chrono::milliseconds(100);

std::string formatHeader(const HttpResponse& response) {
    return std::string("HTTP/1.1 ") + response.status +
           "\r\nContent-Type: " + response.contentType +
           "\r\nContent-Length: " + std::to_string(response.body.size()) +
           "\r\nAllow: GET, HEAD\r\nX-Content-Type-Options: nosniff\r\nConnection: close\r\n\r\n";
}

/// Returns false for a name that a web page could have pointed at loopback (DNS rebinding).
bool isLocalHostName(const std::string& host) {
    return host.empty() || host == "localhost" || base::IpAddress::parse(host).has_value();
}

/// One request and its response. The pending operations own the object.
class HttpConnection : public std::enable_shared_from_this<HttpConnection> {
public:
    HttpConnection(tcp::socket socket, HttpServer::Handler handler)
        : m_socket(std::move(socket)),
          m_deadline(m_socket.get_executor(), kHttpTimeout),
          m_handler(std::move(handler)) {}

    void start() {
        m_deadline.async_wait([self = shared_from_this()](const auto&) { self->close(); });
        read();
    }

    void close() {
        asio::error_code ignored;
        m_socket.close(ignored);
        m_deadline.cancel();
    }

private:
    void read() {
        m_socket.async_read_some(
            asio::buffer(m_input),
            [self = shared_from_this()](const asio::error_code& error, std::size_t size) {
                if (error || !self->m_socket.is_open()) {
                    self->close();
                } else {
                    self->handleInput({self->m_input.data(), size});
                }
            });
    }

    void handleInput(std::string_view input) {
        switch (m_hasResponded ? HttpParser::State::Incomplete : m_parser.feed(input)) {
            case HttpParser::State::Incomplete:
                read();
                return;
            case HttpParser::State::Malformed:
                respond({"400 Bad Request", "Invalid request: expected HTTP/1.1\n"});
                return;
            case HttpParser::State::TooLarge:
                respond({"431 Request Header Fields Too Large", "Header too large\n"});
                return;
            case HttpParser::State::Complete:
                break;
        }
        const std::string method = m_parser.method();
        if (method != "GET" && method != "HEAD") {
            respond({"405 Method Not Allowed", "Invalid method: expected GET or HEAD\n"});
            return;
        }
        if (isLoopback() && !isLocalHostName(m_parser.host())) {
            respond({"421 Misdirected Request",
                     "Invalid Host header: expected localhost or an IP address\n"});
            return;
        }
        respond(m_handler(m_parser.path()), /*includeBody=*/method == "GET");
    }

    bool isLoopback() const {
        asio::error_code ignored;
        return net::fromAsio(m_socket.local_endpoint(ignored)).ip.unmapped().isLoopback();
    }

    void respond(const HttpResponse& response, bool includeBody = true) {
        m_hasResponded = true;
        m_output = formatHeader(response) + (includeBody ? response.body : "");
        asio::async_write(m_socket, asio::buffer(m_output),
                          [self = shared_from_this()](const asio::error_code& error, std::size_t) {
                              if (error) {
                                  self->close();
                              } else {
                                  self->drain();
                              }
                          });
    }

    /// Discards input until the client closes. Closing with unread input would reset the connection
    /// and could destroy the response (RFC 9112, section 9.6).
    void drain() {
        asio::error_code ignored;
        m_socket.shutdown(tcp::socket::shutdown_send, ignored);
        read();
    }

    tcp::socket m_socket;
    asio::steady_timer m_deadline;
    HttpServer::Handler m_handler;
    HttpParser m_parser;
    std::array<char, 2048> m_input{};
    std::string m_output;
    bool m_hasResponded = false;
};

}  // namespace

class HttpServer::Listener : public std::enable_shared_from_this<Listener> {
public:
    Listener(net::Loop& loop, Handler handler)
        : m_loop(loop), m_acceptor(loop.context()), m_handler(std::move(handler)) {}

    asio::error_code open(const base::Endpoint& address) {
        closeAcceptor();
        const tcp::endpoint endpoint(net::toAsio(address.ip).value_or(asio::ip::address()),
                                     address.port);
        if (const asio::error_code error = net::openSocket(m_acceptor, endpoint.protocol())) {
            return error;
        }
        try {
            m_acceptor.set_option(tcp::acceptor::reuse_address(true));
            m_acceptor.non_blocking(true);
            m_acceptor.bind(endpoint);
            m_acceptor.listen();
            m_address = net::fromAsio(m_acceptor.local_endpoint());
        } catch (const asio::system_error& failure) {
            closeAcceptor();
            return failure.code();
        }
        awaitClient();
        return {};
    }

    void close() {
        closeAcceptor();
        while (!m_connections.empty()) {
            closeOldestConnection();
        }
    }

    const base::Endpoint& address() const { return m_address; }

private:
    void closeAcceptor() {
        asio::error_code ignored;
        m_acceptor.close(ignored);
        ++m_generation;
    }

    /// Returns a callback that accepts a client, unless the acceptor was closed in the meantime.
    auto makeAcceptCallback() {
        return [self = shared_from_this(), generation = m_generation](const auto&...) {
            if (generation == self->m_generation) {
                self->acceptClient();
            }
        };
    }

    void awaitClient() { m_acceptor.async_wait(tcp::acceptor::wait_read, makeAcceptCallback()); }

    /// Accepts one client per turn of the loop, so that a flood of connections cannot replace a
    /// connection before its request is read.
    void acceptClient() {
        tcp::socket socket(m_loop.context());
        const asio::error_code error = net::acceptSocket(m_acceptor, socket);
        if (error == asio::error::would_block) {
            awaitClient();
            return;
        }
        std::erase_if(m_connections, [](const auto& connection) { return connection.expired(); });
        if (error == asio::error::no_descriptors && !m_connections.empty()) {
            closeOldestConnection();
        } else if (error) {
            m_loop.after(kAcceptRetryDelay, makeAcceptCallback());
            return;
        } else {
            addConnection(std::move(socket));
        }
        m_loop.post(makeAcceptCallback());
    }

    void addConnection(tcp::socket socket) {
        if (m_connections.size() >= kMaxHttpConnections) {
            closeOldestConnection();
        }
        const auto connection = std::make_shared<HttpConnection>(std::move(socket), m_handler);
        m_connections.push_back(connection);
        connection->start();
    }

    void closeOldestConnection() {
        if (const auto connection = m_connections.front().lock()) {
            connection->close();
        }
        m_connections.pop_front();
    }

    net::Loop& m_loop;
    tcp::acceptor m_acceptor;
    Handler m_handler;
    base::Endpoint m_address;
    std::deque<std::weak_ptr<HttpConnection>> m_connections;
    std::uint64_t m_generation = 0;
};

HttpServer::HttpServer(net::Loop& loop, Handler handler)
    : m_listener(std::make_shared<Listener>(loop, std::move(handler))) {}

HttpServer::~HttpServer() {
    m_listener->close();
}

base::Status HttpServer::listen(const base::Endpoint& address) {
    // The old socket is closed first, because both addresses may overlap.
    const asio::error_code error = m_listener->open(address);
    if (!error) {
        return {};
    }
    if (const base::Endpoint previous = m_listener->address(); previous.port != 0) {
        static_cast<void>(m_listener->open(previous));
    }
    return base::Error{
        base::verbatim("Cannot listen on " + address.toString() + ": " + error.message())};
}

base::Endpoint HttpServer::address() const {
    return m_listener->address();
}

}  // namespace swimscope::service
