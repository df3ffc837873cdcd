#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeUdpBlockedRule() {
    using enum Fact;
    return {
        .code = "udp-blocked",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = {ReportedSuspect, ReportedDead, NoAck, PingLoss, LinkDown, RepeatedRefutes},
        .page = Headline::Page::Nodes,
    };
}

}  // namespace swimscope::diagnosis
