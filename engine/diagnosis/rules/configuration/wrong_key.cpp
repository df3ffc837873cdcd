#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeWrongKeyRule() {
    using enum Fact;
    return {
        .code = "wrong-key",
        .severity = Severity::Warning,
        .explains = {FetchFailed, NoAck},
    };
}

}  // namespace swimscope::diagnosis
