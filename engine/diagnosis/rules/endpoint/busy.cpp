#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeBusyRule() {
    return {
        .code = "busy",
        .severity = Severity::Warning,
    };
}

}  // namespace swimscope::diagnosis
