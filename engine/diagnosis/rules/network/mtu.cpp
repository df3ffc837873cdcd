#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeMtuRule() {
    return {
        .code = "mtu",
        .severity = Severity::Warning,
    };
}

}  // namespace swimscope::diagnosis
