#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "engine/common/base/address.h"
#include "engine/common/base/result.h"
#include "engine/common/base/seed.h"
#include "engine/node/library/cluster.h"
#include "engine/node/swim/options.h"
#include "engine/node/wire/security.h"

namespace swimscope::library {

/// A parsed and validated Config.
struct Settings {
    /// Node options, except for the addresses, which are set after the sockets are bound.
    swim::Options options;
    wire::Security security;
    base::Endpoint bind;
    /// Advertised address, if configured. Port 0 means the bound port.
    std::optional<base::Endpoint> advertise;
    /// The first seed that is an IP literal. The source address of the route to it is the preferred
    /// address to advertise.
    std::optional<base::IpAddress> routeHint;
};

/// Parses `config` and validates everything that does not require the network.
base::Result<Settings> parseConfig(const Config& config);

/// Like base::parseSeed(), but rejects a gossip key, which would be sent to the DNS server.
base::Result<base::Seed> parseSeed(const std::string& text, std::uint16_t defaultPort);

/// Fails if `meta` is too large for an alive message.
base::Status checkMeta(std::string_view meta);
/// Fails if `state` is too large for a push/pull.
base::Status checkState(std::string_view state);
/// Fails if `payload` is too large for an ack.
base::Status checkAckPayload(std::string_view payload);
/// Fails if `size` exceeds `limit`. The error starts with `what`.
base::Status checkSize(const std::string& what, std::size_t size, std::size_t limit);

}  // namespace swimscope::library
