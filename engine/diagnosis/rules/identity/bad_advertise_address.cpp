#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeBadAdvertiseAddressRule() {
    using enum Fact;
    return {
        .code = "bad-advertise-address",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = {ReportedDead, ReportedSuspect, Missing, FetchFailed, NoAck, LinkDown,
                     RepeatedRefutes},
    };
}

}  // namespace swimscope::diagnosis
