#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include <asio/posix/stream_descriptor.hpp>
#include <asio/steady_timer.hpp>

#include "engine/common/base/address.h"
#include "engine/common/net/loop.h"

struct ares_channeldata;
struct ares_options;

namespace swimscope::net {

/// Returns true for an SRV name such as "_gossip._tcp.example.org".
inline bool isServiceName(std::string_view name) {
    return name.starts_with('_');
}

/// A resolv.conf file, and the port of the servers that the file lists.
struct DnsServers {
    std::string resolvConf;
    std::uint16_t port = 53;
};

struct SrvTarget {
    std::string host;
    std::uint16_t port = 0;
};

struct DnsAnswer {
    std::vector<base::IpAddress> addresses;
    std::vector<SrvTarget> services;
    /// Message from c-ares, which describes the failure if both lists are empty.
    std::string error;
};

/// Runs one c-ares request on a Loop. Each lookup has its own c-ares channel, so it reads the
/// current configuration files. Create it with std::make_shared() and call one method once.
/// Destruction cancels the request and the callback.
class DnsLookup : public std::enable_shared_from_this<DnsLookup> {
public:
    /// Called once from the loop, never from inside a method. May destroy the lookup.
    using Callback = std::function<void(const DnsAnswer&)>;

    DnsLookup(Loop& loop, Callback done);
    ~DnsLookup();

    /// Sends one query over TCP to the first server: SRV for a service name, otherwise ANY.
    void queryFirstServer(const std::string& name, const DnsServers& servers);
    /// Looks up a host like getaddrinfo(): in /etc/hosts, and on all servers with the search
    /// domains, over UDP with TCP as the fallback for truncated responses.
    void searchHost(const std::string& name, const DnsServers& servers);
    /// Looks up SRV records on the servers and with the search domains of searchHost().
    void searchService(const std::string& name, const DnsServers& servers);
    /// Completes the lookup with a known answer.
    void finish(DnsAnswer answer);

private:
    /// A socket that c-ares owns, and the events that c-ares waits for.
    struct Socket {
        explicit Socket(asio::io_context& context) : descriptor(context) {}
        ~Socket() { descriptor.release(); }

        asio::posix::stream_descriptor descriptor;
        bool wantsRead = false;
        bool wantsWrite = false;
    };

    /// Creates the channel. On failure, finishes the lookup and returns false.
    bool openChannel(const DnsServers& servers, ares_options options, int optionMask);
    bool openSearchChannel(const DnsServers& servers);
    static void updateSocket(void* lookup, int fd, int wantsRead, int wantsWrite);
    /// Waits for the next socket event or timeout and passes it to c-ares.
    void wait();

    Loop& m_loop;
    Callback m_done;
    asio::steady_timer m_timer;
    std::map<int, Socket> m_sockets;
    ares_channeldata* m_channel = nullptr;
};

}  // namespace swimscope::net
