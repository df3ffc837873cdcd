#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeHttpRule() {
    return {
        .code = "http",
        .severity = Severity::Warning,
    };
}

}  // namespace swimscope::diagnosis
