#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "engine/common/platform/descriptor.h"

struct sockaddr;

namespace swimscope::platform {

/// An IP address of 4 or 16 bytes in network byte order.
struct RawAddress {
    std::vector<std::uint8_t> bytes;
    /// Interface index of a link-local IPv6 address, or 0.
    std::uint32_t scopeId = 0;
};

/// Parses "127.0.0.1", "::1" or "fe80::1%eth0". The interface is a name or an index. Returns
/// nullopt if the text is invalid or this host has no such interface.
std::optional<RawAddress> parseAddress(const std::string& text);
/// Returns the notation that parseAddress() accepts. Omits an interface that no longer exists.
std::string formatAddress(const RawAddress& address);
/// Returns nullopt if `address` is null or neither IPv4 nor IPv6.
std::optional<RawAddress> fromSockaddr(const sockaddr* address);

struct InterfaceEntry {
    /// Interface name, such as "eth0".
    std::string name;
    RawAddress address;
};
/// Returns one entry for each address of each interface that is up. On failure, the list is empty
/// and errno contains the reason.
std::vector<InterfaceEntry> listInterfaces();

/// Detects changes to this host's interfaces and addresses. Use each object on one thread.
class AddressChangeMonitor {
public:
    AddressChangeMonitor();

    /// Returns true if anything changed since the last call or since construction. Always returns
    /// true if the kernel's notifications are unavailable.
    bool hasChanged();

private:
    Descriptor m_socket;
    bool m_subscribed;
};

/// Returns the source address of the route to `peer`, or nullopt if there is no route. Sends no
/// packets.
std::optional<RawAddress> findSourceAddress(const RawAddress& peer);

/// Like socket() and accept(). On failure, errno contains the reason.
Descriptor createSocket(int family, int type);
Descriptor acceptConnection(int listener);

struct ReceivedPacket {
    std::size_t size = 0;
    RawAddress address;
    std::uint16_t port = 0;
};
/// Non-blocking UDP calls for a socket that an event loop on another thread owns. receivePacket()
/// returns nullopt if no packet is waiting, and sendPacket() ignores errors.
std::optional<ReceivedPacket> receivePacket(int socket, std::span<std::uint8_t> buffer);
void sendPacket(int socket, std::span<const std::uint8_t> bytes, const RawAddress& address,
                std::uint16_t port);

/// Returns the number of packets that the kernel dropped because the receive buffer of `socket` was
/// full, or 0 if the number is unavailable.
std::uint64_t countDroppedPackets(int socket);

}  // namespace swimscope::platform
