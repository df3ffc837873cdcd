#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "engine/common/base/phrase.h"

namespace swimscope::diagnosis {

/// The service that a program runs on one of its default ports.
enum class PortService : std::uint8_t {
    Gossip,
    GossipOverHttp2,  ///< Swimscope cannot use this transport.
    Commands,
    Http,
    Grpc,
    Dns,
    Metrics,
};

struct ProductPort {
    std::uint16_t port = 0;
    /// The name of the program, such as "Grafana".
    std::string_view program;
    PortService use = PortService::Gossip;
    /// The gossip port of the same program.
    std::uint16_t gossip = 0;
};

/// The user messages that a product's nodes accept (protocol.md 9.1).
enum class AcceptedMessages : std::uint8_t {
    Any,
    /// Only those that Product::describeMessage() accepts. Swimscope sends none of them.
    StateUpdates,
    /// Only those of Serf's protocol, in which user events and queries carry the payloads.
    SerfProtocol,
};

/// What a local node must consider before it joins. An empty phrase means that nothing applies.
struct JoinPolicy {
    /// True if the other fields state all effects of a join, and Product::makeProtocol() supplies
    /// metadata that the nodes accept. Otherwise, the safeguards for an unknown program apply.
    bool areEffectsKnown = false;
    /// False if the local node can only disturb the cluster. The front ends do not offer Join mode
    /// for such an application.
    bool isUseful = true;
    /// The harm that a join causes. It needs the user's consent.
    base::Phrase risk = {};
    /// If not empty, the local node takes a name that sorts after all others, for this reason.
    base::Phrase lastNameReason = {};
    /// The advice if the nodes respond but do not list the local node.
    base::Phrase refusalAdvice = {};
};

/// Describes a product whose servers form a Raft quorum in each site. MemberRole identifies the
/// servers, their site and their bootstrap settings.
struct ServerTraits {
    /// The value of the `role` tag that makes agents treat a node as a server.
    std::string_view roleTag;
    /// True if a site is called a region instead of a datacenter.
    bool hasRegions = false;
    /// Labels of the pool of one site and of the pool that has only servers, such as "LAN" and
    /// "WAN". Empty if the product has a single pool.
    std::string_view sitePoolName = {};
    std::string_view serverPoolName = {};
    /// The reason why the local node cannot join the pool that has only servers.
    base::Phrase serverPoolRestriction;
    /// The shell command that lists the Raft peers without needing a leader.
    std::string_view raftPeersCommand;
    /// The default port of the HTTP API, which serves /v1/status/leader and /v1/status/peers.
    std::uint16_t httpPort = 0;
    /// The tags with a server's Raft port, and with its IP address if that can differ from
    /// gossip's.
    std::string_view rpcPortTag = "port";
    std::string_view rpcAddressTag = {};
};

/// The constant properties of a product. The defaults describe plain memberlist.
struct ProductTraits {
    /// Stable name in recordings, such as "consul".
    std::string_view id;
    /// Display name, such as "Consul".
    std::string_view name;
    /// The value of `--app`. It is `id`, or the ID of the product on which this one builds. That
    /// product supplies the tracker and the tables for both.
    std::string_view application = id;
    /// The text of the application in a list of choices, if `name` is not enough.
    base::Phrase applicationLabel = {};
    std::vector<ProductPort> ports = {};
    /// True for dskit's transport, which sends no UDP packets.
    bool isTcpOnly = false;
    /// True if each start of a process appends a new suffix to its name; see stripRandomSuffix().
    bool hasRandomNames = false;
    AcceptedMessages messages = AcceptedMessages::Any;
    JoinPolicy join = {};
    std::optional<ServerTraits> servers = std::nullopt;
    /// The checks that must have passed before the status is Healthy; see checkName(). Such a check
    /// prevents Healthy while it is pending or has failed, but not if it is partial or turned off.
    std::vector<std::string_view> requiredChecks = {"member-views", "udp", "links"};
    /// The tags that can name a group of nodes in a finding. Empty selects all tags.
    std::vector<std::string_view> groupTags = {};
    /// A sentence that explains how separated nodes merge again. Empty if they need a new join.
    base::Phrase mergeAdvice = {};
    /// If not empty, an isolated node is critical for this reason. The argument is its name.
    std::optional<base::Template<1>> isolationImpact = std::nullopt;

    bool usesSerfProtocol() const { return messages == AcceptedMessages::SerfProtocol; }
};

}  // namespace swimscope::diagnosis
