#pragma once

#include <cstdint>
#include <string_view>

#include "engine/base/address.h"
#include "engine/sim/ids.h"
#include "engine/swim/membership/member_table.h"

namespace swimscope::sim {

class LabWorld;

/// How things stand with a host, whatever anybody believes.
enum class HostStatus : std::uint8_t { NotStarted, Running, Killed, Paused, Slow, Left, Isolated };

/// A program from outside is taken to run.
HostStatus hostStatus(const LabWorld& world, HostId host);

/// Whom a row with this name and address is about; kNoHost for strangers. Two hosts may go by one
/// name, and then only the address tells them apart.
HostId resolveHost(const LabWorld& world, std::string_view name, const base::Endpoint& address);
/// The row about a host in a node's table; swim::MemberTable::kNone when it lists none.
swim::Slot findSlot(const LabWorld& world, const swim::MemberTable& table, HostId host);

}  // namespace swimscope::sim
