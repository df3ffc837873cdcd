#include "engine/diagnosis/member_from_row.h"

namespace swimscope::diagnosis {

namespace {

swim::State toState(Verdict verdict) {
    switch (verdict) {
        case Verdict::Alive:
            return swim::State::Alive;
        case Verdict::Dead:
            return swim::State::Dead;
        case Verdict::Left:
            return swim::State::Left;
        case Verdict::Unknown:
        case Verdict::Suspect:
            break;
    }
    return swim::State::Suspect;
}

}  // namespace

swim::State toState(watch::ReportedState state) {
    switch (state) {
        case watch::ReportedState::Alive:
            return swim::State::Alive;
        case watch::ReportedState::Suspect:
            return swim::State::Suspect;
        case watch::ReportedState::Left:
            return swim::State::Left;
        case watch::ReportedState::Dead:
        case watch::ReportedState::Unknown:
            break;
    }
    return swim::State::Dead;
}

swim::Member toMember(const watch::ViewRow& row, watch::ReportedState state) {
    return {row.identity, row.incarnation, toState(state), {}};
}

swim::Member toMember(const MemberStatus& status) {
    return {status.identity(), status.incarnation(), toState(status.verdict()), status.since()};
}

}  // namespace swimscope::diagnosis
