#include "engine/common/net/resolver.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "engine/common/net/limits.h"

namespace swimscope::net {

namespace {

void addUnique(std::vector<base::Endpoint>& list, const base::Endpoint& endpoint) {
    const bool known = std::find(list.begin(), list.end(), endpoint) != list.end();
    if (!known && list.size() < kMaxResolved) {
        list.push_back(endpoint);
    }
}

std::vector<base::Endpoint> toEndpoints(const DnsAnswer& answer, std::uint16_t port) {
    std::vector<base::Endpoint> endpoints;
    for (const base::IpAddress& ip : answer.addresses) {
        // Unmap addresses so that a mapped IPv4 address does not count as a different one.
        addUnique(endpoints, {ip.unmapped(), port});
    }
    return endpoints;
}

/// Returns true for a regular file of limited size. c-ares reads any file to its end.
bool isUsableResolvConf(const std::string& path) {
    std::error_code error;
    return std::filesystem::file_size(path, error) <= kMaxResolvConf && !error;
}

}  // namespace

Resolver::Resolver(Loop& loop, DnsServers direct, DnsServers system)
    : m_loop(loop), m_direct(std::move(direct)), m_system(std::move(system)) {}

void Resolver::resolve(const std::string& host, std::uint16_t port, ResultCallback done) {
    if (const auto ip = base::IpAddress::parse(host)) {
        addLookup([port, done](const DnsAnswer& answer) {
            done(toEndpoints(answer, port), {});
        }).finish({{*ip}, {}, {}});
    } else if (host.empty() || host.size() > kMaxHostName) {
        addLookup([done](const DnsAnswer&) {
            done({}, base::phrase("the host name must be 1 to 253 characters long"));
        }).finish({});
    } else if (host.contains('.') && isUsableResolvConf(m_direct.resolvConf)) {
        queryDirectServer(host, port, std::move(done));
    } else {
        search(host, port, std::move(done));
    }
}

void Resolver::queryDirectServer(const std::string& host, std::uint16_t port, ResultCallback done) {
    DnsLookup& lookup =
        addLookup([this, host, port, done = std::move(done)](const DnsAnswer& answer) {
            if (!answer.services.empty()) {
                resolveSrvTargets(answer.services, done);
            } else if (!answer.addresses.empty()) {
                done(toEndpoints(answer, port), {});
            } else {
                search(host, port, done);
            }
        });
    lookup.queryFirstServer(host, m_direct);
}

void Resolver::search(const std::string& host, std::uint16_t port, ResultCallback done) {
    DnsLookup& lookup =
        addLookup([this, host, port, done = std::move(done)](const DnsAnswer& answer) {
            if (!answer.services.empty()) {
                resolveSrvTargets(answer.services, done);
            } else if (!answer.addresses.empty()) {
                done(toEndpoints(answer, port), {});
            } else if (host == "localhost") {
                // c-ares 1.18 applies RFC 6761 only if /etc/hosts exists.
                done({{base::IpAddress::v4(127, 0, 0, 1), port}}, {});
            } else {
                done({}, base::phrase("cannot resolve {0}: {1}", host, answer.error));
            }
        });
    if (isServiceName(host)) {
        lookup.searchService(host, m_system);
    } else {
        lookup.searchHost(host, m_system);
    }
}

/// Resolves all SRV targets and combines their addresses. A target that is itself a service name is
/// rejected to prevent endless recursion.
void Resolver::resolveSrvTargets(const std::vector<SrvTarget>& targets,
                                 const ResultCallback& done) {
    struct Progress {
        std::size_t pending;
        std::vector<base::Endpoint> addresses;
    };
    const auto progress = std::make_shared<Progress>(Progress{targets.size(), {}});
    const auto collect = [progress, done](const std::vector<base::Endpoint>& addresses,
                                          const base::LocalizedText& reason) {
        for (const base::Endpoint& address : addresses) {
            addUnique(progress->addresses, address);
        }
        --progress->pending;
        if (progress->pending == 0) {
            done(progress->addresses, progress->addresses.empty() ? reason : base::LocalizedText());
        }
    };
    for (const SrvTarget& target : targets) {
        resolve(isServiceName(target.host) ? std::string() : target.host, target.port, collect);
    }
}

DnsLookup& Resolver::addLookup(DnsLookup::Callback done) {
    const auto entry = m_lookups.emplace(m_lookups.end());
    *entry = std::make_shared<DnsLookup>(
        m_loop, [this, entry, done = std::move(done)](const DnsAnswer& answer) {
            m_lookups.erase(entry);
            done(answer);
        });
    return **entry;
}

}  // namespace swimscope::net
