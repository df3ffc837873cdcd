#pragma once

#include "engine/diagnosis/cluster_status.h"
#include "engine/poller/member_view.h"
#include "engine/swim/member.h"

namespace swimscope::diagnosis {

/// What a table holds of a member, in the words of one who is a member: a belief that memberlist
/// does not know counts as dead, versions of another length than six as none.
swim::State toState(poller::ReportedState state);
swim::Member toMember(const poller::ViewRow& row, poller::ReportedState state);
/// A verdict in the same words. Of whom nobody can tell is suspect: neither alive nor dead.
swim::Member toMember(const MemberStatus& status);

}  // namespace swimscope::diagnosis
