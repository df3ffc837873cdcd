#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeLocalFirewallRule() {
    using enum Fact;
    return {
        .code = "local-firewall",
        .severity = Severity::Critical,
        .kind = RuleKind::IndependentCause,
        .explains = {ReportedDead, ReportedSuspect, FetchFailed, NoAck, PingLoss},
    };
}

}  // namespace swimscope::diagnosis
