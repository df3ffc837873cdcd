#include "engine/diagnosis/member_from_row.h"

namespace swimscope::diagnosis {

namespace {

swim::State stateOf(Verdict verdict) {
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

swim::State stateOf(watch::Belief belief) {
    switch (belief) {
        case watch::Belief::Alive:
            return swim::State::Alive;
        case watch::Belief::Suspect:
            return swim::State::Suspect;
        case watch::Belief::Left:
            return swim::State::Left;
        case watch::Belief::Dead:
        case watch::Belief::Unknown:
            break;
    }
    return swim::State::Dead;
}

swim::Member memberOf(const watch::Row& row, watch::Belief belief) {
    return {row.identity, row.incarnation, stateOf(belief), {}};
}

swim::Member memberOf(const MemberStatus& status) {
    return {status.identity(), status.incarnation(), stateOf(status.verdict()), status.since()};
}

}  // namespace swimscope::diagnosis
