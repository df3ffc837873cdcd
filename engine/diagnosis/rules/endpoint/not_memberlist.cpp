#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeNotMemberlistRule() {
    return {
        .code = "not-memberlist",
        .severity = Severity::Warning,
    };
}

}  // namespace swimscope::diagnosis
