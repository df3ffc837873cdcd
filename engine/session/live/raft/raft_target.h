#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/address.h"
#include "engine/diagnosis/cluster_status_ref.h"
#include "engine/io/contact_policy.h"

namespace swimscope::session {

/// The HTTP API of one Consul or Nomad agent.
struct RaftTarget {
    /// Identifies the target; see diagnosis::RaftQueried::agent.
    base::Endpoint agent = {};
    /// The addresses to try, in this order. If empty, `hostName` is resolved for each query.
    std::vector<base::Endpoint> addresses = {};
    std::string hostName = {};
    std::uint16_t port = 0;
    /// Precedes "/v1/" in a request.
    std::string pathPrefix = {};
};

/// Parses "http://HOST[:PORT][/PATH]". Rejects credentials and a query, which could contain a
/// token.
std::optional<RaftTarget> parseRaftUrl(std::string_view url);

/// Returns the APIs of the live servers that `contacts` allows, and of the agents that advertise
/// one of `localAddresses`. Returns at most diagnosis::kMaxRaftTargets. A `httpPort` other than
/// zero is tried before the product's default port.
std::vector<RaftTarget> listRaftTargets(const diagnosis::ClusterStatus& status,
                                        const io::ContactPolicy& contacts,
                                        std::span<const base::IpAddress> localAddresses,
                                        std::uint16_t httpPort = 0);

}  // namespace swimscope::session
