#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeVersionDiffersRule() {
    using enum Fact;
    return {
        .code = "version-differs",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = {Missing},
    };
}

}  // namespace swimscope::diagnosis
