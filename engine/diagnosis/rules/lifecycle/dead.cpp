#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeDeadRule() {
    using enum Fact;
    return {
        .code = "dead",
        .severity = Severity::Critical,
        .explains = {ReportedDead, ReportedSuspect, Missing, Reaped, FetchFailed, NoAck, LinkDown},
        .page = Headline::Page::Nodes,
    };
}

}  // namespace swimscope::diagnosis
