#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

EndpointMessage describeLoadBalancer(const poller::EndpointCheckResult& check) {
    return {phrase("{0} is a load balancer. Each connection reaches a different node.",
                   check.address.toString()),
            phrase("Use this address only as a seed. To inspect a specific node, connect to that "
                   "node's address."),
            &check.first()};
}

}  // namespace

Rule makeLoadBalancerRule() {
    using enum Fact;
    return {
        .code = "load-balancer",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = {FetchFailed, NoAck, Renamed},
        .endpoint = {.requiresAll = {NameVaries},
                     .excludedBy = {SharedAddress},
                     .report = describeLoadBalancer},
    };
}

}  // namespace swimscope::diagnosis
