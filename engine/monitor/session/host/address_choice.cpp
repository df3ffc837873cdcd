#include "engine/monitor/session/host/address_choice.h"

#include <cerrno>

#include "engine/common/base/text_list.h"
#include "engine/common/platform/network.h"

namespace swimscope::session {

namespace {

std::optional<base::Phrase> makeAlternativesNote(const base::Endpoint& chosen,
                                                 const std::vector<base::IpAddress>& interfaces,
                                                 bool onlyV4) {
    std::string alternatives;
    for (const base::IpAddress& ip : interfaces) {
        const bool isRoutable = !ip.isLoopback() && !ip.isLinkLocal();
        const bool usable = isRoutable && (!onlyV4 || ip.isV4());
        if (usable && ip.unmapped() != chosen.ip) {
            base::appendItem(alternatives, ", ", ip.toString());
        }
    }
    if (alternatives.empty()) {
        return std::nullopt;
    }
    return base::phrase(
        "Listening on all interfaces and advertising {0}. To advertise a different address, set "
        "the advertise address. Other addresses of this host: {1}.",
        chosen.toString(), alternatives);
}

std::optional<base::Phrase> makeAddressWarning(const base::IpAddress& ip, bool autoSelected,
                                               bool listensExternally, bool encrypted) {
    if (!autoSelected && ip.isLoopback() && listensExternally) {
        return base::phrase(
            "The advertise address {0} is reachable only from this host, although the local node "
            "also accepts external connections.",
            ip.toString());
    }
    if (autoSelected && ip.isLoopback()) {
        return base::phrase(
            "This host has no network address. The local node at {0} is reachable only from this "
            "host.",
            ip.toString());
    }
    if (!ip.isLoopback() && !net::isPrivate(ip) && !encrypted) {
        return base::phrase(
            "{0} is a public address and no gossip key is set. Anyone can read the traffic and "
            "join the cluster.",
            ip.toString());
    }
    return std::nullopt;
}

}  // namespace

AddressChoice chooseAddress(const base::Endpoint& bound,
                            const std::optional<base::Endpoint>& configured,
                            const std::vector<base::IpAddress>& interfaces, bool encrypted,
                            const std::optional<base::IpAddress>& peer,
                            const std::optional<base::IpAddress>& source) {
    AddressChoice choice;
    choice.address = bound;
    bool autoSelected = false;
    if (configured) {
        choice.address.ip = configured->ip;
        choice.address.port = configured->port == 0 ? bound.port : configured->port;
    } else if (bound.ip.isUnspecified()) {
        // If the peer is not on the local link, it cannot reach a link-local source address. Ignore
        // such an address, because the interface may get a routable one later.
        const bool isOutOfScope = source && source->isLinkLocal() && !peer->isLinkLocal();
        const bool usable = source && !source->isLoopback() && !isOutOfScope;
        choice.address.ip =
            usable ? *source : net::pickInterfaceAddress(interfaces, bound.ip.isV4(), peer);
        autoSelected = true;
    }
    choice.address.ip = choice.address.ip.unmapped();
    choice.warning =
        makeAddressWarning(choice.address.ip, autoSelected, !bound.ip.isLoopback(), encrypted);
    if (autoSelected && !choice.warning) {
        choice.note = makeAlternativesNote(choice.address, interfaces, bound.ip.isV4());
    }
    return choice;
}

std::vector<base::IpAddress> interfaceAddresses() {
    thread_local platform::AddressChangeMonitor monitor;
    thread_local std::vector<base::IpAddress> ips;
    thread_local bool stale = true;
    if (monitor.hasChanged() || stale) {
        errno = 0;
        const std::vector<InterfaceAddress> found = listInterfaceAddresses();
        // getifaddrs() also fails when the process is out of file descriptors or memory. The
        // addresses still exist in that case, so keep the cached list.
        const bool isOutOfResources = errno == EMFILE || errno == ENFILE || errno == ENOMEM;
        stale = found.empty() && isOutOfResources;
        if (!stale) {
            ips.clear();
            for (const InterfaceAddress& address : found) {
                ips.push_back(address.ip);
            }
        }
    }
    return ips;
}

}  // namespace swimscope::session
