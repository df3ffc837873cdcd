#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeStaleIncarnationRule() {
    using enum Fact;
    return {
        .code = "stale-incarnation",
        .severity = Severity::Warning,
        .explains = {ReportedDead, ReportedSuspect, Missing},
        .page = Headline::Page::MemberViews,
    };
}

}  // namespace swimscope::diagnosis
