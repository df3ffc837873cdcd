#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeLabelRule() {
    return {
        .code = "label",
        .severity = Severity::Warning,
    };
}

}  // namespace swimscope::diagnosis
