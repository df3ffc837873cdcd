#include "engine/common/net/local_address.h"

#include <algorithm>

#include "engine/common/platform/network.h"

namespace swimscope::net {

namespace {

base::IpAddress fromRaw(const platform::RawAddress& address) {
    return base::IpAddress::fromBytes(address.bytes)->withScopeId(address.scopeId);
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
        const bool isPrivateClassA = b[0] == 10;
        const bool isPrivateClassB = b[0] == 172 && (b[1] & 0xf0) == 16;
        const bool isPrivateClassC = b[0] == 192 && b[1] == 168;
        const bool isRfc1918 = isPrivateClassA || isPrivateClassB || isPrivateClassC;
        const bool isCarrierGradeNat = b[0] == 100 && (b[1] & 0xc0) == 64;
        return isRfc1918 || isCarrierGradeNat || ip.isLinkLocal();
    }
    const bool isUniqueLocal = ip.isV6() && (b[0] & 0xfe) == 0xfc;
    return isUniqueLocal || ip.isLinkLocal();
}

std::vector<InterfaceAddress> listInterfaceAddresses() {
    std::vector<InterfaceAddress> found;
    for (const platform::InterfaceEntry& entry : platform::listInterfaces()) {
        found.push_back({fromRaw(entry.address), entry.name});
    }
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
        const bool isWrongFamily = ip.isV4() ? onlyV6 : onlyV4;
        // Skip link-local addresses, because a peer cannot use one without knowing the interface.
        if (ip.isLoopback() || ip.isLinkLocal() || isWrongFamily) {
            continue;
        }
        if (isPrivate(ip)) {
            return ip;
        }
        if (!firstPublic) {
            firstPublic = &ip;
        }
    }
    if (firstPublic) {
        return *firstPublic;
    }
    return onlyV6 ? *base::IpAddress::parse("::1") : base::IpAddress::v4(127, 0, 0, 1);
}

std::optional<base::IpAddress> findSourceAddress(const base::IpAddress& peer) {
    if (!peer.isV4() && !peer.isV6()) {
        return std::nullopt;
    }
    const auto source =
        platform::findSourceAddress({base::toBytes(peer.unmapped().bytes()), peer.scopeId()});
    return source ? std::optional(fromRaw(*source)) : std::nullopt;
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
        if (!source || source->isLoopback()) {
            continue;
        }
        if (source->isV4() || !wantsV4) {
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
