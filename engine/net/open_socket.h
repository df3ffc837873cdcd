#pragma once

#include <cerrno>

#include <asio/error.hpp>
#include <sys/socket.h>
#include <unistd.h>

/// Helpers that create sockets with SOCK_CLOEXEC. Asio's sockets are inherited across exec(), so a
/// child process would keep the port and connections open.
namespace swimscope::net {

/// Assigns the result of a system call to `socket`. If `descriptor` is -1, returns errno as the
/// error.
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

/// Like socket.open(), but sets SOCK_CLOEXEC. Call it before async_connect(), which would otherwise
/// open the socket without that flag.
template <typename Socket, typename Protocol>
asio::error_code openSocket(Socket& socket, const Protocol& protocol) {
    return adoptSocket(socket, protocol,
                       ::socket(protocol.family(), protocol.type() | SOCK_CLOEXEC, 0));
}

/// Like acceptor.accept(), but sets SOCK_CLOEXEC on the new socket. The acceptor must be
/// non-blocking.
template <typename Acceptor, typename Socket>
asio::error_code acceptSocket(Acceptor& acceptor, Socket& socket) {
    asio::error_code ignored;
    const auto protocol = acceptor.local_endpoint(ignored).protocol();
    return adoptSocket(socket, protocol,
                       ::accept4(acceptor.native_handle(), nullptr, nullptr, SOCK_CLOEXEC));
}

}  // namespace swimscope::net
