#include "engine/sim/frame/host_status.h"

#include <algorithm>
#include <cstddef>

#include "engine/sim/cluster/lab_world.h"

namespace swimscope::sim {

namespace {

/// A host is isolated if it and the peers that it can exchange packets with are a minority. In a
/// large cluster, only a sample of the peers is checked.
bool isIsolated(const LabWorld& world, HostId host) {
    constexpr std::size_t kMaxSamples = 128;
    const Network& network = world.network();
    if (network.isFullyConnected()) {
        return false;
    }
    const std::size_t size = world.truth().size();
    const std::size_t stride = std::max<std::size_t>(1, size / kMaxSamples);
    std::size_t sampled = 0;
    std::size_t reachable = 0;
    for (std::size_t i = 0; i < size; i += stride) {
        const auto other = static_cast<HostId>(i + 1);
        if (other == host || world.node(other) == nullptr) {
            continue;
        }
        ++sampled;
        reachable += network.canReach(host, other) && network.canReach(other, host) ? 1 : 0;
    }
    return 2 * (reachable + 1) < sampled + 1 || (reachable == 0 && sampled > 0);
}

}  // namespace

HostStatus hostStatus(const LabWorld& world, HostId id) {
    const ActualHostState& host = world.truth().host(id);
    if (host.generation == 0) {
        return HostStatus::NotStarted;
    }
    if (!host.running) {
        return host.leaving ? HostStatus::Left : HostStatus::Killed;
    }
    if (host.paused) {
        return HostStatus::Paused;
    }
    if (isIsolated(world, id)) {
        return HostStatus::Isolated;
    }
    return world.isDelayed(id) ? HostStatus::Slow : HostStatus::Running;
}

HostId resolveHost(const LabWorld& world, std::string_view name, const base::Endpoint& address) {
    const GroundTruth& truth = world.truth();
    if (truth.hasRenamedNodes) {
        const HostId sender = world.findSender(address);
        if (sender != kNoHost && truth.host(sender).nodeName == name) {
            return sender;
        }
    }
    return truth.find(name);
}

swim::Slot findMemberSlot(const LabWorld& world, const swim::MemberTable& table, HostId host) {
    const ActualHostState& truth = world.truth().host(host);
    const std::string& name = truth.nodeName.empty() ? truth.name : truth.nodeName;
    const swim::Slot slot = table.find(name);
    const bool matches = slot != swim::MemberTable::kNone &&
                         resolveHost(world, name, table.identity(slot).address()) == host;
    return matches ? slot : swim::MemberTable::kNone;
}

}  // namespace swimscope::sim
