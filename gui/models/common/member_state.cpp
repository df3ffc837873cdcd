#include "gui/models/common/member_state.h"

namespace swimscope::gui {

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

}  // namespace swimscope::gui
