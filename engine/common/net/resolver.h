#pragma once

#include <functional>
#include <list>
#include <memory>
#include <string>
#include <vector>

#include "engine/common/base/localized_text.h"
#include "engine/common/net/dns_lookup.h"

namespace swimscope::net {

/// Resolves host names the way memberlist does (protocol.md 6.1). IP literals are returned
/// directly. A name with a dot is first sent as an ANY query over TCP to the first DNS server, with
/// a one-second timeout. Other names and failed queries use /etc/hosts and the system's servers.
/// For a service name ("_gossip._tcp.DOMAIN"), both steps ask for SRV records, whose targets are
/// resolved in the same way. Use only on the loop's thread. Destruction cancels pending lookups
/// without invoking their callbacks.
class Resolver {
public:
    /// Receives up to kMaxResolved distinct addresses. If there are none, `reason` describes the
    /// failure. Never called from inside resolve().
    using ResultCallback =
        std::function<void(std::vector<base::Endpoint> addresses, base::LocalizedText reason)>;

    /// `direct` names the server for the TCP query, which is skipped unless the path is a regular
    /// file. `system` configures all other lookups. Both files are read again for every lookup.
    Resolver(Loop& loop, DnsServers direct, DnsServers system);
    Resolver(const Resolver&) = delete;
    Resolver& operator=(const Resolver&) = delete;

    void resolve(const std::string& host, std::uint16_t port, ResultCallback done);

private:
    void queryDirectServer(const std::string& host, std::uint16_t port, ResultCallback done);
    void search(const std::string& host, std::uint16_t port, ResultCallback done);
    void resolveSrvTargets(const std::vector<SrvTarget>& targets, const ResultCallback& done);
    /// Returns a new lookup, which the resolver owns until `done` is called.
    DnsLookup& addLookup(DnsLookup::Callback done);

    Loop& m_loop;
    const DnsServers m_direct;
    const DnsServers m_system;
    std::list<std::shared_ptr<DnsLookup>> m_lookups;
};

}  // namespace swimscope::net
