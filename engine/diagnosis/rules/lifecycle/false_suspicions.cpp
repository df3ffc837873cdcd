#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeFalseSuspicionsRule() {
    using enum Fact;
    return {
        .code = "false-suspicions",
        .severity = Severity::Warning,
        .explains = {ReportedDead, ReportedSuspect, Missing, LinkDown, RepeatedRefutes},
        .page = Headline::Page::MemberViews,
    };
}

}  // namespace swimscope::diagnosis
