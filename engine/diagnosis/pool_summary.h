#pragma once

#include <cstddef>
#include <string>
#include <vector>

namespace swimscope::diagnosis {

/// One gossip pool and the application that runs on it.
struct PoolSummary {
    /// Product name, such as "Consul", "Nomad", "Serf" or "Loki". Empty for plain memberlist.
    std::string application;
    /// "LAN" or "WAN" for Consul, otherwise empty.
    std::string pool;
    /// Consul datacenters or Nomad regions, sorted. Empty for other applications.
    std::vector<std::string> datacenters;
    std::size_t nodeCount = 0;
    /// Numbers of Consul or Nomad servers that are alive and that are expected.
    std::size_t aliveServers = 0;
    std::size_t expectedServers = 0;
    /// The leader that Consul announced last, or empty. Gossip does not show whether that server
    /// still leads.
    std::string announcedLeader;
    /// Number of leader announcements seen.
    std::size_t elections = 0;
    /// True if the product's servers form a Raft quorum.
    bool hasServers = false;
    /// True if the product calls the `datacenters` regions.
    bool hasRegions = false;

    bool operator==(const PoolSummary&) const = default;
};

}  // namespace swimscope::diagnosis
