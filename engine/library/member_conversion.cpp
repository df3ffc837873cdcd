#include "engine/library/member_conversion.h"

#include "engine/base/bytes.h"

namespace swimscope::library {

namespace {

MemberState toMemberState(swim::State state) {
    switch (state) {
        case swim::State::Alive:
            return MemberState::Alive;
        case swim::State::Suspect:
            return MemberState::Suspect;
        case swim::State::Left:
            return MemberState::Left;
        case swim::State::Dead:
        case swim::State::Unknown:
            break;
    }
    return MemberState::Dead;
}

}  // namespace

Member toMember(const swim::Identity& identity, swim::State state) {
    Member member;
    member.name = identity.name();
    member.address = identity.address().toString();
    member.meta = base::asText(identity.meta());
    member.state = toMemberState(state);
    return member;
}

}  // namespace swimscope::library
