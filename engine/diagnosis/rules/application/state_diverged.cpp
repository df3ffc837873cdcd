#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeStateDivergedRule() {
    return {
        .code = "state-diverged",
        .severity = Severity::Warning,
    };
}

}  // namespace swimscope::diagnosis
