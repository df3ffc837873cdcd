#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeLinkBrokenRule() {
    using enum Fact;
    return {
        .code = "link-broken",
        .severity = Severity::Warning,
        .explains = {ReportedDead, ReportedSuspect, LinkDown, RepeatedRefutes},
        .page = Headline::Page::Connectivity,
    };
}

}  // namespace swimscope::diagnosis
