#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

Rule makeLoadBalancerRule() {
    using enum Fact;
    return {
        .code = "load-balancer",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = {FetchFailed, NoAck, Renamed},
    };
}

}  // namespace swimscope::diagnosis
