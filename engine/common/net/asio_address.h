#pragma once

#include <optional>

#include <asio/ip/address.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/ip/udp.hpp>

#include "engine/common/base/address.h"

/// Conversions between base::IpAddress and Asio address types.
namespace swimscope::net {

/// Returns nullopt if the address has an invalid length. Mapped IPv4 becomes plain IPv4.
std::optional<asio::ip::address> toAsio(const base::IpAddress& ip);
/// Converts an Asio address. An IPv4-mapped address becomes plain IPv4, so the state machine
/// receives the same address from an IPv4 socket and from a dual-stack socket.
base::IpAddress fromAsio(const asio::ip::address& address);

template <typename AsioEndpoint>
base::Endpoint fromAsio(const AsioEndpoint& endpoint) {
    return {fromAsio(endpoint.address()), endpoint.port()};
}

/// Converts an address for use with a socket of the given family, mapping IPv4 for an IPv6 socket.
/// Returns nullopt if the socket cannot reach it.
std::optional<asio::ip::address> toSocketFamily(const base::IpAddress& ip, bool socketIsV6);

}  // namespace swimscope::net
