#include "engine/common/net/sockets.h"

#include <string>
#include <utility>

#include <asio/ip/v6_only.hpp>

#include "engine/common/net/asio_address.h"
#include "engine/common/net/bound_socket.h"
#include "engine/common/net/error_text.h"
#include "engine/common/net/limits.h"
#include "engine/common/net/open_socket.h"

namespace swimscope::net {

using asio::ip::tcp;
using asio::ip::udp;

namespace {

asio::error_code bindTcp(tcp::acceptor& acceptor, const tcp::endpoint& at) {
    asio::error_code ignored;
    acceptor.close(ignored);
    asio::error_code error = openSocket(acceptor, at.protocol());
    if (error) {
        return error;
    }
    // Allow a restart on the same port while old connections are in TIME_WAIT.
    acceptor.set_option(tcp::acceptor::reuse_address(true), ignored);
    if (at.address().is_v6()) {
        acceptor.set_option(asio::ip::v6_only(false), ignored);
    }
    acceptor.bind(at, error);
    if (!error) {
        acceptor.listen(asio::socket_base::max_listen_connections, error);
    }
    return error;
}

asio::error_code bindUdp(udp::socket& socket, const udp::endpoint& at) {
    asio::error_code ignored;
    socket.close(ignored);
    asio::error_code error = openSocket(socket, at.protocol());
    if (error) {
        return error;
    }
    if (at.address().is_v6()) {
        socket.set_option(asio::ip::v6_only(false), ignored);
    }
    socket.bind(at, error);
    return error;
}

void growReceiveBuffer(udp::socket& socket) {
    asio::error_code error;
    for (int size = kUdpKernelBuffer; size >= kUdpKernelBufferMin; size /= 2) {
        socket.set_option(asio::socket_base::receive_buffer_size(size), error);
        if (!error) {
            return;
        }
    }
}

asio::error_code bindTcpAndUdp(BoundSocket& bound, const asio::ip::address& address,
                               std::uint16_t port) {
    asio::error_code error = bindTcp(bound.acceptor, {address, port});
    if (error) {
        return error;
    }
    const tcp::endpoint local = bound.acceptor.local_endpoint(error);
    if (error) {
        return error;
    }
    bound.local = fromAsio(local);
    return bindUdp(bound.udp, {address, local.port()});
}

base::Phrase describeBindError(const base::Endpoint& at, const asio::error_code& error) {
    if (error == asio::error::address_in_use) {
        return base::phrase("Cannot listen on {0}: address already in use", at.toString());
    }
    if (error == asio::error_code(EADDRNOTAVAIL, asio::system_category())) {
        return base::phrase("Cannot listen on {0}: not an address of this host", at.ip.toString());
    }
    if (error == asio::error::access_denied) {
        return base::phrase("Cannot listen on port {0}: permission denied", at.port);
    }
    return base::phrase("Cannot listen on {0}: {1}", at.toString(), describeError(error));
}

base::Result<BoundSocket> bindEndpoint(Loop& loop, const base::Endpoint& at) {
    const auto address = toAsio(at.ip);
    if (!address) {
        return base::Error{base::phrase("Cannot listen on {0}: invalid address", at.toString())};
    }
    BoundSocket bound{tcp::acceptor(loop.context()), udp::socket(loop.context()), {}};
    asio::error_code error;
    for (int i = 0; i < (at.port == 0 ? kBindTries : 1); ++i) {
        error = bindTcpAndUdp(bound, *address, at.port);
        if (error != asio::error::address_in_use) {
            break;
        }
    }
    if (error) {
        const bool isInUse = error == asio::error::address_in_use;
        return base::Error{describeBindError(at, error),
                           isInUse ? base::ErrorCode::AddressInUse : base::ErrorCode::Other};
    }
    growReceiveBuffer(bound.udp);
    return bound;
}

}  // namespace

Sockets::Sockets() = default;
Sockets::~Sockets() = default;

base::Result<std::unique_ptr<Sockets>> Sockets::bind(Loop& loop, const base::Endpoint& at) {
    return bind(loop, std::span(&at, 1));
}

base::Result<std::unique_ptr<Sockets>> Sockets::bind(Loop& loop,
                                                     std::span<const base::Endpoint> at) {
    if (at.empty() || at.size() > kMaxBindAddresses) {
        return base::Error{
            base::phrase("Invalid number of bind addresses: expected 1 to {0}", kMaxBindAddresses)};
    }
    std::unique_ptr<Sockets> sockets(new Sockets());
    for (base::Endpoint endpoint : at) {
        if (endpoint.port == 0 && !sockets->m_boundSockets.empty()) {
            endpoint.port = sockets->localEndpoint().port;
        }
        auto bound = bindEndpoint(loop, endpoint);
        if (!bound) {
            return bound.error();
        }
        sockets->m_boundSockets.push_back(*std::move(bound));
    }
    return sockets;
}

std::unique_ptr<Sockets> Sockets::makeEmpty() {
    return std::unique_ptr<Sockets>(new Sockets());
}

base::Endpoint Sockets::localEndpoint() const {
    return m_boundSockets.front().local;
}

}  // namespace swimscope::net
