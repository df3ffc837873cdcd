#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeBehindNatRule() {
    using enum Fact;
    return {
        .code = "behind-nat",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = {ReportedDead, ReportedSuspect, Missing, FetchFailed, NoAck, LinkDown,
                     RepeatedRefutes},
    };
}

}  // namespace swimscope::diagnosis
