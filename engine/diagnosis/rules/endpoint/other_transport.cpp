#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeOtherTransportRule() {
    return {
        .code = "other-transport",
        .severity = Severity::Warning,
    };
}

}  // namespace swimscope::diagnosis
