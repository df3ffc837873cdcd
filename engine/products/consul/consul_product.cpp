#include "engine/node/app_protocols/limits.h"
#include "engine/node/app_protocols/tags.h"
#include "engine/products/consul/consul_event.h"
#include "engine/products/raft/raft_product.h"
#include "engine/products/serf/serf_state.h"
#include "engine/products/shell_command.h"
#include "engine/products/uuid.h"

namespace swimscope::products {

namespace {

/// The user event with which a server announces that it has become the leader (Consul,
/// agent/consul/leader.go, leaderLoop). Its payload is the server's name.
constexpr std::string_view kConsulLeaderEvent = "consul:new-leader";

/// Returns true if `name` ends in "." and the datacenter, as in "db-1.dc1".
bool hasDatacenterSuffix(std::string_view name, std::string_view datacenter) {
    if (datacenter.empty() || !name.ends_with(datacenter)) {
        return false;
    }
    name.remove_suffix(datacenter.size());
    return name.size() > 1 && name.ends_with('.');
}

/// Agents add a node with this tag to the catalog.
bool isTaggedAsClient(const app_protocols::Tags& tags) {
    const auto role = tags.find("role");
    return role != tags.end() && role->second == "node";
}

/// Each datacenter has a LAN pool, and the servers also form a WAN pool (protocol.md 8.6).
class ConsulProduct final : public RaftProduct {
public:
    using RaftProduct::RaftProduct;

    /// The tags follow agent/consul, setupSerf.
    std::optional<app_protocols::MemberRole> describeMember(base::BytesView meta) const override {
        app_protocols::Tags tags = app_protocols::decodeTagMap(meta);
        const bool isServer = tags["role"] == "consul";
        if (!(isServer || isTaggedAsClient(tags)) || !tags.contains("dc")) {
            return std::nullopt;
        }
        app_protocols::MemberRole member = readAgentTags(tags, isServer ? "server" : "client");
        // Strip the source revision that Consul appends to its version.
        member.version = member.version.substr(0, member.version.find(':'));
        member.segment = tags["segment"];
        member.partition = tags["ap"];
        return member;
    }

    bool decodeState(const poller::MemberView& view, StateBuilder& out) const override {
        const auto readEvent = [&out](app_protocols::UserEvent& event) {
            if (event.name == kConsulLeaderEvent &&
                event.payload.size() <= app_protocols::kMaxSerfNameBytes) {
                const std::string leader(base::asText(event.payload));
                out.selectTable(kRaftLeaderTable);
                out.add({std::to_string(event.lamport) + ' ' + leader, event.lamport, leader});
            }
            unwrapConsulEvent(event);
        };
        return runsOnSender(view) && decodeSerfState(view.userState, out, readEvent);
    }

    std::string formatForceLeave(std::string_view name,
                                 const app_protocols::MemberRole& role) const override {
        const bool isWan = hasDatacenterSuffix(name, role.datacenter);
        return appendArgument(isWan ? "consul force-leave -wan" : "consul force-leave", name);
    }

    std::string formatJoin(std::string_view address) const override {
        const bool isWan = address.ends_with(":8302");
        return appendArgument(isWan ? "consul join -wan" : "consul join", address);
    }

    bool isInServerPool(std::string_view name,
                        const app_protocols::MemberRole& role) const override {
        return role.isServer() && !role.advertisesWanPort &&
               hasDatacenterSuffix(name, role.datacenter);
    }

    /// Consul's merge delegate rejects a node whose `dc` tag names another datacenter. The delegate
    /// also filters alive messages, so Consul would discard such a tag update.
    std::optional<Phrase> checkTags(const app_protocols::Tags& tags,
                                    const app_protocols::MemberRole& peer) const override {
        const auto datacenter = tags.find("dc");
        if (!isTaggedAsClient(tags) ||
            (datacenter != tags.end() && datacenter->second == peer.datacenter)) {
            return std::nullopt;
        }
        return phrase(
            "Cannot set tags: Consul ignores a node tagged role=node unless it is also tagged "
            "dc={0}.",
            peer.datacenter);
    }

    std::optional<Phrase> describeTagRisk(const app_protocols::Tags& tags) const override {
        if (!isTaggedAsClient(tags)) {
            return std::nullopt;
        }
        return phrase(
            "Consul adds any node tagged role=node to its catalog. If Swimscope crashes, the entry "
            "stays there with a critical serfHealth check. Without a matching dc tag, Consul "
            "rejects the node and its tag updates. Joining Consul does not require the role tag.");
    }

    void wrapEvent(app_protocols::UserEvent& event, std::uint64_t seed) const override {
        wrapConsulEvent(event, makeUuid(seed));
    }

    void unwrapEvent(app_protocols::UserEvent& event) const override { unwrapConsulEvent(event); }
};

}  // namespace

const Product& getConsulProduct() {
    static const ConsulProduct kProduct({
        .id = "consul",
        .name = "Consul",
        .ports = {{8300, "Consul", PortService::Commands, 8301},
                  {8301, "Consul", PortService::Gossip, 8301},
                  {8302, "Consul", PortService::Gossip, 8302},
                  {8400, "Consul", PortService::Commands, 8301},
                  {8500, "Consul", PortService::Http, 8301},
                  {8501, "Consul", PortService::Http, 8301},
                  {8502, "Consul", PortService::Grpc, 8301},
                  {8503, "Consul", PortService::Grpc, 8301},
                  {8600, "Consul", PortService::Dns, 8301}},
        .join = {.refusalAdvice = phrase(
                     "Nodes respond, but none lists the local node as alive. Check its tags: in "
                     "Consul, a node with a role tag needs a matching dc tag, and the WAN pool "
                     "admits only servers.")},
        .servers =
            ServerTraits{.roleTag = "consul",
                         .sitePoolName = "LAN",
                         .serverPoolName = "WAN",
                         .serverPoolRestriction = phrase(
                             "This is a Consul WAN pool, which only Consul servers can join."),
                         .raftPeersCommand = "consul operator raft list-peers -stale",
                         .httpPort = 8500},
        // The other tags are internal settings.
        .requiredChecks = {"member-views", "udp", "links", "servers", "raft"},
        .groupTags = {"dc", "segment"},
    });
    return kProduct;
}

}  // namespace swimscope::products
