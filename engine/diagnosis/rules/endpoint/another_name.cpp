#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeAnotherNameRule() {
    return {
        .code = "another-name",
        .severity = Severity::Warning,
    };
}

}  // namespace swimscope::diagnosis
