#include "gui/models/common/member_state.h"

namespace swimscope::gui {

MemberState toMemberState(const diagnosis::NodeVerdict& verdict) {
    return verdict.disputed ? MemberState::Disputed
                            : toMemberState(diagnosis::toNodeState(verdict.verdict));
}

MemberState toMemberState(wire::NodeState state) {
    switch (state) {
        case wire::NodeState::Alive:
            return MemberState::Alive;
        case wire::NodeState::Suspect:
            return MemberState::Suspect;
        case wire::NodeState::Dead:
            return MemberState::Dead;
        case wire::NodeState::Left:
            return MemberState::Left;
        case wire::NodeState::Unknown:
            break;
    }
    return MemberState::Unknown;
}

const char* memberStateName(MemberState state) {
    switch (state) {
        case MemberState::Alive:
            return "alive";
        case MemberState::Suspect:
            return "suspect";
        case MemberState::Dead:
            return "dead";
        case MemberState::Left:
            return "left";
        case MemberState::Disputed:
            return "disputed";
        case MemberState::Unknown:
            break;
    }
    return "unknown";
}

}  // namespace swimscope::gui
