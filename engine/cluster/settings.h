#pragma once

#include <optional>
#include <string>

#include "engine/base/address.h"
#include "engine/base/result.h"
#include "engine/cluster/cluster.h"
#include "engine/swim/options.h"
#include "engine/wire/security.h"

namespace swimscope::cluster {

/// A Config, read and found usable.
struct Settings {
    /// All but its addresses, which are known when the sockets are bound.
    swim::Options options;
    wire::Security security;
    base::Endpoint bind;
    /// Port 0 means the bound port.
    std::optional<base::Endpoint> advertise;
    /// The first seed that is written as an address.
    std::optional<base::IpAddress> routeHint;
};

/// Checks all that can be checked without the network.
base::Result<Settings> parseConfig(const Config& config);

/// Nothing when it fits an announcement.
base::Status checkMeta(std::string_view meta);

}  // namespace swimscope::cluster
