#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeHungRule() {
    using enum Fact;
    return {
        .code = "hung",
        .severity = Severity::Critical,
        .explains = {ReportedDead, ReportedSuspect, Missing, Reaped, FetchFailed, NoAck, LinkDown},
        .page = Headline::Page::Nodes,
    };
}

}  // namespace swimscope::diagnosis
