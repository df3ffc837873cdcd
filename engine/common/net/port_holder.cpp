#include "engine/common/net/port_holder.h"

#include <asio/ip/tcp.hpp>

#include "engine/common/net/asio_address.h"
#include "engine/common/net/open_socket.h"

namespace swimscope::net {

using asio::ip::tcp;

struct PortHolder::Impl {
    explicit Impl(asio::io_context& context) : acceptor(context) {}

    tcp::acceptor acceptor;
};

PortHolder::PortHolder(Loop& loop, const base::Endpoint& at)
    : m_impl(std::make_unique<Impl>(loop.context())) {
    const auto address = toAsio(at.ip);
    if (!address) {
        return;
    }
    const tcp::endpoint where(*address, at.port);
    asio::error_code error = openSocket(m_impl->acceptor, where.protocol());
    // SO_REUSEADDR allows binding despite connections in TIME_WAIT.
    m_impl->acceptor.set_option(tcp::socket::reuse_address(true), error);
    m_impl->acceptor.bind(where, error);
    if (error) {
        return;
    }
    // Clearing the option prevents other sockets from listening on the address.
    m_impl->acceptor.set_option(tcp::socket::reuse_address(false), error);
}

PortHolder::~PortHolder() = default;

}  // namespace swimscope::net
