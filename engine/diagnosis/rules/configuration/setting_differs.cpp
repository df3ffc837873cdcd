#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeSettingDiffersRule() {
    return {
        .code = "setting-differs",
        .severity = Severity::Warning,
    };
}

}  // namespace swimscope::diagnosis
