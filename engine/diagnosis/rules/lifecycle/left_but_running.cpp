#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeLeftButRunningRule() {
    using enum Fact;
    return {
        .code = "left-but-running",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = {ReportedDead, Missing, Reaped},
    };
}

}  // namespace swimscope::diagnosis
