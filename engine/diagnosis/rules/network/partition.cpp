#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makePartitionRule() {
    using enum Fact;
    return {
        .code = "partition",
        .severity = Severity::Critical,
        .explains = {ReportedDead, ReportedSuspect, Missing, Reaped, FetchFailed, NoAck, LinkDown,
                     RepeatedRefutes},
        .page = Headline::Page::MemberViews,
    };
}

}  // namespace swimscope::diagnosis
