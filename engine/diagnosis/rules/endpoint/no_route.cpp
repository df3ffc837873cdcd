#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeNoRouteRule() {
    return {
        .code = "no-route",
        .severity = Severity::Warning,
    };
}

}  // namespace swimscope::diagnosis
