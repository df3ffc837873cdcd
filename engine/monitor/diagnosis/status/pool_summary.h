#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace swimscope::diagnosis {

/// The current value of the leader series of one Consul datacenter or Nomad region: a name, none,
/// or unknown. Every display of the leader derives from it. A server appears with its node name, or
/// with its Raft address if gossip does not know that address. Both are untrusted.
struct RaftSummary {
    std::string site;
    /// Empty if there is no leader, or if it is unknown. Never a server that does not respond.
    std::string leader = {};
    /// Sorted, and including the non-voters. Without a leader, the peers of all answers.
    std::vector<std::string> peers = {};
    /// True if `leader` is empty, but the next answers may show that this was only an election.
    bool isPending = false;
    /// True if there is no leader. False in a recording of version 0.7.0.
    bool isLeaderless = false;

    bool operator==(const RaftSummary&) const = default;
};

enum class RaftRole : std::uint8_t { None, Peer, Leader };

/// One gossip pool and the application that runs on it.
struct PoolSummary {
    /// Product name, such as "Consul", "Nomad", "Serf" or "Loki". Empty for plain memberlist.
    std::string application;
    /// "LAN" or "WAN" for Consul, otherwise empty.
    std::string pool;
    /// Consul datacenters or Nomad regions, sorted. Empty for other applications.
    std::vector<std::string> datacenters;
    std::size_t nodeCount = 0;
    /// Numbers of Consul or Nomad servers that are alive, and that have not left. The latter is at
    /// least `bootstrap_expect`.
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
    /// The sites that have no leader, or for which the HTTP API has answered in this session. A
    /// site in two pools is listed in its LAN pool.
    std::vector<RaftSummary> raft = {};

    bool operator==(const PoolSummary&) const = default;
};

}  // namespace swimscope::diagnosis
