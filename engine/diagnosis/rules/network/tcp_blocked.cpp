#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeTcpBlockedRule() {
    using enum Fact;
    return {
        .code = "tcp-blocked",
        .severity = Severity::Warning,
        .explains = {FetchFailed, Missing},
        .page = Headline::Page::Nodes,
    };
}

}  // namespace swimscope::diagnosis
