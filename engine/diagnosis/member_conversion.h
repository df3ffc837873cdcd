#pragma once

#include "engine/diagnosis/cluster_status.h"
#include "engine/poller/member_view.h"
#include "engine/swim/member.h"

namespace swimscope::diagnosis {

/// These functions convert a reported state or a member list row to the corresponding swim type. An
/// unknown state becomes dead. The version bytes are ignored unless there are exactly six.
swim::State toState(poller::ReportedState state);
swim::Member toMember(const poller::ViewRow& row, poller::ReportedState state);
/// Converts a member's status to a swim::Member. An unknown verdict becomes suspect.
swim::Member toMember(const MemberStatus& status);

}  // namespace swimscope::diagnosis
