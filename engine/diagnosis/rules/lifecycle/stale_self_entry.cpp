#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeStaleSelfEntryRule() {
    return {
        .code = "stale-self-entry",
        .severity = Severity::Warning,
    };
}

}  // namespace swimscope::diagnosis
