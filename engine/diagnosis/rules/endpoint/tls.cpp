#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeTlsRule() {
    return {
        .code = "tls",
        .severity = Severity::Warning,
    };
}

}  // namespace swimscope::diagnosis
