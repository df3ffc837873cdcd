#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeRpcPortRule() {
    return {
        .code = "rpc-port",
        .severity = Severity::Warning,
    };
}

}  // namespace swimscope::diagnosis
