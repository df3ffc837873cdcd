#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeLinkOneWayRule() {
    using enum Fact;
    return {
        .code = "link-one-way",
        .severity = Severity::Warning,
        .explains = {ReportedDead, ReportedSuspect, LinkDown, RepeatedRefutes},
        .page = Headline::Page::Connectivity,
    };
}

}  // namespace swimscope::diagnosis
