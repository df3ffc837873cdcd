#include "engine/monitor/diagnosis/status/member_conversion.h"

namespace swimscope::diagnosis {

swim::Member toMember(const poller::ViewRow& row) {
    const bool isUnknown = row.state == swim::State::Unknown;
    return {row.identity, row.incarnation, isUnknown ? swim::State::Dead : row.state, {}};
}

swim::Member toMember(const MemberStatus& status) {
    return {status.identity(), status.incarnation(), toNodeState(status.verdict()),
            status.verdictSince()};
}

}  // namespace swimscope::diagnosis
