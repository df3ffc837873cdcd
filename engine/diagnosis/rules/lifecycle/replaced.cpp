#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeReplacedRule() {
    return {
        .code = "replaced",
        .severity = Severity::Warning,
    };
}

}  // namespace swimscope::diagnosis
