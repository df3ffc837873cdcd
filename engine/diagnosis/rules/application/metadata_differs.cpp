#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeMetadataDiffersRule() {
    return {
        .code = "metadata-differs",
        .severity = Severity::Warning,
    };
}

}  // namespace swimscope::diagnosis
