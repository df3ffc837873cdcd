#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeKeyOrderRule() {
    return {
        .code = "key-order",
        .severity = Severity::Warning,
    };
}

}  // namespace swimscope::diagnosis
