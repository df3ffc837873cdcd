#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeNotEncryptedRule() {
    using enum Fact;
    return {
        .code = "not-encrypted",
        .severity = Severity::Warning,
        .explains = {FetchFailed, NoAck},
    };
}

}  // namespace swimscope::diagnosis
