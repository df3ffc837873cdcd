#include "engine/monitor/diagnosis/state/addresses.h"

#include <algorithm>
#include <array>
#include <map>

#include "engine/monitor/diagnosis/thresholds.h"

namespace swimscope::diagnosis {

/// Returns since when a peer has listed the node as alive at `address`.
static std::optional<base::Instant> findListingStart(const ClusterSnapshot& snapshot,
                                                     std::size_t member,
                                                     const base::Endpoint& address) {
    std::optional<base::Instant> start;
    for (std::size_t peer = 0; peer < snapshot.responderCount(); ++peer) {
        const poller::ViewRow* row = snapshot.row(member, peer);
        if (row && row->state == wire::NodeState::Alive && row->identity->address() == address) {
            start = std::min(start.value_or(base::Instant::max()),
                             snapshot.reportStartTime(member, peer));
        }
    }
    return start;
}

std::vector<DuplicateProcesses> findDuplicateProcesses(const ClusterSnapshot& snapshot,
                                                       const AddressHistory& names) {
    using Process = std::pair<base::Endpoint, const AddressHistory::Period*>;
    std::map<std::string_view, Process> byName;
    std::vector<DuplicateProcesses> duplicates;
    for (const auto& [address, periods] : names.periods()) {
        const AddressHistory::Period& period = periods.back();
        const auto member = snapshot.matrix().findMember(period.name);
        bool isCurrent = snapshot.now() <= period.last + kNameConflictTime;
        if (!isCurrent && member) {
            // Only one address per name is polled regularly, so the peers confirm the other one.
            isCurrent = snapshot.matrix().hasAddressConflict(*member) &&
                        findListingStart(snapshot, *member, address);
        }
        if (!period.isAdvertised || !isCurrent) {
            continue;
        }
        const Process process(address, &period);
        const Process other = byName.try_emplace(period.name, process).first->second;
        if (other == process) {
            continue;
        }
        // A process was already running when its peers listed it, even if it was polled later.
        const auto findStart = [&](const Process& each) {
            const auto listed =
                member ? findListingStart(snapshot, *member, each.first) : std::nullopt;
            return std::min(each.second->from, listed.value_or(each.second->from));
        };
        if (std::max(findStart(other), findStart(process)) <
            std::min(other.second->last, period.last) + kMinMoveTime) {
            duplicates.push_back({period.name, other.first, address});
        }
    }
    return duplicates;
}

base::Endpoint ownAddress(const ClusterSnapshot& snapshot, std::size_t member) {
    const ViewMatrix& matrix = snapshot.matrix();
    const auto column = matrix.selfColumn(member);
    const poller::ViewRow* selfRow = column ? matrix.row(member, *column) : nullptr;
    return selfRow ? selfRow->identity->address() : snapshot.status(member).address();
}

bool hasSharedAddress(const ClusterSnapshot& snapshot, const AddressHistory& names,
                      std::size_t member) {
    return names.isShared(snapshot.status(member).address()) ||
           snapshot.isAddressUsedByAnother(member);
}

const base::Cidr* findHostLocalNetwork(const base::IpAddress& ip) {
    static const std::array<base::Cidr, 5> kNetworks{{
        {base::IpAddress::v4(172, 17, 0, 0), 16},     // Docker
        {base::IpAddress::v4(10, 88, 0, 0), 16},      // Podman
        {base::IpAddress::v4(192, 168, 122, 0), 24},  // libvirt
        {base::IpAddress::v4(10, 0, 2, 15), 32},      // VirtualBox and QEMU NAT
        {base::IpAddress::v4(169, 254, 0, 0), 16},    // link-local
    }};
    const auto found = std::ranges::find_if(
        kNetworks, [&ip](const base::Cidr& network) { return network.contains(ip); });
    return found == kNetworks.end() ? nullptr : &*found;
}

}  // namespace swimscope::diagnosis
