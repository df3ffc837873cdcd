#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeNetworkPacketLossRule() {
    return {
        .code = "network-packet-loss",
        .severity = Severity::Warning,
    };
}

}  // namespace swimscope::diagnosis
