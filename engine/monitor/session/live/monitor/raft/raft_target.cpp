#include "engine/monitor/session/live/monitor/raft/raft_target.h"

#include <algorithm>

#include "engine/monitor/diagnosis/limits.h"
#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/monitor/diagnosis/state/member_index.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"

namespace swimscope::session {

namespace {

std::optional<RaftTarget> makeAgentTarget(const diagnosis::MemberStatus& member,
                                          std::span<const base::IpAddress> localAddresses,
                                          std::uint16_t httpPort) {
    const base::IpAddress ip = member.address().ip.unmapped();
    const bool isServer = member.role()->isServer();
    const bool isLocal = ip.isLoopback() || std::ranges::count(localAddresses, ip) > 0;
    if (!isServer && !isLocal) {
        return std::nullopt;
    }
    const auto& traits = diagnosis::knownProducts().find(member.role()->productId).traits().servers;
    if (!traits) {
        return std::nullopt;
    }
    RaftTarget target{.agent = {ip, httpPort != 0 ? httpPort : traits->httpPort}};
    if (isServer || ip.isLoopback()) {
        target.addresses.push_back(target.agent);
    }
    if (isLocal && !ip.isLoopback()) {
        target.addresses.push_back({base::IpAddress::v4(127, 0, 0, 1), target.agent.port});
    }
    // The port is that of one agent, which the servers need not share.
    if (!isLocal && target.agent.port != traits->httpPort) {
        target.addresses.push_back({ip, traits->httpPort});
    }
    return target;
}

}  // namespace

std::vector<RaftTarget> listRaftTargets(const diagnosis::ClusterStatus& status,
                                        const io::ContactPolicy& contacts,
                                        std::span<const base::IpAddress> localAddresses,
                                        std::uint16_t httpPort) {
    std::vector<RaftTarget> targets;
    for (const diagnosis::MemberStatus& member : status.members) {
        const bool mayBeOutsideSubnets = status.skippedNodeCount > 0 && !member.lastResponseTime();
        if (!member.role()->isAgent || !diagnosis::isLivePeer(member) || mayBeOutsideSubnets) {
            continue;
        }
        const std::optional<RaftTarget> target = makeAgentTarget(member, localAddresses, httpPort);
        if (!target || !contacts.canContact(target->agent)) {
            continue;
        }
        // A Consul server is a member of two pools.
        if (std::ranges::count(targets, target->agent, &RaftTarget::agent) == 0) {
            targets.push_back(*target);
        }
        if (targets.size() == diagnosis::kMaxRaftTargets) {
            break;
        }
    }
    return targets;
}

}  // namespace swimscope::session
