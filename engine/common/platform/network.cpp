#include "engine/common/platform/network.h"

#include <array>
#include <cerrno>
#include <charconv>
#include <cstring>

#include <arpa/inet.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <netinet/in.h>
#include <sys/socket.h>

#ifdef __linux__
#include <linux/netlink.h>
#include <linux/rtnetlink.h>
#include <linux/sock_diag.h>
#endif

namespace swimscope::platform {

namespace {

template <typename InAddr>
RawAddress toRawAddress(const InAddr& address, std::uint32_t scopeId = 0) {
    const auto* bytes = reinterpret_cast<const std::uint8_t*>(&address);
    return {{bytes, bytes + sizeof address}, scopeId};
}

int familyOf(const RawAddress& address) {
    return address.bytes.size() == sizeof(in_addr) ? AF_INET : AF_INET6;
}

struct SocketAddress {
    sockaddr* get() { return reinterpret_cast<sockaddr*>(&storage); }

    sockaddr_storage storage{};
    /// Only Linux accepts a size that exceeds that of the address family.
    socklen_t size = sizeof storage;
};

SocketAddress toSocketAddress(const RawAddress& address, std::uint16_t port) {
    SocketAddress result;
    if (familyOf(address) == AF_INET) {
        sockaddr_in v4{};
        v4.sin_family = AF_INET;
        v4.sin_port = htons(port);
        std::memcpy(&v4.sin_addr, address.bytes.data(), sizeof v4.sin_addr);
        result.size = sizeof v4;
        std::memcpy(&result.storage, &v4, sizeof v4);
    } else {
        sockaddr_in6 v6{};
        v6.sin6_family = AF_INET6;
        v6.sin6_port = htons(port);
        v6.sin6_scope_id = address.scopeId;
        std::memcpy(&v6.sin6_addr, address.bytes.data(), sizeof v6.sin6_addr);
        result.size = sizeof v6;
        std::memcpy(&result.storage, &v6, sizeof v6);
    }
    return result;
}

/// Returns an empty string if this host has no such interface.
std::string interfaceName(std::uint32_t index) {
    std::array<char, IF_NAMESIZE> name{};
    return index != 0 && ::if_indextoname(index, name.data()) != nullptr ? name.data() : "";
}

/// Returns 0 if this host has no such interface.
std::uint32_t interfaceIndex(const std::string& nameOrIndex) {
    std::uint32_t index = 0;
    const char* const end = nameOrIndex.data() + nameOrIndex.size();
    const bool isNumber = std::from_chars(nameOrIndex.data(), end, index).ptr == end;
    return isNumber && !interfaceName(index).empty() ? index
                                                     : ::if_nametoindex(nameOrIndex.c_str());
}

}  // namespace

std::optional<RawAddress> parseAddress(const std::string& text) {
    if (text.contains('\0')) {
        return std::nullopt;
    }
    if (in_addr v4{}; ::inet_pton(AF_INET, text.c_str(), &v4) == 1) {
        return toRawAddress(v4);
    }
    const std::size_t percent = text.find('%');
    in6_addr v6{};
    if (::inet_pton(AF_INET6, text.substr(0, percent).c_str(), &v6) != 1) {
        return std::nullopt;
    }
    if (percent == std::string::npos) {
        return toRawAddress(v6);
    }
    const std::uint32_t scopeId = interfaceIndex(text.substr(percent + 1));
    return scopeId != 0 && !IN6_IS_ADDR_V4MAPPED(&v6) ? std::optional(toRawAddress(v6, scopeId))
                                                      : std::nullopt;
}

std::string formatAddress(const RawAddress& address) {
    std::array<char, INET6_ADDRSTRLEN> text{};
    ::inet_ntop(familyOf(address), address.bytes.data(), text.data(), text.size());
    const std::string interface = interfaceName(address.scopeId);
    return text.data() + (interface.empty() ? "" : "%" + interface);
}

std::optional<RawAddress> fromSockaddr(const sockaddr* address) {
    if (address != nullptr && address->sa_family == AF_INET) {
        return toRawAddress(reinterpret_cast<const sockaddr_in*>(address)->sin_addr);
    }
    if (address != nullptr && address->sa_family == AF_INET6) {
        const auto* v6 = reinterpret_cast<const sockaddr_in6*>(address);
        return toRawAddress(v6->sin6_addr, v6->sin6_scope_id);
    }
    return std::nullopt;
}

std::vector<InterfaceEntry> listInterfaces() {
    std::vector<InterfaceEntry> found;
    ifaddrs* list = nullptr;
    if (::getifaddrs(&list) != 0) {
        return found;
    }
    for (const ifaddrs* entry = list; entry != nullptr; entry = entry->ifa_next) {
        const auto address = fromSockaddr(entry->ifa_addr);
        if (address && (entry->ifa_flags & IFF_UP) != 0) {
            found.push_back({entry->ifa_name, *address});
        }
    }
    ::freeifaddrs(list);
    return found;
}

#ifdef __linux__

AddressChangeMonitor::AddressChangeMonitor()
    : m_socket(::socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, NETLINK_ROUTE)) {
    const sockaddr_nl groups{AF_NETLINK, 0, 0,
                             RTMGRP_LINK | RTMGRP_IPV4_IFADDR | RTMGRP_IPV6_IFADDR};
    m_subscribed =
        ::bind(m_socket.get(), reinterpret_cast<const sockaddr*>(&groups), sizeof groups) == 0;
}

