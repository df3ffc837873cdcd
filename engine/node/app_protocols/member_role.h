#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "engine/common/base/bytes.h"
#include "engine/node/wire/identity.h"

namespace swimscope::app_protocols {

/// Product and role according to a node's metadata. Fields are empty if absent. The values are
/// untrusted and for display only.
struct MemberRole {
    /// The name of the program, such as "Consul", "Grafana" or "Swimscope". Empty if neither the
    /// metadata nor the node's state names one.
    std::string product;
    /// The ID of the product that has recognized the node; see diagnosis::ProductList::find().
    std::string productId;
    /// "server" or "client" if `isAgent` is set, otherwise the value of the role tag.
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
    /// True if the product itself sets the tags from which the fields above are taken.
    bool isAgent = false;
    bool isSwimscope = false;

    /// Returns true for a server of a Raft cluster.
    bool isServer() const { return isAgent && role == "server"; }
    /// Returns the datacenter or region whose servers form one Raft cluster.
    const std::string& site() const { return region.empty() ? datacenter : region; }

    bool operator==(const MemberRole&) const = default;
};

/// Tag that identifies Swimscope nodes. Its value is the Swimscope version.
inline constexpr std::string_view kSwimscopeTag = "swimscope";
/// Returns true if Serf, text, JSON or msgpack metadata contains kSwimscopeTag. Rejects most other
/// metadata without decoding it.
bool isSwimscope(base::BytesView meta);

/// The part of a node in a *Swimscope cluster*, which is a cluster that a Swimscope node has
/// started. Its Swimscope nodes are ordinary members. In another program's cluster, a Swimscope
/// node is a *visitor*, and has the role None.
///
/// A node announces the role as its highest delegate version, which is the enumerator's value.
/// Unlike the metadata, that field does not belong to the user, and no program parses it.
enum class ClusterRole : std::uint8_t { None = 255, Member = 254, Founder = 253 };
/// `versions` are the version bytes of an alive message.
ClusterRole readClusterRole(base::BytesView versions);
bool isInSwimscopeCluster(const wire::Identity& node);
bool isFounder(const wire::Identity& node);

/// These return true for a visitor with kSwimscopeTag and for a node with a ClusterRole.
bool isSwimscope(base::BytesView meta, base::BytesView versions);
bool isSwimscope(const wire::Identity& node);
/// Returns the role of a node for which isSwimscope() is true.
MemberRole describeSwimscope(base::BytesView meta);

}  // namespace swimscope::app_protocols
