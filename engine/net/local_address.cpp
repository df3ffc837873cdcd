#include "engine/net/local_address.h"

#include <algorithm>

#include <asio/ip/udp.hpp>
#include <ifaddrs.h>
#include <net/if.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include "engine/net/asio_address.h"

namespace swimscope::net {

namespace {

std::optional<base::IpAddress> fromSockaddr(const sockaddr* address) {
    if (address && address->sa_family == AF_INET) {
        const auto& in = reinterpret_cast<const sockaddr_in*>(address)->sin_addr;
        return base::IpAddress::fromBytes({reinterpret_cast<const std::uint8_t*>(&in), 4});
    }
    if (address && address->sa_family == AF_INET6) {
        const auto& in6 = *reinterpret_cast<const sockaddr_in6*>(address);
        return base::IpAddress::fromBytes({in6.sin6_addr.s6_addr, 16})
            ->withScopeId(in6.sin6_scope_id);
    }
    return std::nullopt;
}

int addressSortRank(const base::IpAddress& ip) {
    if (ip.isLoopback()) {
        return 2;
    }
    return ip.isV4() ? 0 : 1;
}

}  // namespace

bool isPrivate(const base::IpAddress& given) {
    const base::IpAddress ip = given.unmapped();
    const base::BytesView b = ip.bytes();
    if (ip.isV4()) {
        return b[0] == 10 || (b[0] == 172 && (b[1] & 0xf0) == 16) || (b[0] == 192 && b[1] == 168) ||
               (b[0] == 100 && (b[1] & 0xc0) == 64) || ip.isLinkLocal();
    }
    return ip.isLinkLocal() || (ip.isV6() && (b[0] & 0xfe) == 0xfc);
}

std::vector<InterfaceAddress> listInterfaceAddresses() {
    std::vector<InterfaceAddress> found;
    ifaddrs* list = nullptr;
    if (getifaddrs(&list) != 0) {
        return found;
    }
    for (const ifaddrs* entry = list; entry; entry = entry->ifa_next) {
        const auto ip = fromSockaddr(entry->ifa_addr);
        if (ip && (entry->ifa_flags & IFF_UP) != 0) {
            found.push_back({*ip, entry->ifa_name});
        }
    }
    freeifaddrs(list);
    std::stable_sort(found.begin(), found.end(), [](const auto& a, const auto& b) {
        return addressSortRank(a.ip) < addressSortRank(b.ip);
    });
    return found;
}

base::IpAddress pickInterfaceAddress(const std::vector<base::IpAddress>& interfaces, bool onlyV4,
                                     const std::optional<base::IpAddress>& destination) {
    const bool onlyV6 = destination && !destination->isV4();
    const base::IpAddress* firstPublic = nullptr;
    for (const base::IpAddress& ip : interfaces) {
        // Skip link-local addresses, because a peer cannot use one without knowing the interface.
        if (ip.isLoopback() || ip.isLinkLocal() || (onlyV4 && !ip.isV4()) ||
            (onlyV6 && ip.isV4())) {
            continue;
        }
        if (isPrivate(ip)) {
            return ip;
        }
        firstPublic = firstPublic ? firstPublic : &ip;
    }
    return firstPublic ? *firstPublic
           : onlyV6    ? *base::IpAddress::parse("::1")
                       : base::IpAddress::v4(127, 0, 0, 1);
}

std::optional<base::IpAddress> findSourceAddress(const base::IpAddress& peer) {
    constexpr std::uint16_t kAnyPort = 9;
    const auto address = toAsio(peer);
    if (!address) {
        return std::nullopt;
    }
    const asio::ip::udp::endpoint to(*address, kAnyPort);
    const int fd = ::socket(to.protocol().family(), SOCK_DGRAM | SOCK_CLOEXEC, 0);
    if (fd < 0) {
        return std::nullopt;
    }
    asio::ip::udp::endpoint from;
    auto size = static_cast<socklen_t>(from.capacity());
    // connect() on a UDP socket sends no packet. It only selects a route, and getsockname() then
    // returns the source address of that route.
    const bool found = ::connect(fd, to.data(), static_cast<socklen_t>(to.size())) == 0 &&
                       ::getsockname(fd, from.data(), &size) == 0;
    ::close(fd);
    return found ? std::optional(fromAsio(from.address())) : std::nullopt;
}

base::IpAddress chooseAdvertiseAddress(const base::IpAddress& bound,
                                       const std::optional<base::IpAddress>& peer) {
    // To find the source address of the default route, look up the route to an address that is
    // reserved for documentation (RFC 5737, RFC 3849). No more specific route should exist for such
    // an address.
    const bool wantsV4 = bound.isV4();
    const auto defaultRouteProbe = base::IpAddress::parse(wantsV4 ? "192.0.2.1" : "2001:db8::1");
    for (const auto& destination : {peer, defaultRouteProbe}) {
        const auto source = destination ? findSourceAddress(*destination) : std::nullopt;
        if (source && !source->isLoopback() && (source->isV4() || !wantsV4)) {
            return *source;
        }
    }
    std::vector<base::IpAddress> interfaces;
    for (const InterfaceAddress& entry : listInterfaceAddresses()) {
        interfaces.push_back(entry.ip);
    }
    return pickInterfaceAddress(interfaces, wantsV4, wantsV4 ? std::nullopt : peer);
}

}  // namespace swimscope::net
