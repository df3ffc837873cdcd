#include "engine/monitor/diagnosis/status/check.h"

namespace swimscope::diagnosis {

const char* checkName(const Check& check) {
    switch (check.kind) {
        case Check::Kind::Agent:
            return "agent";
        case Check::Kind::MemberViews:
            return "member-views";
        case Check::Kind::SkippedNodes:
            return "skipped-nodes";
        case Check::Kind::UserState:
            return "user-state";
        case Check::Kind::Pods:
            return "pods";
        case Check::Kind::Udp:
            return "udp";
        case Check::Kind::Links:
            return "links";
        case Check::Kind::Product:
            return check.name.c_str();
        case Check::Kind::Servers:
            return "servers";
        case Check::Kind::Raft:
            break;
    }
    return "raft";
}

const char* checkStateName(Check::State state) {
    switch (state) {
        case Check::State::Checked:
            return "checked";
        case Check::State::Partial:
            return "partial";
        case Check::State::Pending:
            return "pending";
        case Check::State::Failed:
            return "failed";
        case Check::State::NotChecked:
            break;
    }
    return "not-checked";
}

}  // namespace swimscope::diagnosis
