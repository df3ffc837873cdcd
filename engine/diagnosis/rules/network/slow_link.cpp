#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeSlowLinkRule() {
    return {
        .code = "slow-link",
        .severity = Severity::Warning,
        .page = Headline::Page::Connectivity,
    };
}

}  // namespace swimscope::diagnosis
