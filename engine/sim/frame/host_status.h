#pragma once

#include <cstdint>
#include <string_view>

#include "engine/base/address.h"
#include "engine/sim/ids.h"
#include "engine/swim/membership/member_table.h"

namespace swimscope::sim {

class LabWorld;

/// The actual status of a host, regardless of what the nodes report.
enum class HostStatus : std::uint8_t { NotStarted, Running, Killed, Paused, Slow, Left, Isolated };

/// Returns the actual status of a host. The lab cannot inspect an external node (a user's own
/// program), so such a node is assumed to be running.
HostStatus hostStatus(const LabWorld& world, HostId host);

/// Returns the host that a member list entry refers to, or kNoHost if it is unknown. The address
/// distinguishes hosts that share a name.
HostId resolveHost(const LabWorld& world, std::string_view name, const base::Endpoint& address);
/// Returns the slot of a host in a node's member table, or swim::MemberTable::kNone if it is not
/// listed.
swim::Slot findMemberSlot(const LabWorld& world, const swim::MemberTable& table, HostId host);

}  // namespace swimscope::sim
