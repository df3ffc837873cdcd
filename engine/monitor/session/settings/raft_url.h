#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/address.h"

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

}  // namespace swimscope::session
