#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeStaleMemberRule() {
    using enum Fact;
    return {
        .code = "stale-member",
        .severity = Severity::Warning,
        .explains = {ReportedDead, ReportedSuspect, Missing, Reaped, FetchFailed, NoAck, LinkDown},
        .page = Headline::Page::MemberViews,
    };
}

}  // namespace swimscope::diagnosis
