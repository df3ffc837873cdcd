#pragma once

#include <cerrno>

#include <asio/error.hpp>
#include <sys/socket.h>
#include <unistd.h>

/// Sockets that no child process inherits. Those that Asio makes are inherited, and a child of the
/// program would hold our port and our streams for as long as it lives.
namespace swimscope::net {

/// Gives `socket` what a system call has just returned: a descriptor, or -1 with errno.
template <typename Socket, typename Protocol>
asio::error_code adoptSocket(Socket& socket, const Protocol& protocol, int descriptor) {
    if (descriptor < 0) {
        return {errno, asio::error::get_system_category()};
    }
    asio::error_code error;
    socket.assign(protocol, descriptor, error);
    if (error) {
        ::close(descriptor);
    }
    return error;
}

/// In the place of open(), and before async_connect().
template <typename Socket, typename Protocol>
asio::error_code openSocket(Socket& socket, const Protocol& protocol) {
    return adoptSocket(socket, protocol,
                       ::socket(protocol.family(), protocol.type() | SOCK_CLOEXEC, 0));
}

/// In the place of accept(), of an acceptor that does not block.
template <typename Acceptor, typename Socket>
asio::error_code acceptSocket(Acceptor& acceptor, Socket& socket) {
    asio::error_code ignored;
    const auto protocol = acceptor.local_endpoint(ignored).protocol();
    return adoptSocket(socket, protocol,
                       ::accept4(acceptor.native_handle(), nullptr, nullptr, SOCK_CLOEXEC));
}

}  // namespace swimscope::net
