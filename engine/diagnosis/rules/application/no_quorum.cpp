#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeNoQuorumRule() {
    return {
        .code = "no-quorum",
        .severity = Severity::Critical,
    };
}

}  // namespace swimscope::diagnosis
