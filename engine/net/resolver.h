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

/// The first `nameserver` of a resolv.conf text, port 53; nothing without one.
std::optional<base::Endpoint> firstNameServer(const std::string& resolvConf);

/// All addresses of a host name, memberlist's way (protocol.md 6.1): literals directly; a name with
/// a dot by one ANY question over TCP to the first DNS server, given a second to answer; everything
/// else, and what that did not find, by the system's resolver, which may take its time: a slow name
/// holds up neither other names nor the end of the resolver. Of a service ("_gossip._tcp.DOMAIN")
/// that server tells the hosts and their ports, which are looked up in the same way.
class Resolver {
public:
    /// An empty list comes with a reason. Never called from inside resolve().
    using Done =
        std::function<void(std::vector<base::Endpoint> addresses, base::LocalizedText reason)>;
    /// Where to ask the ANY question; asked anew for every name.
    using ServerProvider = std::function<std::optional<base::Endpoint>()>;

    /// Asks the system and may block; called on threads of its own.
    using Lookup = std::function<LookupResult(const std::string& host)>;

    Resolver(Loop& loop, ServerProvider server, Lookup lookup = systemLookup);
    /// Answers that are still out never come.
    ~Resolver();

    void resolve(const std::string& host, std::uint16_t port, Done done);

private:
    struct State;
    struct Request;

    std::shared_ptr<State> m_state;
};

/// The first name server of that file, read anew for every name.
Resolver::ServerProvider nameServerFrom(std::string resolvConf);

}  // namespace swimscope::net
