#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeNodeIdChangedRule() {
    return {
        .code = "node-id-changed",
        .severity = Severity::Warning,
    };
}

}  // namespace swimscope::diagnosis
