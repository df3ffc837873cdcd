#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeSimilarNamesRule() {
    return {
        .code = "similar-names",
        .severity = Severity::Warning,
    };
}

}  // namespace swimscope::diagnosis
