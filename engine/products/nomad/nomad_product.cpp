#include "engine/node/app_protocols/tags.h"
#include "engine/products/raft/raft_product.h"
#include "engine/products/shell_command.h"

namespace swimscope::products {

namespace {

/// Only the servers of Nomad gossip, and all regions share one pool (protocol.md 8.7).
class NomadProduct final : public RaftProduct {
public:
    using RaftProduct::RaftProduct;

    /// The tags follow nomad/server.go, setupSerf.
    std::optional<app_protocols::MemberRole> describeMember(base::BytesView meta) const override {
        app_protocols::Tags tags = app_protocols::decodeTagMap(meta);
        if (tags["role"] != "nomad" || !tags.contains("region")) {
            return std::nullopt;
        }
        app_protocols::MemberRole member = readAgentTags(tags, "server");
        member.region = tags["region"];
        return member;
    }

    bool decodeState(const poller::MemberView& view, StateBuilder& out) const override {
        return runsOnSender(view) && SerfProduct::decodeState(view, out);
    }

    std::string formatForceLeave(std::string_view name,
                                 const app_protocols::MemberRole&) const override {
        return appendArgument("nomad server force-leave", name);
    }

    std::string formatJoin(std::string_view address) const override {
        return appendArgument("nomad server join", address);
    }

    bool isInServerPool(std::string_view, const app_protocols::MemberRole& role) const override {
        return !role.isSwimscope;
    }
};

}  // namespace

const Product& getNomadProduct() {
    static const NomadProduct kProduct({
        .id = "nomad",
        .name = "Nomad",
        .ports = {{4646, "Nomad", PortService::Http, 4648},
                  {4647, "Nomad", PortService::Commands, 4648},
                  {4648, "Nomad", PortService::Gossip, 4648}},
        .join = {.refusalAdvice = phrase("Nodes respond, but none lists the local node. Nomad "
                                         "admits only its own servers. Use Observe mode.")},
        .servers =
            ServerTraits{.roleTag = "nomad",
                         .hasRegions = true,
                         .serverPoolRestriction = phrase(
                             "This is a Nomad server cluster, which only Nomad servers can join."),
                         .raftPeersCommand = "nomad operator raft list-peers -stale",
                         .httpPort = 4646,
                         .rpcAddressTag = "rpc_addr"},
        .requiredChecks = {"member-views", "udp", "links", "servers", "raft"},
        .groupTags = {"dc", "region"},
    });
    return kProduct;
}

}  // namespace swimscope::products
