#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeMergedRule() {
    return {
        .code = "merged",
        .severity = Severity::Warning,
    };
}

}  // namespace swimscope::diagnosis
