#pragma once

#include <string>
#include <string_view>

#include "engine/base/bytes.h"

/// What a member is, as its metadata says, and what its product's operators type.
namespace swimscope::apps {

/// Fields are empty where the metadata does not say. Another program's words: shown, never trusted.
struct MemberRole {
    /// "Consul", "Nomad", "Serf", "Swimscope", or "" when that cannot be told: plain memberlist,
    /// and Alertmanager and Grafana, which only their states tell (AlertmanagerState::product).
    std::string product;
    /// "server" or "client" in Consul and Nomad, elsewhere the role tag.
    std::string role;
    std::string datacenter;
    /// Nomad's.
    std::string region;
    /// Consul's network segment and admin partition; "" is the default one.
    std::string segment;
    std::string partition;
    /// The product's build; for Serf what people put into a "version" tag.
    std::string version;
    /// Consul's and Nomad's ID of the machine's agent, which outlives its name.
    std::string nodeId;
    /// Servers that a Consul or Nomad server waits for; "" when it does not.
    std::string expect;

    bool operator==(const MemberRole&) const = default;
};
/// Consul's and Nomad's tags are those of their agents' own sources (consul agent/consul,
/// setupSerf; nomad/server.go, setupSerf; protocol.md 8.6 and 8.7).
MemberRole describeMember(base::BytesView meta);

/// Whether the member is one of a pool that admits only servers of the product: Nomad's, and
/// Consul's WAN pool, whose members are named "db-1.dc1" (protocol.md 8.6 and 8.7).
bool isInServerPool(const MemberRole& member, std::string_view name);

/// The tag by which nodes of ours say what they are; its value is the version.
inline constexpr std::string_view kSwimscopeTag = "swimscope";
/// Whether metadata, Serf's or plain, carries that tag. Cheap for everybody else's.
bool isSwimscope(base::BytesView meta);

/// The command that makes a dead member leave, ready for a shell: "consul force-leave db-1". Empty
/// for products that have none. With the member's `datacenter` a member of Consul's WAN pool is
/// known by its name, "db-1.dc1", and is removed from that pool only.
std::string forceLeaveCommand(std::string_view product, std::string_view name,
                              std::string_view datacenter = {});
/// The command that makes the agent on which it is typed join another: "serf join 10.0.0.1:7946".
/// Empty for products that have none.
std::string joinCommand(std::string_view product, std::string_view address);

}  // namespace swimscope::apps
