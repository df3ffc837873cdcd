#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeNoKeyRule() {
    using enum Fact;
    return {
        .code = "no-key",
        .severity = Severity::Warning,
        .explains = {FetchFailed, NoAck},
    };
}

}  // namespace swimscope::diagnosis
