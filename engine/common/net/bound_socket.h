#pragma once

#include <asio/ip/tcp.hpp>
#include <asio/ip/udp.hpp>

#include "engine/common/base/address.h"

namespace swimscope::net {

/// A TCP listener and a UDP socket bound to the same address and port.
struct BoundSocket {
    asio::ip::tcp::acceptor acceptor;
    asio::ip::udp::socket udp;
    base::Endpoint local;
};

}  // namespace swimscope::net
