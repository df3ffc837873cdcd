#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeSwappedAddressesRule() {
    using enum Fact;
    return {
        .code = "swapped-addresses",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = {ReportedDead, ReportedSuspect, Missing, FetchFailed, NoAck, LinkDown, Renamed,
                     RepeatedRefutes},
    };
}

}  // namespace swimscope::diagnosis
