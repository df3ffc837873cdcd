#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/base/result.h"

namespace swimscope::base {

/// Parsers for user-entered addresses, shared by all input fields and command-line options.

/// Splits each string in `texts` into addresses at whitespace, commas and semicolons. A string that
/// contains no address yields one empty entry, which the caller rejects or replaces with a default.
std::vector<std::string> splitAddresses(std::span<const std::string> texts);

/// A seed address of the form `[name/]host[:port]` (protocol.md 6.1). The host is a host name, an
/// IPv4 address or an IPv6 address. IPv6 needs brackets only before a port and may include an
/// interface.
struct Seed {
    /// Node name before the slash, or empty if none was given.
    std::string name;
    std::string host;
    std::uint16_t port = 0;
    /// Set if the host is an IP literal.
    std::optional<IpAddress> ip;
};
Result<Seed> parseSeed(std::string_view text, std::uint16_t defaultPort);

/// Parses "IP:PORT", "IP", ":PORT" or "[IPv6]:PORT". Host names are rejected. Omitted parts are
/// taken from `defaults`.
Result<Endpoint> parseIpPort(std::string_view text, const Endpoint& defaults);

}  // namespace swimscope::base
