#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeAddressFamilyRule() {
    return {
        .code = "address-family",
        .severity = Severity::Warning,
    };
}

}  // namespace swimscope::diagnosis
