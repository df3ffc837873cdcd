#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeDuplicateAddressRule() {
    using enum Fact;
    return {
        .code = "duplicate-address",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = {ReportedDead, ReportedSuspect, Missing, Reaped, FetchFailed, NoAck, LinkDown,
                     Renamed, RepeatedRefutes},
    };
}

}  // namespace swimscope::diagnosis
