#include "engine/common/platform/listeners.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstring>
#include <fstream>
#include <map>
#include <set>
#include <sstream>

#include <netinet/in.h>
#include <sys/socket.h>

#include "engine/common/platform/network.h"

namespace swimscope::platform {

namespace {

namespace fs = std::filesystem;

constexpr std::size_t kMaxListeners = 100;
/// Maximum number of rows or entries that are read from one table or folder.
constexpr std::size_t kMaxProcfsEntries = 50'000;
/// A program opens its listeners early, so its lowest file descriptors suffice.
constexpr std::size_t kMaxDescriptorsPerProcess = 256;
constexpr std::size_t kMaxInspectedDescriptors = 200'000;

/// A row of a socket table; see proc_net(5).
struct SocketRow {
    /// Empty for a wildcard.
    std::string host;
    std::uint16_t port = 0;
    /// Target of the link in /proc/PID/fd.
    std::string link;
    bool isV6 = false;
};

bool isOtherService(std::uint16_t port) {
    constexpr std::uint16_t kFirstUserPort = 1024;
    constexpr std::array kPorts{
        1716,   // KDE Connect
        2049,   // NFS
        3478,   // STUN
        5060,   // SIP
        5353,   // mDNS
        5355,   // LLMNR
        6881,   // BitTorrent
        8125,   // StatsD
        8600,   // Consul DNS
        11211,  // memcached
        17500,  // Dropbox
        20048,  // NFS mountd
        22000,  // Syncthing
        51413,  // Transmission
    };
    return port < kFirstUserPort || std::ranges::find(kPorts, port) != kPorts.end();
}

std::uint32_t parseHexWord(std::string_view text) {
    std::uint32_t word = 0;
    std::from_chars(text.data(), text.data() + text.size(), word, 16);
    return word;
}

/// Converts 8 or 32 hex digits, which are 32-bit words in host byte order, to SocketRow::host.
std::string parseSocketHost(std::string_view hex, const std::vector<InterfaceEntry>& interfaces) {
    RawAddress address{std::vector<std::uint8_t>(hex.size() / 2)};
    for (std::size_t at = 0; at < hex.size(); at += 8) {
        const std::uint32_t word = parseHexWord(hex.substr(at, 8));
        std::memcpy(&address.bytes[at / 2], &word, sizeof word);
    }
    // The table omits the interface of a link-local address.
    for (const InterfaceEntry& entry : interfaces) {
        if (entry.address.bytes == address.bytes) {
            address.scopeId = entry.address.scopeId;
        }
    }
    const std::string host = formatAddress(address);
    if (host == "0.0.0.0" || host == "::") {
        return {};
    }
    return hex.size() == 8 ? host : "[" + host + "]";
}

/// Returns the listening sockets of "tcp", or the unconnected sockets of "udp".
std::vector<SocketRow> readSocketTables(const fs::path& procfs, const std::string& protocol) {
    const bool isTcp = protocol == "tcp";
    const std::string wantedState = isTcp ? "0A" : "07";
    const std::vector<InterfaceEntry> interfaces = listInterfaces();
    std::vector<SocketRow> rows;
    for (const std::string& name : {protocol, protocol + "6"}) {
        std::ifstream table(procfs / "net" / name);
        std::string line;
        std::getline(table, line);
        for (std::size_t i = 0; i < kMaxProcfsEntries && std::getline(table, line); ++i) {
            std::istringstream fields(line);
            std::string skip, local, state, inode;
            fields >> skip >> local >> skip >> state >> skip >> skip >> skip >> skip >> skip >>
                inode;
            // The kernel lists all TCP listeners before the first connection.
            if (isTcp && state != wantedState) {
                break;
            }
            const std::size_t colon = local.find(':');
            if (state == wantedState && (colon == 8 || colon == 32)) {
                rows.push_back({parseSocketHost(local.substr(0, colon), interfaces),
                                static_cast<std::uint16_t>(parseHexWord(local.substr(colon + 1))),
                                "socket:[" + inode + "]", colon == 32});
            }
        }
    }
    return rows;
}

/// Ignores errors, because a process can be inaccessible or exit at any time.
std::vector<fs::path> listProcfsFolder(const fs::path& folder, std::size_t limit) {
    std::vector<fs::path> paths;
    std::error_code error;
    for (fs::directory_iterator entry(folder, error), end; entry != end && paths.size() < limit;
         entry.increment(error)) {
        paths.push_back(entry->path());
    }
    return paths;
}

std::multiset<std::string> readDescriptorLinks(const fs::path& process, std::size_t limit) {
    std::multiset<std::string> links;
    for (const fs::path& descriptor : listProcfsFolder(process / "fd", limit)) {
        std::error_code ignored;
        links.insert(fs::read_symlink(descriptor, ignored).string());
    }
    return links;
}

/// Returns the program name for each of `links` whose process is accessible.
std::map<std::string, std::string> findPrograms(const fs::path& procfs,
                                                const std::set<std::string>& links) {
    std::map<std::string, std::string> programs;
    std::size_t inspected = 0;
    for (const fs::path& process : listProcfsFolder(procfs, kMaxProcfsEntries)) {
        if (programs.size() == links.size() || inspected >= kMaxInspectedDescriptors) {
            break;
        }
        for (const std::string& link : readDescriptorLinks(process, kMaxDescriptorsPerProcess)) {
            ++inspected;
            if (links.contains(link)) {
                std::ifstream name(process / "comm");
                std::getline(name, programs[link]);
            }
        }
    }
    return programs;
}

/// Returns true if the IPv6 wildcard listener on `port` also has the port in IPv4. The socket
/// tables do not show IPV6_V6ONLY, but a bind to the port then fails.
bool isDualStack(std::uint16_t port) {
    const Descriptor probe = createSocket(AF_INET, SOCK_STREAM);
    // With this option, the probe cannot keep another program from binding the port.
    const int isEnabled = 1;
    ::setsockopt(probe.get(), SOL_SOCKET, SO_REUSEADDR, &isEnabled, sizeof isEnabled);
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_port = htons(port);
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    return ::bind(probe.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0;
}

std::string findConnectableHost(const SocketRow& row) {
    if (!row.host.empty()) {
        return row.host;
    }
    return row.isV6 && !isDualStack(row.port) ? "[::1]" : "127.0.0.1";
}

/// Returns true for the socket with which an observing Swimscope process receives acks and pings.
bool isAuxiliarySocket(const fs::path& procfs, const std::string& program, std::uint16_t port) {
    unsigned first = 0;
    unsigned last = 0;
    std::ifstream(procfs / "sys/net/ipv4/ip_local_port_range") >> first >> last;
    return program.starts_with("swimscope") && port >= first && port <= last;
}

}  // namespace

std::optional<std::string> findTcpListener(std::uint16_t port, const fs::path& procfs) {
    const auto ownLinks = readDescriptorLinks(procfs / "self", kMaxProcfsEntries);
    for (const SocketRow& row : readSocketTables(procfs, "tcp")) {
        if (row.port == port && !ownLinks.contains(row.link)) {
            return findConnectableHost(row) + ":" + std::to_string(port);
        }
    }
    return std::nullopt;
}

std::vector<LocalListener> findLocalListeners(const fs::path& procfs) {
    using PortAndHost = std::pair<std::uint16_t, std::string>;
    std::set<PortAndHost> udp;
    for (const SocketRow& row : readSocketTables(procfs, "udp")) {
        udp.emplace(row.port, row.host);
    }
    const auto ownLinks = readDescriptorLinks(procfs / "self", kMaxProcfsEntries);
    std::map<PortAndHost, std::string> found;
    std::set<std::string> links;
    for (const SocketRow& row : readSocketTables(procfs, "tcp")) {
        const bool isOmitted = isOtherService(row.port) || ownLinks.contains(row.link);
        if (!isOmitted && udp.contains({row.port, row.host}) && found.size() < kMaxListeners) {
            found[{row.port, findConnectableHost(row)}] = row.link;
            links.insert(row.link);
        }
    }
    std::map<std::string, std::string> programs = findPrograms(procfs, links);
    std::vector<LocalListener> listeners;
    for (const auto& [endpoint, link] : found) {
        if (!isAuxiliarySocket(procfs, programs[link], endpoint.first)) {
            listeners.push_back(
                {endpoint.second + ":" + std::to_string(endpoint.first), programs[link]});
        }
    }
    return listeners;
}

}  // namespace swimscope::platform
