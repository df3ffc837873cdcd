#include "gui/models/common/member_state.h"

namespace swimscope::gui {

MemberState toMemberState(const diagnosis::NodeVerdict& verdict) {
    if (verdict.disputed) {
        return MemberState::Disputed;
    }
    switch (verdict.verdict) {
        case diagnosis::Verdict::Alive:
            return MemberState::Alive;
        case diagnosis::Verdict::Suspect:
            return MemberState::Suspect;
        case diagnosis::Verdict::Dead:
            return MemberState::Dead;
        case diagnosis::Verdict::Left:
            return MemberState::Left;
        case diagnosis::Verdict::Unknown:
            break;
    }
    return MemberState::Unknown;
}

MemberState toMemberState(poller::ReportedState state) {
    switch (state) {
        case poller::ReportedState::Alive:
            return MemberState::Alive;
        case poller::ReportedState::Suspect:
            return MemberState::Suspect;
        case poller::ReportedState::Dead:
            return MemberState::Dead;
        case poller::ReportedState::Left:
            return MemberState::Left;
        case poller::ReportedState::Unknown:
            break;
    }
    return MemberState::Unknown;
}

MemberState toMemberState(swim::State state) {
    switch (state) {
        case swim::State::Alive:
            return MemberState::Alive;
        case swim::State::Suspect:
            return MemberState::Suspect;
        case swim::State::Dead:
            return MemberState::Dead;
        case swim::State::Left:
            break;
    }
    return MemberState::Left;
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
