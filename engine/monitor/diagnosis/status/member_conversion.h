#pragma once

#include "engine/monitor/diagnosis/status/member_status.h"
#include "engine/monitor/poller/member_view.h"
#include "engine/node/swim/member.h"

namespace swimscope::diagnosis {

/// Converts a member list row to a swim::Member. An unknown state becomes dead.
swim::Member toMember(const poller::ViewRow& row);
/// Converts a member's status to a swim::Member. Its state can be Unknown.
swim::Member toMember(const MemberStatus& status);

}  // namespace swimscope::diagnosis
