#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace swimscope::platform {

/// A program that listens on the same TCP and UDP port, as memberlist's standard transport does.
struct LocalListener {
    /// "IP:PORT" or "[IPv6]:PORT". A wildcard is replaced by 127.0.0.1, or by ::1 if the socket
    /// accepts only IPv6.
    std::string address;
    /// Untrusted bytes. Empty if the name is unavailable, as for the process of another user.
    std::string program;

    bool operator==(const LocalListener&) const = default;
};

/// Returns up to 100 listeners of this network namespace, ordered by port. Omits this process, the
/// auxiliary sockets of other Swimscope processes and the ports of well-known other services. Sends
/// no packets, but blocks while it reads `procfs`. The list is empty on a system without the procfs
/// of Linux.
std::vector<LocalListener> findLocalListeners(const std::filesystem::path& procfs = "/proc");

/// Returns the address of a TCP listener on `port`, like LocalListener::address. It needs no UDP
/// socket, which dskit's transport lacks. Omits this process, and blocks like findLocalListeners().
std::optional<std::string> findTcpListener(std::uint16_t port,
                                           const std::filesystem::path& procfs = "/proc");

}  // namespace swimscope::platform
