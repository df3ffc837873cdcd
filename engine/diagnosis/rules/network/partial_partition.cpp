#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makePartialPartitionRule() {
    return {
        .code = "partial-partition",
        .severity = Severity::Critical,
        .page = Headline::Page::Connectivity,
    };
}

}  // namespace swimscope::diagnosis
