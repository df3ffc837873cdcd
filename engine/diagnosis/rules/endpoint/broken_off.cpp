#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeBrokenOffRule() {
    return {
        .code = "broken-off",
        .severity = Severity::Warning,
    };
}

}  // namespace swimscope::diagnosis
