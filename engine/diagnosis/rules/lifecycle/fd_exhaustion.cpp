#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeFdExhaustionRule() {
    using enum Fact;
    return {
        .code = "fd-exhaustion",
        .severity = Severity::Warning,
        .explains = {FetchFailed, ReportedSuspect},
        .page = Headline::Page::Nodes,
    };
}

}  // namespace swimscope::diagnosis
