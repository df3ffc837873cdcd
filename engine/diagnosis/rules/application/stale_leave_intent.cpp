#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeStaleLeaveIntentRule() {
    return {
        .code = "stale-leave-intent",
        .severity = Severity::Warning,
    };
}

}  // namespace swimscope::diagnosis
