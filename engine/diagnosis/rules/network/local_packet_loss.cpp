#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeLocalPacketLossRule() {
    return {
        .code = "local-packet-loss",
        .severity = Severity::Warning,
    };
}

}  // namespace swimscope::diagnosis
