#pragma once

#include <array>

#include "engine/diagnosis/state/verdict.h"
#include "engine/poller/member_view.h"
#include "engine/swim/member.h"

namespace swimscope::gui {

/// Display state of a node. The values are in the order in which the GUI shows the node counts. A
/// node on which observers disagree is shown as Disputed instead of with its verdict.
enum class MemberState { Alive, Suspect, Dead, Left, Disputed, Unknown };

inline constexpr std::array kMemberStates{MemberState::Alive,    MemberState::Suspect,
                                          MemberState::Dead,     MemberState::Left,
                                          MemberState::Disputed, MemberState::Unknown};

MemberState toMemberState(const diagnosis::NodeVerdict& verdict);
/// Converts the state reported in a single member list.
MemberState toMemberState(wire::NodeState state);
/// Returns the untranslated name, such as "alive" or "disputed", for filters, exports and style
/// sheets.
const char* memberStateName(MemberState state);

}  // namespace swimscope::gui
