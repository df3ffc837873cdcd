#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makePacketLossRule() {
    using enum Fact;
    return {
        .code = "packet-loss",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = {ReportedDead, ReportedSuspect, FetchFailed, PingLoss, NoAck, LinkDown,
                     RepeatedRefutes},
    };
}

}  // namespace swimscope::diagnosis
