#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeConnectionLostRule() {
    using enum Fact;
    return {
        .code = "connection-lost",
        .severity = Severity::Critical,
        .kind = RuleKind::IndependentCause,
        .explains = {ReportedDead, ReportedSuspect, FetchFailed, NoAck, PingLoss},
    };
}

}  // namespace swimscope::diagnosis
