#pragma once

#include <string>
#include <string_view>

#include "engine/base/bytes.h"

/// Derives a node's product and role from its metadata and builds product-specific CLI commands.
namespace swimscope::apps {

/// Product and role according to a node's metadata. Fields are empty if absent. The values are
/// untrusted and for display only.
struct MemberRole {
    /// "Consul", "Nomad", "Serf" or "Swimscope". Empty for plain memberlist, and for Alertmanager
    /// and Grafana, which can only be detected from their state (AlertmanagerState::product).
    std::string product;
    /// "server" or "client" for Consul and Nomad, otherwise the value of the role tag.
    std::string role;
    std::string datacenter;
    /// Nomad region.
    std::string region;
    /// Consul network segment and admin partition. Empty means the default.
    std::string segment;
    std::string partition;
    /// Product version. For Serf, the value of the user-defined "version" tag.
    std::string version;
    /// Consul or Nomad node ID, which stays the same when the node is renamed.
    std::string nodeId;
    /// Number of servers that a Consul or Nomad server expects for bootstrapping. Empty if not set.
    std::string expect;
    /// True for a server that elects itself leader without waiting for other servers.
    bool isBootstrap = false;
    /// True for a server that does not count toward the Raft quorum, such as a read replica.
    bool isNonVoter = false;
    /// True if a Consul server advertises its WAN port, which it does only in the LAN pool.
    bool advertisesWanPort = false;

    /// Returns true for a Consul or Nomad server.
    bool isServer() const {
        return role == "server" && (product == "Consul" || product == "Nomad");
    }

    bool operator==(const MemberRole&) const = default;
};
/// Derives the role from node metadata. The tag names follow the agents' sources (consul
/// agent/consul, setupSerf; nomad/server.go, setupSerf; protocol.md 8.6 and 8.7).
MemberRole describeMember(base::BytesView meta);

/// Returns true if the member belongs to a gossip pool that contains only servers. These are
/// Nomad's pool and Consul's WAN pool. Names in the WAN pool have the form "db-1.dc1" (protocol.md
/// 8.6 and 8.7).
bool isInServerPool(const MemberRole& member, std::string_view name);

/// Tag that identifies Swimscope nodes. Its value is the Swimscope version.
inline constexpr std::string_view kSwimscopeTag = "swimscope";
/// Returns true if Serf, text, JSON or msgpack metadata contains kSwimscopeTag. Rejects most other
/// metadata without decoding it.
bool isSwimscope(base::BytesView meta);

/// Returns the shell command that force-removes a failed member, such as "consul force-leave db-1",
/// or an empty string if the product has none. A Consul name that ends in `datacenter`, such as
/// "db-1.dc1", is removed from the WAN pool only.
std::string forceLeaveCommand(std::string_view product, std::string_view name,
                              std::string_view datacenter = {});
/// Returns the shell command that makes an agent join `address`, such as "serf join 10.0.0.1:7946",
/// or an empty string if the product has none.
std::string joinCommand(std::string_view product, std::string_view address);
/// Returns the shell command that lists the Raft peers of "Consul" or "Nomad" without a leader.
std::string raftPeersCommand(std::string_view product);

}  // namespace swimscope::apps
