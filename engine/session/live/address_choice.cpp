#include "engine/session/live/address_choice.h"

#include <array>
#include <cerrno>
#include <utility>

#include <linux/netlink.h>
#include <linux/rtnetlink.h>
#include <sys/socket.h>
#include <unistd.h>

namespace swimscope::session {

namespace {

/// What the kernel tells whenever an interface or an address of this computer comes, goes or
/// changes.
class AddressNews {
public:
    AddressNews() {
        sockaddr_nl wanted{};
        wanted.nl_family = AF_NETLINK;
        wanted.nl_groups = RTMGRP_LINK | RTMGRP_IPV4_IFADDR | RTMGRP_IPV6_IFADDR;
        m_told = ::bind(m_socket, reinterpret_cast<const sockaddr*>(&wanted), sizeof wanted) == 0;
    }
    AddressNews(const AddressNews&) = delete;
    AddressNews& operator=(const AddressNews&) = delete;
    ~AddressNews() { ::close(m_socket); }

    /// Since the last call, as far as that is known; the first time too.
    bool any() {
        bool heard = std::exchange(m_first, false) || !m_told;
        std::array<char, 4096> message;
        while (::recv(m_socket, message.data(), message.size(), 0) > 0 || errno == ENOBUFS) {
            heard = true;
        }
        return heard;
    }

private:
    const int m_socket =
        ::socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, NETLINK_ROUTE);
    bool m_told = false;
    bool m_first = true;
};

std::optional<base::Sentence> noteFor(const base::Endpoint& chosen,
                                      const std::vector<base::IpAddress>& interfaces, bool onlyV4) {
    std::string others;
    for (const base::IpAddress& ip : interfaces) {
        const bool could = !ip.isLoopback() && !ip.isLinkLocal() && (!onlyV4 || ip.isV4());
        if (could && ip.unmapped() != chosen.ip) {
            others += (others.empty() ? "" : ", ") + ip.toString();
        }
    }
    if (others.empty()) {
        return std::nullopt;
    }
    return base::sentence(
        "We listen on every address, and tell peers to dial {0}; an advertise address would choose "
        "another one ({1}).",
        chosen.toString(), others);
}

std::optional<base::Sentence> warningFor(const base::IpAddress& ip, bool chosen, bool mayBeDialled,
                                         bool encrypted) {
    if (!chosen && ip.isLoopback() && mayBeDialled) {
        return base::sentence(
            "Peers are told to dial {0}, which only programs on this computer can, although we "
            "listen for others too.",
            ip.toString());
    }
    if (chosen && ip.isLoopback()) {
        return base::sentence(
            "This computer has no network address, so only programs on it can reach us at {0}.",
            ip.toString());
    }
    if (!ip.isLoopback() && !net::isPrivate(ip) && !encrypted) {
        return base::sentence(
            "{0} is a public address and no gossip key is set: anybody can read along and join.",
            ip.toString());
    }
    return std::nullopt;
}

}  // namespace

AddressChoice chooseAddress(const base::Endpoint& bound,
                            const std::optional<base::Endpoint>& configured,
                            const std::vector<base::IpAddress>& interfaces, bool encrypted,
                            const std::optional<base::IpAddress>& towards) {
    AddressChoice choice;
    choice.address = bound;
    bool chosen = false;
    if (configured) {
        choice.address.ip = configured->ip;
        choice.address.port = configured->port == 0 ? bound.port : configured->port;
    } else if (bound.ip.isUnspecified()) {
        const auto source = towards ? net::sourceTowards(*towards) : std::nullopt;
        // A way on this link alone is none to who is beyond it: the address for that comes later.
        const bool reaches =
            source && !source->isLoopback() && (!source->isLinkLocal() || towards->isLinkLocal());
        choice.address.ip =
            reaches ? *source : net::pickInterface(interfaces, bound.ip.isV4(), towards);
        chosen = true;
    }
    choice.address.ip = choice.address.ip.unmapped();
    choice.warning = warningFor(choice.address.ip, chosen, !bound.ip.isLoopback(), encrypted);
    if (chosen && !choice.warning) {
        choice.note = noteFor(choice.address, interfaces, bound.ip.isV4());
    }
    return choice;
}

std::vector<base::IpAddress> interfaceAddresses() {
    thread_local AddressNews news;
    thread_local std::vector<base::IpAddress> ips;
    thread_local bool stale = false;
    if (news.any() || stale) {
        errno = 0;
        const std::vector<InterfaceAddress> found = namedAddresses();
        // getifaddrs() needs a file descriptor. Its failure does not mean that the addresses are
        // gone.
        stale = found.empty() && (errno == EMFILE || errno == ENFILE || errno == ENOMEM);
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
