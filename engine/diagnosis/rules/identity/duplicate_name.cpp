#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeDuplicateNameRule() {
    using enum Fact;
    return {
        .code = "duplicate-name",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = {ReportedDead, ReportedSuspect, Missing, FetchFailed, NoAck, Renamed,
                     RepeatedRefutes},
    };
}

}  // namespace swimscope::diagnosis
