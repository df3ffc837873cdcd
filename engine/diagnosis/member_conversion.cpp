#include "engine/diagnosis/member_conversion.h"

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

swim::State toState(poller::ReportedState state) {
    switch (state) {
        case poller::ReportedState::Alive:
            return swim::State::Alive;
        case poller::ReportedState::Suspect:
            return swim::State::Suspect;
        case poller::ReportedState::Left:
            return swim::State::Left;
        case poller::ReportedState::Dead:
        case poller::ReportedState::Unknown:
            break;
    }
    return swim::State::Dead;
}

swim::Member toMember(const poller::ViewRow& row, poller::ReportedState state) {
    return {row.identity, row.incarnation, toState(state), {}};
}

swim::Member toMember(const MemberStatus& status) {
    return {status.identity(), status.incarnation(), toState(status.verdict()),
            status.verdictSince()};
}

}  // namespace swimscope::diagnosis
