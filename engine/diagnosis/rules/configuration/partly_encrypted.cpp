#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makePartlyEncryptedRule() {
    return {
        .code = "partly-encrypted",
        .severity = Severity::Warning,
    };
}

}  // namespace swimscope::diagnosis
