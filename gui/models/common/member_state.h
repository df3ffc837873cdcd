#pragma once

#include "engine/monitor/diagnosis/status/verdict.h"
#include "engine/monitor/poller/member_view.h"
#include "engine/node/swim/member.h"

namespace swimscope::gui {

using diagnosis::kMemberStates;
using diagnosis::MemberState;
using diagnosis::memberStateName;

/// Converts the state reported in a single member list.
MemberState toMemberState(wire::NodeState state);

}  // namespace swimscope::gui
