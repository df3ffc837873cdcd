#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeSlowNodeRule() {
    return {
        .code = "slow-node",
        .severity = Severity::Warning,
    };
}

}  // namespace swimscope::diagnosis
