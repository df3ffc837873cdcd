#include "engine/common/net/dns_lookup.h"

#include <array>
#include <utility>

#include <ares.h>

#include "engine/common/net/limits.h"
#include "engine/common/platform/network.h"

namespace swimscope::net {

namespace {

// RFC 1035 and RFC 2782.
constexpr int kClassInternet = 1;
constexpr int kTypeSrv = 33;
constexpr int kTypeAny = 255;

/// Appends the records that `parse` finds in a response. `field` is the address of a record.
template <typename Parse, typename Record, typename Address>
void appendAddresses(Parse parse, Address Record::* field, const unsigned char* response, int size,
                     DnsAnswer& answer) {
    std::array<Record, kMaxResolved> records{};
    int count = records.size();
    if (parse(response, size, nullptr, records.data(), &count) != ARES_SUCCESS) {
        return;
    }
    for (const Record& record : std::span(records).first(static_cast<std::size_t>(count))) {
        const auto* bytes = reinterpret_cast<const std::uint8_t*>(&(record.*field));
        answer.addresses.push_back(*base::IpAddress::fromBytes({bytes, sizeof(Address)}));
    }
}

void handleAnyResponse(void* lookup, int status, int, unsigned char* response, int size) {
    DnsAnswer answer{{}, {}, ares_strerror(status)};
    if (status == ARES_SUCCESS) {
        appendAddresses(ares_parse_a_reply, &ares_addrttl::ipaddr, response, size, answer);
        appendAddresses(ares_parse_aaaa_reply, &ares_addr6ttl::ip6addr, response, size, answer);
    }
    static_cast<DnsLookup*>(lookup)->finish(std::move(answer));
}

void handleSrvResponse(void* lookup, int status, int, unsigned char* response, int size) {
    DnsAnswer answer{{}, {}, ares_strerror(status == ARES_SUCCESS ? ARES_ENODATA : status)};
    ares_srv_reply* list = nullptr;
    if (status == ARES_SUCCESS && ares_parse_srv_reply(response, size, &list) == ARES_SUCCESS) {
        for (auto* record = list; record && answer.services.size() < kMaxResolved;
             record = record->next) {
            answer.services.push_back({record->host, record->port});
        }
        ares_free_data(list);
    }
    static_cast<DnsLookup*>(lookup)->finish(std::move(answer));
}

void handleSearchResult(void* lookup, int status, int, ares_addrinfo* result) {
    DnsAnswer answer{{}, {}, ares_strerror(status == ARES_SUCCESS ? ARES_ENODATA : status)};
    if (result != nullptr) {
        for (const auto* node = result->nodes; node != nullptr; node = node->ai_next) {
            if (const auto address = platform::fromSockaddr(node->ai_addr)) {
                answer.addresses.push_back(*base::IpAddress::fromBytes(address->bytes));
            }
        }
        ares_freeaddrinfo(result);
    }
    static_cast<DnsLookup*>(lookup)->finish(std::move(answer));
}

}  // namespace

DnsLookup::DnsLookup(Loop& loop, Callback done)
    : m_loop(loop), m_done(std::move(done)), m_timer(loop.context()) {}

DnsLookup::~DnsLookup() {
    if (m_channel != nullptr) {
        ares_destroy(m_channel);
    }
}

void DnsLookup::queryFirstServer(const std::string& name, const DnsServers& servers) {
    ares_options options{};
    options.flags = ARES_FLAG_USEVC | ARES_FLAG_PRIMARY;
    options.timeout = kDnsQueryTimeout.count();
    options.tries = 1;
    if (openChannel(servers, options, ARES_OPT_FLAGS)) {
        const bool isService = isServiceName(name);
        ares_query(m_channel, name.c_str(), kClassInternet, isService ? kTypeSrv : kTypeAny,
                   isService ? handleSrvResponse : handleAnyResponse, this);
        wait();
    }
}

void DnsLookup::searchHost(const std::string& name, const DnsServers& servers) {
    if (openSearchChannel(servers)) {
        const ares_addrinfo_hints anyFamily{};
        ares_getaddrinfo(m_channel, name.c_str(), nullptr, &anyFamily, handleSearchResult, this);
        wait();
    }
}

void DnsLookup::searchService(const std::string& name, const DnsServers& servers) {
    if (openSearchChannel(servers)) {
        ares_search(m_channel, name.c_str(), kClassInternet, kTypeSrv, handleSrvResponse, this);
        wait();
    }
}

void DnsLookup::finish(DnsAnswer answer) {
    // Posted, because a channel must not be destroyed from inside a c-ares callback.
    m_loop.post([weak = weak_from_this(), answer = std::move(answer)] {
        if (const auto self = weak.lock()) {
            self->m_done(answer);
        }
    });
}

bool DnsLookup::openChannel(const DnsServers& servers, ares_options options, int optionMask) {
    [[maybe_unused]] static const int initialized = ares_library_init(ARES_LIB_INIT_ALL);
    std::string path = servers.resolvConf;
    options.resolvconf_path = path.data();
    options.udp_port = options.tcp_port = servers.port;
    options.sock_state_cb = updateSocket;
    options.sock_state_cb_data = this;
    optionMask |= ARES_OPT_TIMEOUTMS | ARES_OPT_TRIES | ARES_OPT_RESOLVCONF | ARES_OPT_UDP_PORT |
                  ARES_OPT_TCP_PORT | ARES_OPT_SOCK_STATE_CB;
    const int status = ares_init_options(&m_channel, &options, optionMask);
    if (status != ARES_SUCCESS) {
        finish({{}, {}, ares_strerror(status)});
    }
    return status == ARES_SUCCESS;
}

bool DnsLookup::openSearchChannel(const DnsServers& servers) {
    ares_options options{};
    options.timeout = kDnsSearchTimeout.count();
    options.tries = kDnsSearchTries;
    return openChannel(servers, options, /*optionMask=*/0);
}

void DnsLookup::updateSocket(void* lookup, int fd, int wantsRead, int wantsWrite) {
    auto& self = *static_cast<DnsLookup*>(lookup);
    if (wantsRead == 0 && wantsWrite == 0) {
        self.m_sockets.erase(fd);
        return;
    }
    Socket& socket = self.m_sockets.try_emplace(fd, self.m_loop.context()).first->second;
    if (!socket.descriptor.is_open()) {
        // On failure, the request times out.
        asio::error_code ignored;
        socket.descriptor.assign(fd, ignored);
    }
    socket.wantsRead = wantsRead != 0;
    socket.wantsWrite = wantsWrite != 0;
}

void DnsLookup::wait() {
    const auto process = [this](int readable, int writable) {
        return [weak = weak_from_this(), readable, writable](const asio::error_code& error) {
            if (const auto self = weak.lock(); self && !error) {
                ares_process_fd(self->m_channel, readable, writable);
                self->wait();
            }
        };
    };
    for (auto& [fd, socket] : m_sockets) {
        asio::error_code ignored;
        socket.descriptor.cancel(ignored);
        if (socket.wantsRead) {
            socket.descriptor.async_wait(socket.descriptor.wait_read, process(fd, ARES_SOCKET_BAD));
        }
        if (socket.wantsWrite) {
            socket.descriptor.async_wait(socket.descriptor.wait_write,
                                         process(ARES_SOCKET_BAD, fd));
        }
    }
    if (timeval left{}; ares_timeout(m_channel, nullptr, &left) != nullptr) {
        m_timer.expires_after(std::chrono::seconds(left.tv_sec) +
                              std::chrono::microseconds(left.tv_usec));
        m_timer.async_wait(process(ARES_SOCKET_BAD, ARES_SOCKET_BAD));
    }
}

}  // namespace swimscope::net
