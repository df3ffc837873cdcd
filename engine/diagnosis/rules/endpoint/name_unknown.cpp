#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeNameUnknownRule() {
    return {
        .code = "name-unknown",
        .severity = Severity::Warning,
    };
}

}  // namespace swimscope::diagnosis
