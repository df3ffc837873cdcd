#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/io/contact_policy.h"
#include "engine/monitor/diagnosis/status/cluster_status_ref.h"
#include "engine/monitor/session/settings/raft_url.h"

namespace swimscope::session {

/// Returns the APIs of the live servers that `contacts` allows, and of the agents that advertise
/// one of `localAddresses`. Returns at most diagnosis::kMaxRaftTargets. A `httpPort` other than
/// zero is tried before the product's default port.
std::vector<RaftTarget> listRaftTargets(const diagnosis::ClusterStatus& status,
                                        const io::ContactPolicy& contacts,
                                        std::span<const base::IpAddress> localAddresses,
                                        std::uint16_t httpPort = 0);

}  // namespace swimscope::session
