#pragma once

#include <cerrno>

#include <asio/error.hpp>

#include "engine/common/platform/network.h"

/// Helpers that create sockets with SOCK_CLOEXEC. Asio's sockets are inherited across exec(), so a
/// child process would keep the port and connections open.
namespace swimscope::net {

/// Transfers a newly opened descriptor to `socket`. If opening failed, returns errno as the error.
template <typename Socket, typename Protocol>
asio::error_code adoptSocket(Socket& socket, const Protocol& protocol,
                             platform::Descriptor descriptor) {
    if (!descriptor) {
        return {errno, asio::error::get_system_category()};
    }
    asio::error_code error;
    socket.assign(protocol, descriptor.get(), error);
    if (!error) {
        descriptor.release();
    }
    return error;
}

/// Like socket.open(), but sets SOCK_CLOEXEC. Call it before async_connect(), which would otherwise
/// open the socket without that flag.
template <typename Socket, typename Protocol>
asio::error_code openSocket(Socket& socket, const Protocol& protocol) {
    return adoptSocket(socket, protocol,
                       platform::createSocket(protocol.family(), protocol.type()));
}

/// Like acceptor.accept(), but sets SOCK_CLOEXEC on the new socket. The acceptor must be
/// non-blocking.
template <typename Acceptor, typename Socket>
asio::error_code acceptSocket(Acceptor& acceptor, Socket& socket) {
    asio::error_code ignored;
    const auto protocol = acceptor.local_endpoint(ignored).protocol();
    return adoptSocket(socket, protocol, platform::acceptConnection(acceptor.native_handle()));
}

}  // namespace swimscope::net
