#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeUnresponsiveRule() {
    return {
        .code = "unresponsive",
        .severity = Severity::Warning,
        .kind = RuleKind::Symptom,
    };
}

}  // namespace swimscope::diagnosis
