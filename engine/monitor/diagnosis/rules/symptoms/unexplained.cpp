#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

/// The rule has no clause, because RunLog writes its finding at the end of a run.
Rule makeUnexplainedRule() {
    return {
        .code = "unexplained",
        .severity = Severity::Info,
    };
}

}  // namespace swimscope::diagnosis
