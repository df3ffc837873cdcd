#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeBootstrapMismatchRule() {
    return {
        .code = "bootstrap-mismatch",
        .severity = Severity::Warning,
    };
}

}  // namespace swimscope::diagnosis
