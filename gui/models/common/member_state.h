#pragma once

#include <array>

#include "engine/diagnosis/state/verdict.h"
#include "engine/poller/member_view.h"
#include "engine/swim/member.h"

namespace swimscope::gui {

/// What a member's mark and word say, in the order of the counters. One that is disputed shows
/// that, whatever its verdict.
enum class MemberState { Alive, Suspect, Dead, Left, Disputed, Unknown };

inline constexpr std::array kMemberStates{MemberState::Alive,    MemberState::Suspect,
                                          MemberState::Dead,     MemberState::Left,
                                          MemberState::Disputed, MemberState::Unknown};

MemberState toMemberState(const diagnosis::NodeVerdict& verdict);
/// What one table says.
MemberState toMemberState(poller::ReportedState state);
MemberState toMemberState(swim::State state);
/// "alive", "disputed": the same in every translation, for filters, exports and style sheets.
const char* memberStateName(MemberState state);

}  // namespace swimscope::gui
