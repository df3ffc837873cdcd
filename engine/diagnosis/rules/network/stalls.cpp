#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeStallsRule() {
    return {
        .code = "stalls",
        .severity = Severity::Warning,
    };
}

}  // namespace swimscope::diagnosis
