#include "engine/diagnosis/state/addresses.h"

#include <algorithm>
#include <array>

namespace swimscope::diagnosis {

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
