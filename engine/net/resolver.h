#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "engine/base/address.h"
#include "engine/net/loop.h"
#include "engine/net/system_lookup.h"

namespace swimscope::net {

/// Returns the first `nameserver` in resolv.conf text, with port 53, or nullopt if there is none.
std::optional<base::Endpoint> firstNameServer(const std::string& resolvConf);

/// Resolves host names the way memberlist does (protocol.md 6.1). IP literals are returned
/// directly. A name with a dot is first sent as an ANY query over TCP to the first DNS server, with
/// a one-second timeout. Other names and failed queries use the system resolver on worker threads,
/// so a slow lookup blocks neither other lookups nor destruction. For a service name
/// ("_gossip._tcp.DOMAIN"), the SRV targets are resolved in the same way.
class Resolver {
public:
    /// Result callback. If `addresses` is empty, `reason` describes the failure. Never called from
    /// inside resolve().
    using ResultCallback =
        std::function<void(std::vector<base::Endpoint> addresses, base::LocalizedText reason)>;
    /// Returns the DNS server for direct queries. Called for every lookup.
    using ServerProvider = std::function<std::optional<base::Endpoint>()>;

    /// Blocking system lookup, called on worker threads.
    using Lookup = std::function<LookupResult(const std::string& host)>;

    Resolver(Loop& loop, ServerProvider server, Lookup lookup = systemLookup);
    /// Cancels pending lookups without invoking their callbacks.
    ~Resolver();

    void resolve(const std::string& host, std::uint16_t port, ResultCallback done);

private:
    struct State;
    struct Request;

    std::shared_ptr<State> m_state;
};

/// Returns a provider that rereads the given file for every lookup and uses its first name server.
Resolver::ServerProvider makeNameServerProvider(std::string resolvConf);

}  // namespace swimscope::net
