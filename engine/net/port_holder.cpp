#include "engine/net/port_holder.h"

#include <asio/ip/tcp.hpp>

#include "engine/net/asio_address.h"
#include "engine/net/open_socket.h"

namespace swimscope::net {

using asio::ip::tcp;

struct PortHolder::Socket {
    tcp::socket socket;
};

PortHolder::PortHolder(Loop& loop, const base::Endpoint& at)
    : m_socket(std::make_unique<Socket>(Socket{tcp::socket(loop.context())})) {
    const auto address = toAsio(at.ip);
    if (!address) {
        return;
    }
    const tcp::endpoint where(*address, at.port);
    asio::error_code ignored = openSocket(m_socket->socket, where.protocol());
    // SO_REUSEADDR allows binding despite connections in TIME_WAIT. Clearing it afterward prevents
    // other sockets from listening on the address.
    m_socket->socket.set_option(tcp::socket::reuse_address(true), ignored);
    m_socket->socket.bind(where, ignored);
    m_socket->socket.set_option(tcp::socket::reuse_address(false), ignored);
}

PortHolder::~PortHolder() = default;

}  // namespace swimscope::net
