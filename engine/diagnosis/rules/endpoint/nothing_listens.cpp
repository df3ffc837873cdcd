#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeNothingListensRule() {
    return {
        .code = "nothing-listens",
        .severity = Severity::Warning,
    };
}

}  // namespace swimscope::diagnosis
