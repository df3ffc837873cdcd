#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeDatacenterMismatchRule() {
    return {
        .code = "datacenter-mismatch",
        .severity = Severity::Warning,
    };
}

}  // namespace swimscope::diagnosis