#else

AddressChangeMonitor::AddressChangeMonitor() : m_socket(-1), m_subscribed(false) {}

#endif

bool AddressChangeMonitor::hasChanged() {
    bool changed = !m_subscribed;
    std::array<char, 4096> message;
    while (::recv(m_socket.get(), message.data(), message.size(), 0) > 0 || errno == ENOBUFS) {
        changed = true;
    }
    return changed;
}

std::optional<RawAddress> findSourceAddress(const RawAddress& peer) {
    constexpr std::uint16_t kDiscardPort = 9;
    SocketAddress address = toSocketAddress(peer, kDiscardPort);
    // connect() on a UDP socket sends no packet. It only selects a route, and getsockname() then
    // returns the source address of that route.
    const Descriptor socket = createSocket(familyOf(peer), SOCK_DGRAM);
    const bool found = socket && ::connect(socket.get(), address.get(), address.size) == 0 &&
                       ::getsockname(socket.get(), address.get(), &address.size) == 0;
    return found ? fromSockaddr(address.get()) : std::nullopt;
}

Descriptor createSocket(int family, int type) {
#ifdef SOCK_CLOEXEC
    return Descriptor(::socket(family, type | SOCK_CLOEXEC, 0));
#else
    return adoptCloseOnExec(::socket(family, type, 0));
#endif
}

Descriptor acceptConnection(int listener) {
#ifdef SOCK_CLOEXEC
    return Descriptor(::accept4(listener, nullptr, nullptr, SOCK_CLOEXEC));
#else
    return adoptCloseOnExec(::accept(listener, nullptr, nullptr));
#endif
}

std::optional<ReceivedPacket> receivePacket(int socket, std::span<std::uint8_t> buffer) {
    // The larger structure also fits IPv4, which stores the port at the same offset.
    sockaddr_in6 storage{};
    auto* const from = reinterpret_cast<sockaddr*>(&storage);
    socklen_t length = sizeof storage;
    const ssize_t size =
        ::recvfrom(socket, buffer.data(), buffer.size(), MSG_DONTWAIT, from, &length);
    const auto address = size < 0 ? std::nullopt : fromSockaddr(from);
    if (!address) {
        return std::nullopt;
    }
    return ReceivedPacket{static_cast<std::size_t>(size), *address, ntohs(storage.sin6_port)};
}

void sendPacket(int socket, std::span<const std::uint8_t> bytes, const RawAddress& address,
                std::uint16_t port) {
    // Linux accepts an IPv4 destination on a dual-stack socket.
    SocketAddress to = toSocketAddress(address, port);
    ::sendto(socket, bytes.data(), bytes.size(), MSG_DONTWAIT, to.get(), to.size);
}

std::uint64_t countDroppedPackets([[maybe_unused]] int socket) {
#ifdef SO_MEMINFO
    // The array stays zero if the call fails or the kernel reports fewer values.
    std::array<std::uint32_t, SK_MEMINFO_VARS> memInfo{};
    socklen_t size = sizeof memInfo;
    ::getsockopt(socket, SOL_SOCKET, SO_MEMINFO, memInfo.data(), &size);
    return memInfo[SK_MEMINFO_DROPS];
#else
    return 0;
#endif
}

}  // namespace swimscope::platform
