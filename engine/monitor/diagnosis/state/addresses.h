#pragma once

#include "engine/common/base/allow_list.h"
#include "engine/monitor/diagnosis/state/address_history.h"
#include "engine/monitor/diagnosis/state/cluster_snapshot.h"

/// Helpers that compare the address a node advertises with the addresses that its peers report.
namespace swimscope::diagnosis {

/// Returns the address in the member's own latest view or, if that was never fetched, the address
/// that its peers list.
base::Endpoint ownAddress(const ClusterSnapshot& snapshot, std::size_t member);

/// Returns true if another node responds at or advertises the member's address, so results for that
/// address are ambiguous.
bool hasSharedAddress(const ClusterSnapshot& snapshot, const AddressHistory& names,
                      std::size_t member);

/// Two processes that ran under one name at the same time, each at the address that it advertises.
struct DuplicateProcesses {
    std::string_view name;
    base::Endpoint first;
    base::Endpoint second;
};
/// Returns the current duplicates. The names point into `names`.
std::vector<DuplicateProcesses> findDuplicateProcesses(const ClusterSnapshot& snapshot,
                                                       const AddressHistory& names);

/// Returns the network that contains `ip` if every host has its own copy of that network by
/// default, and otherwise null.
const base::Cidr* findHostLocalNetwork(const base::IpAddress& ip);

}  // namespace swimscope::diagnosis
