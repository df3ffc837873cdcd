#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/address.h"
#include "engine/base/result.h"

namespace swimscope::base {

/// Addresses as people type them, the same in every field and option.

/// One by one what stands between blanks and commas. A text without any gives an empty one, which
/// its reader refuses or fills in: whoever gives one wants something.
std::vector<std::string> splitAddresses(std::span<const std::string> texts);

/// A seed as typed: `[name/]host[:port]` (protocol.md 6.1). The host is a name, an IPv4 address or
/// an IPv6 address, which needs brackets only before a port and may say its interface.
struct Seed {
    /// Hint before the slash; empty without one.
    std::string name;
    std::string host;
    std::uint16_t port = 0;
    /// There when the host is an IP literal.
    std::optional<IpAddress> ip;
};
Result<Seed> parseSeed(std::string_view text, std::uint16_t defaultPort);

/// Where no name will do: "IP:PORT", "IP", ":PORT" or "[IPv6]:PORT"; what is left out comes from
/// `standard`.
Result<Endpoint> parseIpPort(std::string_view text, const Endpoint& defaults);

}  // namespace swimscope::base
