#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeIsolatedRule() {
    using enum Fact;
    return {
        .code = "isolated",
        .severity = Severity::Critical,
        .explains = {ReportedDead, ReportedSuspect, Missing, Reaped, FetchFailed, NoAck, LinkDown,
                     RepeatedRefutes},
        .page = Headline::Page::MemberViews,
    };
}

}  // namespace swimscope::diagnosis
