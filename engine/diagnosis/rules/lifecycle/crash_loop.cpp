#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeCrashLoopRule() {
    using enum Fact;
    return {
        .code = "crash-loop",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = {ReportedDead, ReportedSuspect, Missing, Reaped, FetchFailed, NoAck, LinkDown,
                     Restarted, Renamed},
    };
}

}  // namespace swimscope::diagnosis
