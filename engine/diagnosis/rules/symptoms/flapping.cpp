#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeFlappingRule() {
    using enum Fact;
    return {
        .code = "flapping",
        .severity = Severity::Warning,
        .kind = RuleKind::Symptom,
        .explains = {ReportedDead, ReportedSuspect, Missing, NoAck, PingLoss, LinkDown,
                     RepeatedRefutes},
        .page = Headline::Page::Nodes,
    };
}

}  // namespace swimscope::diagnosis
