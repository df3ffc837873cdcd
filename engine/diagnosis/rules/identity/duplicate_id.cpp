#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeDuplicateIdRule() {
    return {
        .code = "duplicate-id",
        .severity = Severity::Warning,
    };
}

}  // namespace swimscope::diagnosis
