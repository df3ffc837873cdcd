#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeClockSkewRule() {
    return {
        .code = "clock-skew",
        .severity = Severity::Warning,
    };
}

}  // namespace swimscope::diagnosis
