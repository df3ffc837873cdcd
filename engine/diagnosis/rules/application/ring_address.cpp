#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeRingAddressRule() {
    return {
        .code = "ring-address",
        .severity = Severity::Warning,
    };
}

}  // namespace swimscope::diagnosis
