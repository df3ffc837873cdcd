#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeRingUnhealthyRule() {
    return {
        .code = "ring-unhealthy",
        .severity = Severity::Warning,
    };
}

}  // namespace swimscope::diagnosis
