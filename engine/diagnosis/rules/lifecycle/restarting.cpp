#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeRestartingRule() {
    using enum Fact;
    return {
        .code = "restarting",
        .severity = Severity::Warning,
        .explains = {ReportedDead, ReportedSuspect, Missing, Reaped, FetchFailed, NoAck, LinkDown,
                     Restarted, Renamed},
    };
}

}  // namespace swimscope::diagnosis
