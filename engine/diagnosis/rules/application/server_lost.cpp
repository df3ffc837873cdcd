#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeServerLostRule() {
    return {
        .code = "server-lost",
        .severity = Severity::Warning,
    };
}

}  // namespace swimscope::diagnosis
