#include "engine/net/port_holder.h"

#include <asio/ip/tcp.hpp>
#include <asio/ip/udp.hpp>

#include "engine/net/asio_address.h"
#include "engine/net/open_socket.h"

namespace swimscope::net {

using asio::ip::tcp;

struct PortHolder::Impl {
    explicit Impl(asio::io_context& context)
        : backlogFiller(context), acceptor(context), unreadSocket(context) {}

    /// Declared first, so that closing the acceptor resets it and leaves no TIME_WAIT state.
    tcp::socket backlogFiller;
    tcp::acceptor acceptor;
    asio::ip::udp::socket unreadSocket;
};

PortHolder::PortHolder(Loop& loop, const base::Endpoint& at, Traffic traffic)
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
    if (traffic == Traffic::Refused) {
        // Clearing the option prevents other sockets from listening on the address.
        m_impl->acceptor.set_option(tcp::socket::reuse_address(false), error);
        return;
    }
    // One connection fills a backlog of zero, after which Linux drops every SYN.
    m_impl->acceptor.listen(0, error);
    error = openSocket(m_impl->backlogFiller, where.protocol());
    m_impl->backlogFiller.async_connect(where, [](const asio::error_code&) {});
    // A bound socket prevents the ICMP error for a closed port.
    const asio::ip::udp::endpoint udpAddress(*address, at.port);
    error = openSocket(m_impl->unreadSocket, udpAddress.protocol());
    m_impl->unreadSocket.bind(udpAddress, error);
}

PortHolder::~PortHolder() = default;

}  // namespace swimscope::net
