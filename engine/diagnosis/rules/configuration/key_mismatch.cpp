#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeKeyMismatchRule() {
    using enum Fact;
    return {
        .code = "key-mismatch",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = {ReportedDead, ReportedSuspect, FetchFailed, NoAck, LinkDown},
    };
}

}  // namespace swimscope::diagnosis
