#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/common/base/address.h"

namespace swimscope::diagnosis {

/// The facts from an agent's configuration that the diagnosis uses. By default, there is no agent.
struct ConfiguredAgent {
    enum class Location : std::uint8_t {
        None,          ///< The session is not about one agent.
        Known,         ///< The agent is polled at `address`.
        Unknown,       ///< Neither the configuration nor a local listener provides an address.
        NotGossiping,  ///< The agent does not gossip, like a Nomad client.
    };
    Location location = Location::None;
    /// One of the session's seeds. Empty unless the location is Known.
    base::Endpoint address = {};
    /// The node name, or empty if the configuration does not determine it.
    std::string name = {};
    /// True if the session has the keys or the label of the agent, even if the agent has none. A
    /// mismatch is then a fault of an agent, and not of Swimscope's settings.
    bool suppliesKeys = false;
    bool suppliesLabel = false;
    /// The port of the HTTP API of Consul or Nomad. Zero selects the product's default.
    std::uint16_t httpPort = 0;
    /// The replication factor of dskit's ingester ring, or zero if it is unknown, and the name of
    /// the setting that contains it.
    std::uint16_t replicationFactor = 0;
    std::string replicationSetting = {};
    /// The literal join addresses, each with a port. They are seeds of the session, and remain
    /// distinct from the seeds that the user has entered.
    std::vector<std::string> joinAddresses = {};
    /// True if the configuration also finds peers in a way that Swimscope does not evaluate, such
    /// as a template, cloud auto-join or mDNS.
    bool hasUnknownJoinAddresses = false;

    bool operator==(const ConfiguredAgent&) const = default;
};

}  // namespace swimscope::diagnosis
